import { readAutopilot } from "#core/engine/consul/index.ts";
import type { ServerIds } from "#core/kernel/consul-servers.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { readMembers, type Where } from "./consul-nodes.ts";

/**
 * The servers that answer now. Autopilot needs operator:read, and knows none right after an election. The agent's members
 * then name them. @returns an empty list if Consul can't tell.
 */
export async function readServerIds(where: Where): Promise<ServerIds> {
  const health = await readAutopilot(where.client, where.datacenter, where.token).catch(nullIfExpected);
  if (health !== null && health.Servers.length > 0) return health.Servers.map(({ ID }) => ID);
  const members = (await readMembers(where).catch(nullIfExpected)) ?? [];
  return members.filter(({ isServer, id }) => isServer && id !== "").map(({ id }) => id);
}
