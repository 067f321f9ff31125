import { z } from "zod";
import { type ArchiveOutline, loadIndexOutline } from "#core/engine/archive/changes/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type PreflightCheckResult, preflightCheckResult } from "../preflight/check-result.ts";
import { listTokenIds } from "../preflight/deleted-tokens-check.ts";
import { findWorkloadAndTokenImpact, type LateImpact } from "../preflight/late-impact.ts";
import { workloadImpact } from "../preflight/workloads.ts";
import { findWorkloadImpactInChecks } from "../preflight/workloads-check.ts";
import { findRevokedTokens } from "../revoked-tokens.ts";
import type { RestoreRecord } from "../store.ts";
import type { RestoreRunDeps } from "./deps.ts";

/**
 * Compares the safety snapshot with the restored one, to find the affected workloads and tokens. undefined: the
 * snapshots can't be read.
 */
export async function readWorkloadAndTokenImpact(
  deps: Pick<RestoreRunDeps, "snapshots" | "contents" | "clusters" | "store" | "clock" | "log">,
  row: RestoreRecord,
  /** After a restart, it is read from the index. */
  safetyOutline: ArchiveOutline | undefined,
): Promise<LateImpact | undefined> {
  const { snapshots, contents, clock, log } = deps;
  const { snapshotId, safetySnapshotId, returnOf } = row;
  if (safetySnapshotId === null) return undefined;
  const loadSnapshotIndex = async (id: string) => contents.loadIndex(await snapshots.findStoredArchive(id));
  try {
    const safety = safetyOutline ?? (await loadIndexOutline(await loadSnapshotIndex(safetySnapshotId)));
    const impact = await findWorkloadAndTokenImpact(
      safety,
      await loadSnapshotIndex(snapshotId),
      clock.nowMs(),
    );
    const undone = returnOf === null ? null : await deps.store.find(returnOf);
    if (undone === null) return impact;
    const { warnings } = await findRevokedTokens(deps, {
      ...row,
      undone,
      token: undefined,
      liveIds: listTokenIds(safety),
    });
    return { ...impact, deletedTokens: warnings };
  } catch (error) {
    log.warn({ err: error, snapshotId }, "workloads and tokens of a restore could not be compared");
    return undefined;
  }
}

const stored = defineStoredJson(
  "the comparison after a restore",
  z.object({ workloads: workloadImpact.optional(), deletedTokens: preflightCheckResult.array().optional() }),
);

/** The affected workloads and tokens as saved after the restore, or otherwise as the preflight predicted them. */
export function resolveWorkloadAndTokenImpact(
  { verdictJson }: RestoreRecord,
  lines: readonly PreflightCheckResult[],
) {
  const { workloads, deletedTokens } = stored.readOr(verdictJson, {});
  return {
    workloads: workloads ?? findWorkloadImpactInChecks(lines),
    deletedTokens: deletedTokens ?? lines.filter(({ name }) => name === "deleted_tokens"),
  };
}
