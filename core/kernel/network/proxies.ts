import { isIP } from "node:net";
import { domainToASCII } from "node:url";
import ipaddr from "ipaddr.js";
import type { Env } from "../env.ts";
import { AppError } from "../errors.ts";
import { mayBeFirewall } from "./network-faults.ts";

/** HTTP_PROXY, HTTPS_PROXY and NO_PROXY of this process. */
export type Proxies = { http: string | null; https: string | null; noProxy: string };

export const noProxies: Proxies = { http: null, https: null, noProxy: "" };

/** The upper-case names win, as in Go. */
export function readProxies(env: Env): Proxies {
  return {
    http: env.HTTP_PROXY ?? env.http_proxy ?? null,
    https: env.HTTPS_PROXY ?? env.https_proxy ?? null,
    noProxy: env.NO_PROXY ?? env.no_proxy ?? "",
  };
}

/**
 * Selects the proxy for a URL like Go, and therefore like `consul`. undici behaves differently: it doesn't support
 * networks in NO_PROXY, sends loopback through the proxy, and uses HTTP_PROXY for https, too.
 * @returns null for a direct connection.
 * @throws AppError with the name of the variable, never its value, which can contain a password.
 */
export function createProxyChoice(proxies: Proxies): (target: URL) => URL | null {
  const isExempt = createNoProxyMatcher(proxies.noProxy);
  return (target) => {
    const isTls = target.protocol === "https:";
    const proxy = isTls ? proxies.https : proxies.http;
    if (proxy === null || isExempt(target)) return null;
    return toProxyUrl(isTls ? "HTTPS_PROXY" : "HTTP_PROXY", proxy);
  };
}

/** The proxies for all servers but Consul, which always uses them. */
export const readNonConsulProxies = (env: Env): Proxies =>
  env.SNAPKEEP_USE_PROXY ? readProxies(env) : { ...readProxies(env), http: null, https: null };

/** What to add to the message of a failed connection, with a space before it. Empty if a proxy wouldn't change it. */
export function formatProxyHint(proxies: Proxies, url: string, error: unknown): string {
  const target = new URL(url);
  const isTls = target.protocol === "https:";
  const isOff = (isTls ? proxies.https : proxies.http) === null;
  if (!isOff || !mayBeFirewall(error) || createNoProxyMatcher(proxies.noProxy)(target)) return "";
  return ` If this host needs a proxy, set ${isTls ? "HTTPS_PROXY" : "HTTP_PROXY"} and SNAPKEEP_USE_PROXY=true.`;
}

function toProxyUrl(variable: string, text: string): URL {
  const withScheme = /^[a-z][a-z0-9+.-]*:\/\//i.test(text) ? text : `http://${text}`;
  const url = URL.parse(withScheme);
  // These characters end the host, so `CORP\ada:secret@proxy` would be the proxy `corp`.
  const isCutShort = /:\/\/.*[\\/?#].*@/.test(withScheme);
  if (url !== null && !isCutShort && ["http:", "https:"].includes(url.protocol)) return url;
  const help = isCutShort
    ? " In the username and password, write \\ as %5C, / as %2F, ? as %3F and # as %23."
    : "";
  throw new AppError(
    "consul_unreachable",
    `${variable} must be the URL of an HTTP proxy, e.g. http://proxy.example.com:3128.${help}`,
  );
}

type Host = { name: string; address: ipaddr.IPv4 | ipaddr.IPv6 | null; port: string };
type Exemption = (host: Host) => boolean;

function createNoProxyMatcher(noProxy: string): (target: URL) => boolean {
  const exemptions = noProxy
    .toLowerCase()
    .split(",")
    .map((entry) => entry.trim())
    .filter((entry) => entry !== "")
    .map(toExemption);
  return (target) => {
    const name = target.hostname.replace(/^\[(.*)\]$/, "$1");
    const address = isIP(name) === 0 ? null : ipaddr.process(name);
    if (name === "localhost" || address?.range() === "loopback") return true;
    const port = target.port === "" ? (target.protocol === "https:" ? "443" : "80") : target.port;
    return exemptions.some((isExempt) => isExempt({ name, address, port }));
  };
}

function toExemption(entry: string): Exemption {
  if (entry === "*") return () => true;
  if (isIP(entry.split("/")[0] ?? "") !== 0 && ipaddr.isValidCIDR(entry)) {
    const [network, bits] = ipaddr.parseCIDR(entry);
    return ({ address }) =>
      address !== null && address.kind() === network.kind() && address.match(network, bits);
  }
  // An IPv6 address without brackets also ends in a colon and digits, but they aren't a port.
  const [, before = entry, port = ""] = isIP(entry) === 0 ? (/^(.*):(\d*)$/.exec(entry) ?? []) : [];
  const name = before.replace(/^\[(.*)\]$/, "$1");
  const fitsPort = (host: Host) => port === "" || port === host.port;
  if (isIP(name) !== 0) {
    const exemptAddress = ipaddr.process(name).toNormalizedString();
    return (host) => host.address?.toNormalizedString() === exemptAddress && fitsPort(host);
  }
  // `example.com` matches the domain and its subdomains, `.example.com` and `*.example.com` only the subdomains.
  const isBelowOnly = /^\*?\./.test(name);
  const domain = domainToASCII(name.replace(/^\*?\./, ""));
  return (host) =>
    domain !== "" &&
    host.address === null &&
    (host.name.endsWith(`.${domain}`) || (!isBelowOnly && host.name === domain)) &&
    fitsPort(host);
}
