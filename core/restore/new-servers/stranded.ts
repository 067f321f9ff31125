import { isIP } from "node:net";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { ArchivedNodeFacts } from "./archived.ts";
import type { LiveMember, LiveNode } from "./consul-nodes.ts";

/** Clients still gossip with each other, so one that responds brings the others along. */
const addressesMax = 20;

/**
 * The addresses of clients that can't find the new servers if they are still running. An agent only uses `retry_join` at
 * its start, and afterwards keeps trying the addresses of the members that it knew.
 * @param agentNodes the names of the snapshot's nodes that had an agent.
 */
export function findStrandedClients(
  members: readonly LiveNode[],
  { nodes, servers }: Pick<ArchivedNodeFacts, "nodes" | "servers">,
  agentNodes: readonly string[],
): string[] {
  const serverAddresses = new Set([...servers].map(({ address }) => address));
  // A rebuilt server can have its old ID, so an ID only shows that a client has joined.
  const isOldClient = ({ name, id }: LiveNode): boolean => {
    const node = nodes.get(name.toLowerCase());
    return node?.id === id && !servers.has(node);
  };
  if (members.some((member) => serverAddresses.has(member.address) || isOldClient(member))) return [];
  const names = new Set(members.map(({ name }) => name.toLowerCase()));
  const addresses = agentNodes
    .map((name) => name.toLowerCase())
    .filter((name) => !names.has(name))
    .map((name) => nodes.get(name))
    .filter((node) => node !== undefined)
    // The addresses end up in a shell command, and the catalog accepts any text.
    .filter((node) => !servers.has(node) && isIP(node.address) !== 0)
    .map(({ address }) => address);
  return [...new Set(addresses)].slice(0, addressesMax);
}

/**
 * The leader removes the nodes of stranded clients within a minute. The catalog is then right, but their applications are
 * still down. After a day, the datacenter is taken to have no clients on purpose.
 */
export function areStillStranded(members: readonly LiveMember[] | null, sinceRestoreMs: number): boolean {
  return sinceRestoreMs < dayMs && !members?.some(({ isServer }) => !isServer);
}
