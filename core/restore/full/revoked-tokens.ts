import { readLiveTokenIds } from "#core/engine/consul/index.ts";
import { isAppError, nullIfExpected } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { PreflightCheckResult } from "./preflight/check-result.ts";
import { checkRevokedTokens, readTokenIds } from "./preflight/deleted-tokens-check.ts";
import type { RestoreRunDeps } from "./run/deps.ts";
import type { RestoreRecord } from "./store.ts";

type Deps = Pick<RestoreRunDeps, "snapshots" | "contents" | "clusters" | "clock">;

type RevokedTokenQuestion = Pick<RestoreRecord, "clusterId" | "datacenter"> & {
  /** The snapshot that is restored. */
  snapshotId: string | null;
  /** A rollback is meant to bring back the tokens that this restore has removed. */
  undone: RestoreRecord | null;
  token: string | undefined;
  /** Default: those that Consul lists now. */
  liveIds?: string[];
  acceptedIds?: string[];
};

/** Finds the deleted tokens that a restore makes valid again. A restore is urgent, so a failure is only reported. */
export async function findRevokedTokens(
  deps: Deps,
  question: RevokedTokenQuestion,
): Promise<{ warnings: PreflightCheckResult[]; problem: string | null }> {
  try {
    return { warnings: await compareTokens(deps, question), problem: null };
  } catch (error) {
    if (!isAppError(error)) throw error;
    return { warnings: [], problem: describeUnknownTokens(error.userMessage) };
  }
}

export const describeUnknownTokens = (cause: string): string =>
  `Could not read the ACL tokens, so revoked ones may become valid again: ${ensureFullStop(cause)}`;

async function compareTokens(
  { snapshots, contents, clusters, clock }: Deps,
  { snapshotId, clusterId, undone, acceptedIds = [], ...question }: RevokedTokenQuestion,
): Promise<PreflightCheckResult[]> {
  if (snapshotId === null || clusterId === null) return [];
  const loadSnapshotIndex = async (id: string) => contents.loadIndex(await snapshots.findStoredArchive(id));
  const index = await loadSnapshotIndex(snapshotId);
  const snapshotIds = await readTokenIds(index);
  if (snapshotIds.size === 0) return [];
  const liveIds = question.liveIds ?? (await readLiveTokenIds(await clusters.getClient(clusterId), question));
  const explainedIds = new Set([...liveIds, ...acceptedIds]);
  // With ACLs, a datacenter has at least the anonymous token.
  if (liveIds.length === 0 || snapshotIds.isSubsetOf(explainedIds)) return [];
  // If the undone restore wasn't applied, or its snapshot is gone, no token counts as removed by it.
  const restoredIds =
    undone === null || undone.verdict === "safety"
      ? null
      : await loadSnapshotIndex(undone.snapshotId).then(readTokenIds).catch(nullIfExpected);
  const removedIds = snapshotIds.difference(restoredIds ?? snapshotIds);
  return checkRevokedTokens(index, explainedIds.union(removedIds), clock.nowMs());
}
