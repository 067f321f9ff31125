// Without zod, because the browser imports this file.

import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";

/** What lookups return for nodes that wait for their agents. */
export const unsyncedText =
  "Lookups return the snapshot's data for a node until its agent joins with a valid token, and for up to two more minutes. Consul removes a node whose agent doesn't join within a minute.";

export const oldIdsText =
  "The addresses are right, but Consul rejects service and health check updates on these nodes until they are repaired.";

type NodeCounts = {
  staleNodes: number;
  sameAddressNodes?: number;
  unsyncedNodes: number;
  absentNodes?: number;
};

/** The worst that is wrong with the nodes after a restore, or null. `isCritical`: lookups return dead hosts. */
export function findWorstNodeProblem({
  staleNodes,
  sameAddressNodes = 0,
  unsyncedNodes,
  absentNodes = 0,
}: NodeCounts) {
  if (staleNodes > sameAddressNodes)
    return {
      title: formatCountWithNoun(
        staleNodes - sameAddressNodes,
        "node has an old address",
        "nodes have old addresses",
      ),
      detail: "Since the restore, lookups can return hosts that no longer exist.",
      isCritical: true,
    };
  if (staleNodes > 0)
    return {
      title: formatCountWithNoun(staleNodes, "node has an old ID", "nodes have old IDs"),
      detail: oldIdsText,
      isCritical: unsyncedNodes > absentNodes,
    };
  if (unsyncedNodes === 0) return null;
  return {
    title: formatCountWithNoun(
      unsyncedNodes,
      "node is waiting for its agent",
      "nodes are waiting for their agents",
    ),
    detail: unsyncedText,
    isCritical: unsyncedNodes > absentNodes,
  };
}

/** The same for a datacenter's status. null also if snapshots fail for a rejected token, and nothing about the nodes is as urgent. */
export function findNodeProblemToShowFirst(
  open: NodeCounts & { isTokenRejected: boolean },
): ReturnType<typeof findWorstNodeProblem> {
  const problem = findWorstNodeProblem(open);
  return open.isTokenRejected && !problem?.isCritical ? null : problem;
}
