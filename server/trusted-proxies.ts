import type { IncomingMessage } from "node:http";
import ipaddr from "ipaddr.js";

export type ProxySettings = {
  /** The number of our own proxies in front. */
  trustedHops: number;
  /** Where the last of them connects from. Undefined: anywhere. */
  proxyAddresses?: readonly string[];
};

/** @returns a function that says how many of our proxies a request has passed. */
export function createTrustedHopCounter({
  trustedHops,
  proxyAddresses,
}: ProxySettings): (req: IncomingMessage) => number {
  if (proxyAddresses === undefined) return () => trustedHops;
  const networks = proxyAddresses.map((address) =>
    ipaddr.parseCIDR(address.includes("/") ? address : `${address}/${address.includes(":") ? 128 : 32}`),
  );
  return ({ socket: { remoteAddress = "" } }) => {
    if (!ipaddr.isValid(remoteAddress)) return 0;
    const peer = ipaddr.process(remoteAddress);
    return networks.some(([first, bits]) => first.kind() === peer.kind() && peer.match(first, bits))
      ? trustedHops
      : 0;
  };
}
