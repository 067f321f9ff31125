import type { DeletionService } from "#core/backup/deletion/index.ts";
import { inspectArchive } from "#core/engine/archive/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { noteFailure } from "#core/kernel/workers/round-state.ts";
import { type AuditService, type AuditSubject, createSystemSubject } from "#core/platform/audit/index.ts";
import type { JobEnd } from "#core/platform/jobs/index.ts";
import type { MountCheck } from "../checking/mount-check.ts";
import type { SnapshotRecord, SnapshotStore } from "../store.ts";
import { toSnapshotAuditTarget } from "../targets.ts";
import { toLoadProblemColumn } from "./load-problem.ts";
import type { SnapshotOutcomes } from "./outcomes.ts";

type CleanupReport = {
  kept: number;
  failed: number;
  removed: number;
  partials: number;
  /** The number of rows that could not be cleaned up this time. */
  left: number;
};

type Deps = {
  store: SnapshotStore;
  archives: ArchiveStore;
  deletion: Pick<DeletionService, "removeSnapshot" | "removeUnlistedArchive">;
  outcomes: SnapshotOutcomes;
  mountCheck: MountCheck;
  saveEnd: (end: JobEnd) => Promise<void>;
  audit: AuditService;
  log: Logger;
};

/**
 * Finishes the work of a killed process, and deletions that have failed. A complete archive on the disk is verified
 * again and kept, whatever its row says. What fails here is tried again every minute.
 */
export function createSnapshotCleanup(deps: Deps) {
  const { store, mountCheck, log } = deps;
  const failure = "unfinished snapshot could not be cleaned up";
  /**
   * The IDs of unfinished rows that no job will finish: those from before Snapkeep started, and deletions that were
   * already unfinished in the previous round. A deletion that has just begun is left to its caller.
   */
  let abandonedIds = new Set<string>();

  async function cleanUpUnfinishedRows(rows: readonly SnapshotRecord[]): Promise<CleanupReport> {
    const report = { kept: 0, failed: 0, removed: 0, partials: 0, left: rows.length };
    // Without the archive folder, nothing can be marked as failed, missing or deleted.
    if (rows.length === 0 || !(await mountCheck.isMounted())) return report;
    for (const row of rows) {
      try {
        report[await keepFailOrRemoveRow(deps, row)] += 1;
        report.left -= 1;
      } catch (error) {
        // One unreadable archive must not block all others.
        noteFailure();
        log.error({ err: error, snapshotId: row.id, state: row.state }, failure);
      }
    }
    return report;
  }

  async function runRound(): Promise<void> {
    const rows = await store.listUnfinished();
    const dueRows = rows.filter(({ id }) => abandonedIds.has(id));
    abandonedIds = new Set(
      [...dueRows, ...rows.filter(({ state }) => state === "deleting")].map(({ id }) => id),
    );
    await cleanUpUnfinishedRows(dueRows);
  }

  return {
    ...createRounds(runRound, { name: "snapshot cleanup", everyMs: minuteMs, log, failure }),
    runRound,
    /** Runs once at the start, before any other operation. It also removes partials. */
    async cleanUpAfterCrash(): Promise<CleanupReport> {
      const rows = await store.listUnfinished();
      abandonedIds = new Set(rows.map(({ id }) => id));
      const report = await cleanUpUnfinishedRows(rows);
      if (!(await mountCheck.isMounted())) return report;
      return { ...report, partials: await deps.archives.removePartials(await store.listRemoteOnlyIds()) };
    },
  };
}

async function keepFailOrRemoveRow(deps: Deps, row: SnapshotRecord): Promise<"kept" | "failed" | "removed"> {
  if (row.state === "deleting") {
    await finishDelete(deps, row);
    return "removed";
  }
  if (await keepIfValidElseRemoveArchive(deps, row)) return "kept";
  await markInterrupted(deps, row);
  return "failed";
}

async function keepIfValidElseRemoveArchive(deps: Deps, row: SnapshotRecord): Promise<boolean> {
  if ((await deps.archives.stat(row.id)) === null) return false;
  const { report, inspection } = await inspectArchive(await deps.archives.open(row.id));
  if (!report.ok) {
    await deps.deletion.removeUnlistedArchive(row.id);
    return false;
  }
  const { leader, consulVersion, durationMs } = row;
  const facts = { leader, consulVersion, durationMs, ...toLoadProblemColumn(inspection, consulVersion) };
  await deps.saveEnd(deps.outcomes.buildStoredEnd(row, { report, facts, subject: toAuditSubject(row) }));
  return true;
}

async function markInterrupted(deps: Deps, row: SnapshotRecord): Promise<void> {
  const failure = new AppError(
    "stopping",
    "Snapkeep stopped before the snapshot was complete. Nothing was stored.",
    { retryable: true },
  );
  const subject = toAuditSubject(row);
  const { outcomes } = deps;
  await deps.saveEnd(
    row.state === "uploading"
      ? outcomes.endAsRejected(row, failure, subject)
      : outcomes.buildFailedEnd(row, { failure, durationMs: row.durationMs, subject }),
  );
}

async function finishDelete(deps: Deps, row: SnapshotRecord): Promise<void> {
  // The row has the correlation ID of its creation. That of the deletion is in the audit log.
  const openIntents = (await deps.audit.listOpenIntents()).filter(
    (act) => act.action === "snapshot.delete" && act.target.id === row.id,
  );
  await deps.deletion.removeSnapshot(
    row.id,
    openIntents.some(({ caller }) => caller?.kind === "person" || caller?.kind === "token"),
  );
  const { takenAt, fileName } = row;
  const changes = { before: { takenAt, fileName }, after: null };
  const writeOutcome = (act: AuditSubject, how: string) =>
    deps.audit.write({ ...act, changes }, "ok", fileName === null ? how : `${fileName}, ${how}`);
  for (const act of openIntents) await writeOutcome(act, "finished after a restart");
  if (openIntents.length > 0) return;
  // So far, the audit log only says that the deletion has failed.
  const target = toSnapshotAuditTarget(row);
  const subject = createSystemSubject({ action: "snapshot.delete", by: "snapkeep", target });
  await writeOutcome(subject, "finished after a failed attempt");
}

function toAuditSubject(row: SnapshotRecord): AuditSubject {
  const { state, correlationId } = row;
  const action = state === "uploading" ? "snapshot.upload" : "snapshot.take";
  const target = toSnapshotAuditTarget(row);
  return createSystemSubject({ action, by: "restart", target, correlationId });
}
