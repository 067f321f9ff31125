import { z } from "zod";
import { isAppError } from "#core/kernel/errors.ts";
import type { ConsulClient } from "../client.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";

const agentWithoutAcls = z.object({ Stats: z.object({ consul: z.object({ acl: z.literal("disabled") }) }) });
/** An agent describes itself without asking a leader. */
const timeoutMs = 2_000;
/** Clients whose cluster has ACLs. Their agent isn't asked again: the token may lack agent:read, which Consul logs. */
const clientsWithAcls = new WeakSet<ConsulClient>();

/**
 * Reads from an ACL endpoint, or returns null if ACLs are disabled. Consul would then log the request as an error, so
 * this asks the agent first. It never remembers that ACLs are disabled: lists would pass as complete after they were
 * enabled.
 * @param address set it if `read` asks one specific agent.
 */
export async function readUnlessAclsDisabled<T>(
  client: ConsulClient,
  read: () => Promise<T>,
  address?: string,
): Promise<T | null> {
  if (!clientsWithAcls.has(client)) {
    const options = address === undefined ? { timeoutMs } : { timeoutMs, address };
    const agent = await client.getJson("/v1/agent/self", options).catch((error: unknown) => {
      // The token may lack agent:read. If Consul is down, `read` reports that.
      if (!isAppError(error)) throw error;
    });
    if (agentWithoutAcls.safeParse(agent).success) return null;
    clientsWithAcls.add(client);
  }
  try {
    return await read();
  } catch (error) {
    if (!hasConsulErrorText("aclsDisabled", error)) throw error;
    clientsWithAcls.delete(client);
    return null;
  }
}
