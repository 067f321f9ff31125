import { isAppError, nullIfExpected, toAppError } from "#core/kernel/errors.ts";
import type { ConsulClient } from "../client.ts";
import { isConnectionFailure } from "../retries/address-order.ts";
import { readAgentSelf, readDatacenters } from "./facts.ts";

/** The agent at an address. null: the agent didn't report the value. Without a federation, it isn't asked for its version. */
export type RespondingAgent = { address: string; datacenter: string | null; version: string | null };
export type DatacenterAndToken = { datacenter: string; token: string | undefined };

/** The responding agents that may reach a datacenter, in the order of requests. Each is only asked when it is needed. */
export async function* fetchRespondingAgents(
  client: ConsulClient,
  where: DatacenterAndToken,
): AsyncGenerator<RespondingAgent> {
  for (const address of client.listAddressesInOrder(where.datacenter)) {
    // This needs no permission, and is enough without a federation.
    const names = await readDatacenters(client, { address }).catch(toAppError);
    if (isAppError(names) ? isConnectionFailure(names) : !names.includes(where.datacenter)) continue;
    if (!isAppError(names) && names.length === 1)
      yield { address, datacenter: where.datacenter, version: null };
    else yield await readAgent(client, address, where.token);
  }
}

/** A token that was entered for one write may lack the agent:read that the cluster's token has. */
async function readAgent(
  client: ConsulClient,
  address: string,
  enteredToken: string | undefined,
): Promise<RespondingAgent> {
  for (const token of new Set([enteredToken, undefined])) {
    const self = await readAgentSelf(client, { address, token }).catch(nullIfExpected);
    if (self !== null) return { address, datacenter: self.datacenter, version: self.version };
  }
  return { address, datacenter: null, version: null };
}
