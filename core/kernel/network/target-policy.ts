import { lookup as resolveName } from "node:dns";
import { isIP, type LookupFunction } from "node:net";
import ipaddr from "ipaddr.js";
import { noProxies, type Proxies } from "./proxies.ts";

/**
 * Which addresses Snapkeep can connect to for its users. Without it, a user could make the server call
 * addresses that only the server can reach, such as a cloud's metadata service with its credentials.
 */
export type TargetPolicy = {
  /** @returns why this IP address is refused, or null if it is allowed. */
  findRefusalReason(address: string): string | null;
  /**
   * Resolves a name for `net.connect`, and refuses it if any of its addresses is refused. The connection uses
   * the same resolution, so the name can't resolve to another address after the check.
   */
  lookup: LookupFunction;
  /** For channels, destinations and the audit log. The connection of a cluster has its own. */
  proxies: Proxies;
};

type Range = ReturnType<ipaddr.IPv4["range"]> | ReturnType<ipaddr.IPv6["range"]>;

/** Private networks, where Consul servers usually are. */
const privateRanges: readonly Range[] = ["private", "loopback", "uniqueLocal", "carrierGradeNat"];

/** Metadata services of clouds outside of the link-local range. */
const metadataAddresses = new Set([
  "fd00:ec2::254",
  "fd00:ec2::23",
  "fd20:ce::254",
  "100.100.100.200",
  "192.0.0.192",
  "168.63.129.16",
]);

/** @param allowPrivate whether private and loopback addresses are allowed. */
export function createTargetPolicy(allowPrivate: boolean, proxies = noProxies): TargetPolicy {
  function findRefusalReason(text: string): string | null {
    if (!ipaddr.isValid(text)) return `${text} is not an IP address`;
    const reasons = unwrapEmbeddedIpv4(ipaddr.parse(text)).map((address) =>
      describeAddressRefusal(text, address),
    );
    return reasons.find((reason) => reason !== null) ?? null;
  }

  function describeAddressRefusal(text: string, address: ipaddr.IPv4 | ipaddr.IPv6): string | null {
    const name = address.toString();
    if (metadataAddresses.has(name)) return `${text} is a metadata address`;
    const range: Range = address.range();
    if (range === "unicast") return null;
    if (!privateRanges.includes(range)) return `${text} is a ${rangeLabels[range] ?? range} address`;
    return allowPrivate
      ? null
      : `${text} is a ${rangeLabels[range] ?? range} address, and SNAPKEEP_PRIVATE_TARGETS is disabled`;
  }

  const lookup: LookupFunction = (hostname, options, callback) => {
    resolveName(hostname, { ...options, all: true }, (error, addresses) => {
      if (error !== null) return callback(error, "", 0);
      const reason = addresses
        .map(({ address }) => findRefusalReason(address))
        .find((refusalText) => refusalText !== null);
      if (reason !== undefined) return callback(createRefusedTargetError(hostname, reason), "", 0);
      if (options.all === true) return callback(null, addresses);
      callback(null, addresses[0]?.address ?? "", addresses[0]?.family ?? 0);
    });
  };
  return { findRefusalReason, lookup, proxies };
}

/** If a proxy resolves names, the Snapkeep host may not know them and may take long to report that. */
const lookupTimeoutMs = 2_000;

/** Why a host is refused, for a connection that a proxy makes. A name that only the proxy knows can't be checked. */
export function lookUpHostRefusal(host: string, targets: TargetPolicy): Promise<string | null> {
  const literal = parseIpLiteral(host);
  if (literal !== null) return Promise.resolve(targets.findRefusalReason(literal));
  return new Promise((resolve) => {
    setTimeout(resolve, lookupTimeoutMs, null).unref();
    targets.lookup(host, { all: true }, (error) =>
      resolve(error?.code === "ETARGETREFUSED" ? error.message : null),
    );
  });
}

const rangeLabels: Partial<Record<Range, string>> = {
  linkLocal: "link-local",
  uniqueLocal: "private",
  carrierGradeNat: "carrier network",
  loopback: "loopback",
  unspecified: "unspecified",
  reserved: "reserved",
};

/** NAT64 networks forward a packet to the IPv4 address inside. The second prefix is for local use. */
const nat64 = ipaddr.IPv6.parseCIDR("64:ff9b::/96");
const localNat64 = ipaddr.IPv6.parseCIDR("64:ff9b:1::/48");
const compatible = ipaddr.IPv6.parseCIDR("::/96");

/** An IPv4 address inside an IPv6 address is checked as IPv4, in each possible reading. */
function unwrapEmbeddedIpv4(address: ipaddr.IPv4 | ipaddr.IPv6): (ipaddr.IPv4 | ipaddr.IPv6)[] {
  if (address instanceof ipaddr.IPv4) return [address];
  if (address.isIPv4MappedAddress()) return [address.toIPv4Address()];
  const bytes = address.toByteArray();
  const last = new ipaddr.IPv4(bytes.slice(12));
  if (address.match(nat64)) return [last];
  // RFC 6052 puts the address right after a prefix of 48 bits, around the eighth byte. After a prefix of 96
  // bits, it comes last.
  if (address.match(localNat64)) return [new ipaddr.IPv4([6, 7, 9, 10].map((at) => bytes[at] ?? 0)), last];
  const isOwn = address.range() === "loopback" || address.range() === "unspecified";
  return address.match(compatible) && !isOwn ? [last] : [address];
}

/** The code distinguishes a refused address from a name that can't be resolved. */
function createRefusedTargetError(hostname: string, reason: string): NodeJS.ErrnoException {
  return Object.assign(new Error(`${hostname} resolves to an address that isn't allowed: ${reason}`), {
    code: "ETARGETREFUSED",
  });
}

/** The address inside the brackets of an IPv6 URL, or null if the host is a name. */
export function parseIpLiteral(host: string): string | null {
  const bare = host.replace(/^\[(.*)\]$/, "$1");
  return isIP(bare) === 0 ? null : bare;
}
