import { readIndexRecords } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { toNodeIdentity } from "#core/engine/archive/identity/index.ts";
import type { OriginContext } from "#core/inspect/origin/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import {
  type ArchivedNodeFacts,
  archivedKinds,
  createArchivedFactsCollector,
  createDatacenterNameWarning,
  createReplacedNodesWarning,
  type DatacenterAccess,
  findReplacedNodes,
  findStrandedClients,
  matchReplacedNodes,
} from "#core/restore/new-servers/index.ts";
import type { NodeRepairPlan } from "../contract.ts";
import { createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";
import type { SnapshotFacts } from "./snapshot-facts.ts";
import { checkMissingNodes } from "./target-checks.ts";

/** The reason of `node_ids` if no address of the cluster belongs to an agent of the datacenter. */
const withoutMembers = "replaced in the catalog";

/** How the nodes with new IDs were found. null if there are none. */
export function findNodeRepairSource(
  lines: readonly PreflightCheckResult[],
): NodeRepairPlan["source"] | null {
  const line = lines.find(({ name }) => name === "node_ids");
  if (line === undefined) return null;
  return line.reason === withoutMembers ? "preflight" : "members";
}

/** Also finds the keys that sessions hold, for which it reads every key. */
export async function readArchivedNodeFacts(index: ContentsIndex): Promise<ArchivedNodeFacts> {
  const archived = createArchivedFactsCollector();
  for (const kind of archivedKinds)
    for await (const record of readIndexRecords(index, kind)) archived.addRecord(kind, record);
  if (archived.getFacts().sessions.size > 0)
    for await (const entries of index.kv.scan()) for (const entry of entries) archived.addLockedKey(entry);
  return archived.getFacts();
}

/** Services are most of a catalog, and only the servers' own and those of replaced nodes matter here. */
async function readReplacedNodes(where: DatacenterAccess, index: ContentsIndex) {
  const { addRecord, getFacts } = createArchivedFactsCollector();
  for (const kind of archivedKinds)
    if (kind !== "service") for await (const record of readIndexRecords(index, kind)) addRecord(kind, record);
  // If the nodes can't be read, the check `nodes` says so.
  const { members = null, replaced = [] } =
    (await findReplacedNodes(where, getFacts()).catch(nullIfExpected)) ?? {};
  const names = new Set(replaced.map(({ name }) => name.toLowerCase()));
  const isRelevantService = (id: string) =>
    id.endsWith("/consul") || names.has(toNodeIdentity("service", id).toLowerCase());
  for await (const record of readIndexRecords(index, "service", isRelevantService))
    addRecord("service", record);
  return { archived: getFacts(), members, replaced: matchReplacedNodes(replaced, getFacts()) };
}

/** The check `nodes`, and for a rebuilt or renamed datacenter, what else is different about it. */
export async function checkReplacedNodes(
  where: DatacenterAccess & { index: ContentsIndex; facts: SnapshotFacts },
  { origin }: OriginContext,
): Promise<PreflightCheckResult[]> {
  const { client, datacenter, token, index, facts } = where;
  const { archived, members, replaced } = await readReplacedNodes(where, index);
  const nodeIdsWarning = createReplacedNodesWarning(replaced);
  const from = origin.source?.datacenter ?? null;
  const name = createDatacenterNameWarning(archived.bound, { from, to: datacenter });
  // The clients of another cluster still have their own servers, and joining them would merge the two. If a server is
  // still where it wrote the snapshot, any unknown clients in the snapshot came with an earlier restore.
  const oldAddresses = facts.inspection.servers.map(({ address }) => address);
  const haveServersMoved =
    members !== null && !members.some(({ raftAddress }) => oldAddresses.includes(raftAddress));
  const stranded =
    haveServersMoved && origin.kind !== "other"
      ? findStrandedClients(members, archived, facts.agentNodes)
      : [];
  const lines: PreflightCheckResult[] = [
    { ...(await checkMissingNodes(client, datacenter, facts, token)), stranded },
  ];
  if (nodeIdsWarning !== null) {
    const line = createPreflightWarning("node_ids", nodeIdsWarning.title, {
      reason: members ? "replaced" : withoutMembers,
      detail: members
        ? nodeIdsWarning.detail
        : `${nodeIdsWarning.detail} Snapkeep can't list the members of ${datacenter}, so it won't notice nodes that join after this check.`,
      todo: "This is expected after rebuilding a cluster. A restore that you start in the console repairs the nodes. That needs a token from the snapshot with node:write.",
      accept: "The nodes need a repair after the restore",
    });
    lines.push({ ...line, replaced });
  }
  if (name !== null) {
    const line = createPreflightWarning("datacenter_name", name.title, {
      reason: "bound",
      detail: name.detail,
      todo: `Restore into a datacenter named ${from}, or add ${datacenter} to these records afterwards.`,
      accept: `These permissions may be denied in ${datacenter}`,
    });
    lines.push(line);
  }
  return lines;
}
