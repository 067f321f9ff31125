import { verifySnapshotArchive } from "#core/engine/archive/index.ts";
import { nullIfExpected, toAppError } from "#core/kernel/errors.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import {
  type ArchivedNodeFacts,
  buildNodeRepairPlan,
  createArchivedFactsCollector,
  type DatacenterAccess,
  findReplacedNodes,
  type ReplacedNode,
  repairStaleNodes,
  type StaleNodeRepairPlan,
} from "#core/restore/new-servers/index.ts";
import { findWorstNodeProblem, unsyncedText } from "#core/restore/new-servers/names.ts";
import type { NextStep } from "#core/restore/verdict/index.ts";
import type { ArchiveFile } from "../sources/archive-file.ts";
import type { RestoreCommandOptions } from "./options.ts";

/** The nodes in the archive, and those that the target has replaced since. Read before the restore. */
export type NodesBefore = { archived: ArchivedNodeFacts; replaced: ReplacedNode[] };

/** The nodes after the restore, also a part of the JSON. */
export type NodesResult = {
  repaired: string[];
  endedSessions: number;
  /** The nodes that still have old addresses. null: they could not be read. */
  stale: string[] | null;
  /** Why they could not be read or repaired. */
  problem: string | null;
};

export async function readNodesBefore(
  archive: ArchiveFile,
  connection: DatacenterAccess,
): Promise<NodesBefore> {
  const collector = createArchivedFactsCollector();
  await verifySnapshotArchive(archive.open(), {
    visitor: { kv: collector.addLockedKey, other: (record) => collector.addRecord(record.kind, record) },
  });
  const archived = collector.getFacts();
  const replacements = await findReplacedNodes(connection, archived).catch(nullIfExpected);
  return { archived, replaced: replacements?.replaced ?? [] };
}

/** Repairs the nodes if that was asked for, and finds out what is left to do. */
export async function checkAndOptionallyRepairNodes(
  connection: DatacenterAccess,
  nodesBefore: NodesBefore,
  { repair, endSessions }: Pick<RestoreCommandOptions, "repair" | "endSessions">,
): Promise<{ nodes: NodesResult; steps: NextStep[] }> {
  const nodes: NodesResult = { repaired: [], endedSessions: 0, stale: null, problem: null };
  const recordProblem = (error: unknown): null => {
    nodes.problem ??= ensureFullStop(toAppError(error).userMessage);
    return null;
  };
  if (repair !== "no")
    Object.assign(
      nodes,
      await repairStaleNodes(connection, nodesBefore, { endSessions }).catch(recordProblem),
    );
  const remainingPlan = await buildNodeRepairPlan(connection, nodesBefore).catch(recordProblem);
  if (remainingPlan === null)
    return {
      nodes,
      steps: toRepairSteps(nodesBefore.replaced),
    };
  nodes.stale = [...remainingPlan.stale.map(({ live }) => live.name), ...remainingPlan.unsynced];
  return { nodes, steps: toPlanSteps(remainingPlan) };
}

function toRepairSteps(nodes: readonly Pick<ReplacedNode, "name" | "oldAddress" | "address">[]): NextStep[] {
  const sameAddressNodes = nodes.filter(({ oldAddress, address }) => oldAddress === address).length;
  const worstProblem = findWorstNodeProblem({ staleNodes: nodes.length, sameAddressNodes, unsyncedNodes: 0 });
  if (worstProblem === null) return [];
  return [
    {
      title: `Repair the nodes: ${worstProblem.title} (${formatShortList(nodes.map(({ name }) => name))})`,
      text: `${worstProblem.detail} Use a token from FILE with node:write.`,
      command: "snapkeep restore --repair-only FILE",
    },
  ];
}

function toPlanSteps({ stale, unsynced, sessions, members }: StaleNodeRepairPlan): NextStep[] {
  const locks = sessions.flatMap((session) => session.locks);
  const waitStep: NextStep = {
    title: `Wait for the agents of ${formatShortList(unsynced)}`,
    text: unsyncedText,
    command: null,
  };
  const endSessionsStep: NextStep = {
    title: `End ${formatCountWithNoun(sessions.length, "session")} of hosts that no longer exist`,
    text: `They have no TTL${locks.length === 0 ? "" : `, and lock ${formatShortList(locks)}`}. Ending a session with the behavior "delete" deletes its keys.`,
    command: "snapkeep restore --repair-only --end-sessions FILE",
  };
  const otherAgentStep: NextStep = {
    title: "Check the nodes",
    text: "The agent in CONSUL_HTTP_ADDR doesn't know the members of this datacenter. Connect to one that does.",
    command: "snapkeep restore --repair-only FILE",
  };
  return [
    ...toRepairSteps(stale.map(({ live, listed }) => ({ ...live, oldAddress: listed.Address }))),
    ...(unsynced.length > 0 ? [waitStep] : []),
    ...(sessions.length > 0 ? [endSessionsStep] : []),
    ...(members === null && stale.length === 0 ? [otherAgentStep] : []),
  ];
}

/** What was repaired, or why that failed. */
export function describeNodeRepair({ repaired, endedSessions, problem }: NodesResult): string {
  if (problem !== null) return `Could not repair the nodes: ${problem}`;
  const ended = endedSessions === 0 ? "" : ` Ended ${formatCountWithNoun(endedSessions, "session")}.`;
  return repaired.length === 0
    ? `No node needed a repair.${ended}`
    : `Repaired ${formatCountWithNoun(repaired.length, "node")}: ${formatShortList(repaired, 10)}.${ended}`;
}
