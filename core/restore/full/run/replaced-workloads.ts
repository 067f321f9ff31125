import { z } from "zod";
import { type Outline, outlineOf } from "#core/engine/archive/changes/index.ts";
import { storedJson } from "#core/kernel/stored-json.ts";
import type { PreflightDeps } from "../preflight/deps.ts";
import type { CheckResult } from "../preflight/line.ts";
import { findWorkloadImpact, type WorkloadImpact, workloadImpact } from "../preflight/workloads.ts";
import { workloadsIn } from "../preflight/workloads-line.ts";
import type { RestoreRecord } from "../store.ts";

/**
 * Finds the affected workloads in the safety snapshot, because more can have started since the preflight, and a
 * rollback has no preflight. undefined: the snapshots can't be read.
 */
export async function findReplacedWorkloads(
  { snapshots, contents, clock }: Pick<PreflightDeps, "snapshots" | "contents" | "clock">,
  { snapshotId, safetySnapshotId }: RestoreRecord,
  /** After a restart, it is read from the index. */
  safetyOutline: Outline | undefined,
): Promise<WorkloadImpact | undefined> {
  if (safetySnapshotId === null) return undefined;
  const read = async (id: string) => outlineOf(await contents.indexOf(await snapshots.stored(id)));
  try {
    const sides = { live: safetyOutline ?? (await read(safetySnapshotId)), snapshot: await read(snapshotId) };
    return findWorkloadImpact(sides, clock.nowMs());
  } catch {
    return undefined;
  }
}

const stored = storedJson(
  "the comparison after a restore",
  z.object({ workloads: workloadImpact.optional() }),
);

/** The workloads that were saved with the verdict, or else those of the preflight. */
export const workloadsOf = ({ verdictJson }: RestoreRecord, lines: readonly CheckResult[]) =>
  stored.readOr(verdictJson, {}).workloads ?? workloadsIn(lines);
