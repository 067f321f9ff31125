import { readAgentSelf } from "#core/engine/consul/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import type { Reading } from "../keys/read-keys.ts";

const addressCache = new WeakMap<Reading, Promise<string | null>>();

/**
 * The address of an agent in the target datacenter, or null. Consul ignores `?dc=` when it writes a token, so another
 * agent would write a local token into its own datacenter.
 */
export function localAgentOf(reading: Reading): Promise<string | null> {
  const address = addressCache.get(reading) ?? find(reading);
  addressCache.set(reading, address);
  return address;
}

async function find({ client, datacenter, token }: Reading): Promise<string | null> {
  for (const address of client.addressesInOrder(datacenter)) {
    // This needs no permission, and is enough without a federation.
    const datacenters = await client.getJson("/v1/catalog/datacenters", { address }).catch(nullIfExpected);
    if (!Array.isArray(datacenters)) continue;
    const self =
      datacenters.length === 1 ? null : await readAgentSelf(client, { token, address }).catch(nullIfExpected);
    if ((datacenters.length === 1 ? datacenters[0] : self?.datacenter) === datacenter) return address;
  }
  return null;
}

export const noLocalAgentText = ({ datacenter }: Reading): string =>
  `only an agent of ${datacenter} can write its local tokens, and Snapkeep found none. Add its address to the cluster, and use a token with agent:read`;
