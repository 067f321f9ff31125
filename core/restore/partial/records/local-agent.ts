import { fetchRespondingAgents } from "#core/engine/consul/index.ts";
import type { PlanConnection } from "../keys/read-keys.ts";

const addressCache = new WeakMap<PlanConnection, Promise<string | null>>();

/**
 * The address of an agent in the target datacenter, or null. Consul ignores `?dc=` when it writes a token, so another
 * agent would write a local token into its own datacenter.
 */
export function findLocalAgent(reading: PlanConnection): Promise<string | null> {
  return addressCache.getOrInsertComputed(reading, () => searchLocalAgent(reading));
}

async function searchLocalAgent(reading: PlanConnection): Promise<string | null> {
  for await (const { address, datacenter } of fetchRespondingAgents(reading.client, reading))
    if (datacenter === reading.datacenter) return address;
  return null;
}

export const describeMissingLocalAgent = ({ datacenter }: PlanConnection): string =>
  `only an agent of ${datacenter} can write its local tokens, and Snapkeep found none. Add its address to the cluster, and use a token with agent:read`;
