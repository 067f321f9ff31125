import { readLiveTokenIds } from "#core/engine/consul/index.ts";
import { isAppError, nullIfExpected } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { preflightCheckView, type RollbackTokenCheck } from "./contract.ts";
import type { PreflightCheckResult } from "./preflight/check-result.ts";
import { checkRevokedTokens, readTokenIds } from "./preflight/deleted-tokens-check.ts";
import type { RestoreRunDeps } from "./run/deps.ts";
import type { RestoreRecord } from "./store.ts";

type Deps = Pick<RestoreRunDeps, "snapshots" | "contents" | "clusters" | "clock">;

/**
 * Finds the tokens that were deleted after a restore, and that its rollback would make valid again. A rollback is urgent,
 * so a check that fails only reports its problem.
 */
export async function checkRollbackTokens(
  deps: Deps,
  restore: RestoreRecord,
  token: string | undefined,
): Promise<RollbackTokenCheck> {
  try {
    const { clusterId, datacenter } = restore;
    const [warning] = await findRevokedTokenWarnings(deps, restore, async () =>
      readLiveTokenIds(await deps.clusters.getClient(clusterId ?? ""), { datacenter, token }),
    );
    return { warning: warning === undefined ? null : preflightCheckView.parse(warning), problem: null };
  } catch (error) {
    if (!isAppError(error)) throw error;
    const problem = `Could not read the ACL tokens, so the rollback may make revoked ones valid again: ${ensureFullStop(error.userMessage)}`;
    return { warning: null, problem };
  }
}

/** @param readLiveIds the tokens before the rollback. It is only called for a datacenter with ACLs. */
export async function findRevokedTokenWarnings(
  { snapshots, contents, clock }: Omit<Deps, "clusters">,
  { snapshotId, safetySnapshotId, clusterId, verdict }: RestoreRecord,
  readLiveIds: () => Promise<Iterable<string>>,
): Promise<PreflightCheckResult[]> {
  if (safetySnapshotId === null || clusterId === null) return [];
  const loadSnapshotIndex = async (id: string) => contents.loadIndex(await snapshots.findStoredArchive(id));
  const safetyIndex = await loadSnapshotIndex(safetySnapshotId);
  const safetyIds = await readTokenIds(safetyIndex);
  if (safetyIds.size === 0) return [];
  const liveIds = new Set(await readLiveIds());
  if (safetyIds.isSubsetOf(liveIds)) return [];
  // If the restore wasn't applied, or its snapshot is gone, no token counts as removed by it.
  const restoredIds =
    verdict === "safety"
      ? null
      : await loadSnapshotIndex(snapshotId).then(readTokenIds).catch(nullIfExpected);
  const explainedIds = liveIds.union(safetyIds.difference(restoredIds ?? safetyIds));
  return checkRevokedTokens(safetyIndex, explainedIds, clock.nowMs());
}
