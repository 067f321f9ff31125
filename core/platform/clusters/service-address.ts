import { parseConsulAddress } from "#core/engine/consul/index.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";

/** A lookup in Consul's DNS, with or without a datacenter. `consul-server.consul` is a Service of Kubernetes instead. */
const serviceLookup = /\.service(?:\.[^.]+)*\.consul\.?$/i;

/** The warning about addresses that Consul resolves from its own catalog, or null if there are none. */
export function findServiceAddressWarning(
  addresses: readonly string[],
): { title: string; detail: string; todo: string } | null {
  const hosts = addresses
    .map((address) => parseConsulAddress(address).host)
    .filter((host) => serviceLookup.test(host));
  if (hosts.length === 0) return null;
  return {
    title: "A restore can change where the cluster's address leads",
    detail: `Consul resolves ${formatShortList([...new Set(hosts)])} from its catalog. After a restore, the catalog lists the snapshot's servers, which can be gone or belong to another cluster.`,
    todo: "Use IP addresses, or names that don't depend on Consul's DNS.",
  };
}
