import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { ArchiveOutline } from "#core/engine/archive/changes/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import { createConflictError, nullIfExpected } from "#core/kernel/errors.ts";
import { newRequestId } from "#core/kernel/ids.ts";
import { formatByteSize } from "#core/kernel/text/format-text.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";

import type { RestoreRecord } from "../store.ts";
import type { RestoreRunDeps, RunningRestore } from "./deps.ts";
import { parseAcceptedWarningNames } from "./outcome-text.ts";

/** A rollback after more than a month is unlikely. Until then, nothing deletes the snapshot. */
const safetyPinnedMs = 30 * 24 * 3_600_000;

type SafetyDeps = Pick<RestoreRunDeps, "db" | "store" | "snapshots" | "audit">;

/**
 * Takes the safety snapshot: consistent, verified, pinned. Only skipped if a user gave a reason.
 * @throws AppError with the reason if there is none. Nothing may be sent then.
 */
export async function takeRestoreSafetySnapshot(deps: SafetyDeps, restoring: RunningRestore): Promise<void> {
  const { row, steps, job } = restoring;
  if (row.withoutSafetyReason !== null)
    return steps.recordSkipped("safety", `No safety snapshot: ${row.withoutSafetyReason}`);
  job.progress.phase = "safety";
  await deps.store.update(row.id, { phase: "safety" });
  await steps.run("safety", `Taking a consistent snapshot of ${row.datacenter}`, async (setText) => {
    const id = await startSafetySnapshot(deps, restoring);
    const safetySnapshot = await deps.snapshots.waitUntilEnded(id);
    job.progress.safetyId = null;
    job.signal.throwIfAborted();
    if (safetySnapshot.state !== "verified") {
      const userMessage = `The safety snapshot failed: ${safetySnapshot.failureText ?? safetySnapshot.state}`;
      throw createConflictError(userMessage);
    }
    assertLoadProblemAccepted(row, safetySnapshot);
    await deps.store.update(row.id, {
      liveIndex: safetySnapshot.raftIndex === null ? null : BigInt(safetySnapshot.raftIndex),
    });
    setText(
      `${id}, ${formatByteSize(safetySnapshot.archiveBytes ?? 0)} at index ${safetySnapshot.raftIndex}, verified and pinned`,
    );
  });
}

/**
 * A safety snapshot that its Consul can't load is useless for a rollback. The preflight checked that, so an unaccepted
 * problem is new. A rollback itself has no preflight, and should replace the current data in any case.
 */
function assertLoadProblemAccepted(row: RestoreRecord, { loadProblem }: SnapshotDetail): void {
  if (loadProblem === null || row.returnOf !== null || parseAcceptedWarningNames(row).includes("way_back"))
    return;
  const userMessage = `The safety snapshot can't be used for a rollback: ${loadProblem.title}. ${loadProblem.detail}`;
  throw createConflictError(userMessage);
}

/**
 * Creates the safety snapshot's row and links it to the restore in one transaction, so that a crash can't separate
 * them.
 */
async function startSafetySnapshot(
  deps: SafetyDeps,
  { row, job, secrets, subject }: RunningRestore,
): Promise<string> {
  const reason = `safety snapshot of ${row.id}`;
  const takeSubject: AuditSubject = { ...subject, action: "snapshot.take", reason };
  const { id, start } = await deps.db.transaction(async (tx) => {
    const prepared = await prepareSafetySnapshot(deps, { row, secrets, job }, tx);
    await deps.store.update(row.id, { safetySnapshotId: prepared.id }, tx);
    await deps.audit.write(takeSubject, "intent", null, tx);
    return prepared;
  });
  job.progress.safetyId = id;
  start(takeSubject);
  // Cancelling may have happened before there was a snapshot to cancel.
  if (job.signal.aborted) await deps.snapshots.cancel(id, "the restore").catch(nullIfExpected);
  return id;
}

function prepareSafetySnapshot(
  { snapshots }: SafetyDeps,
  { row, secrets, job }: Pick<RunningRestore, "row" | "secrets" | "job">,
  tx: Tx,
) {
  const input = {
    clusterId: row.clusterId ?? "",
    datacenter: row.datacenter,
    mode: "consistent" as const,
    maxStaleMs: 0,
    note: `before restore ${row.id}`,
    pin: true,
    token: secrets.token,
  };
  const by = {
    userId: row.byUserId,
    name: row.byName,
    requestId: newRequestId(),
    correlationId: row.correlationId,
    source: "safety" as const,
    pinnedMs: safetyPinnedMs,
    onOutline: (outline: ArchiveOutline) => {
      job.progress.safetyOutline = outline;
    },
  };
  return snapshots.prepareTake(input, by, tx);
}
