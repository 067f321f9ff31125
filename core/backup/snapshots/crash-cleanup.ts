import type { Deletion } from "#core/backup/deletion/index.ts";
import { inspectArchive } from "#core/engine/archive/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type AuditService, type AuditSubject, systemSubject } from "#core/platform/audit/index.ts";
import type { JobEnd } from "#core/platform/jobs/index.ts";
import { loadProblemColumn } from "./load-problem.ts";
import type { MountCheck } from "./mount-check.ts";
import type { Outcomes } from "./outcomes.ts";
import type { SnapshotRecord, SnapshotStore } from "./store.ts";
import { snapshotLabel } from "./targets.ts";

export type CleanupReport = {
  kept: number;
  failed: number;
  removed: number;
  partials: number;
  /** Rows that could not be settled this time; the next start tries again. */
  left: number;
};

type Deps = {
  store: SnapshotStore;
  archives: ArchiveStore;
  deletion: Pick<Deletion, "removeSnapshot" | "removeStray">;
  outcomes: Outcomes;
  mountCheck: MountCheck;
  settle: (end: JobEnd) => Promise<void>;
  audit: AuditService;
  clock: Clock;
  log: Logger;
};

/**
 * Runs once at start, before any other operation: finishes the work of a killed process. A complete archive in the
 * store is verified again and kept, whatever its row says. Partials are removed, and started deletions are finished.
 */
export async function cleanUpSnapshots(deps: Deps): Promise<CleanupReport> {
  const report: CleanupReport = { kept: 0, failed: 0, removed: 0, partials: 0, left: 0 };
  if (!(await deps.mountCheck.isThere())) {
    // Without the archive folder, nothing can be marked as failed, missing or deleted. The next start with the folder
    // does all of it.
    report.left = (await deps.store.unfinished()).length;
    return report;
  }
  for (const row of await deps.store.unfinished()) {
    try {
      report[await settleOne(deps, row)] += 1;
    } catch (error) {
      // One unreadable archive must not block all others.
      report.left += 1;
      deps.log.error(
        { err: error, snapshotId: row.id, state: row.state },
        "cleanup postponed until the next start",
      );
    }
  }
  report.partials = await deps.archives.removePartials(await deps.store.remoteOnlyIds());
  return report;
}

async function settleOne(deps: Deps, row: SnapshotRecord): Promise<"kept" | "failed" | "removed"> {
  if (row.state === "deleting") {
    await finishDelete(deps, row);
    return "removed";
  }
  if (await settleWhole(deps, row)) return "kept";
  await settleCutOff(deps, row);
  return "failed";
}

async function settleWhole(deps: Deps, row: SnapshotRecord): Promise<boolean> {
  if ((await deps.archives.stat(row.id)) === null) return false;
  const { report, inspection } = await inspectArchive(await deps.archives.open(row.id));
  if (!report.ok) {
    await deps.deletion.removeStray(row.id);
    return false;
  }
  const { leader, consulVersion, durationMs } = row;
  const facts = { leader, consulVersion, durationMs, ...loadProblemColumn(inspection, consulVersion) };
  await deps.settle(deps.outcomes.kept(row, { report, facts, subject: subjectOf(row) }));
  return true;
}

async function settleCutOff(deps: Deps, row: SnapshotRecord): Promise<void> {
  const failure = new AppError({
    code: "stopping",
    userMessage: "Snapkeep stopped before the snapshot was complete. Nothing was stored.",
    retryable: true,
  });
  const subject = subjectOf(row);
  const { outcomes } = deps;
  await deps.settle(
    row.state === "uploading"
      ? outcomes.refused(row, failure, subject)
      : outcomes.failed(row, { failure, durationMs: row.durationMs, subject }),
  );
}

async function finishDelete(deps: Deps, row: SnapshotRecord): Promise<void> {
  await deps.deletion.removeSnapshot(row.id);
  // The row has the correlation ID of its creation. That of the deletion is in the audit log.
  const began = (await deps.audit.openIntents()).filter(
    (act) => act.action === "snapshot.delete" && act.target.id === row.id,
  );
  for (const act of began) await deps.audit.write(act, "ok", "finished after a restart");
}

function subjectOf({ id, state, datacenter, correlationId }: SnapshotRecord): AuditSubject {
  const action = state === "uploading" ? "snapshot.upload" : "snapshot.take";
  const target = { id, label: snapshotLabel(datacenter, id) };
  return systemSubject({ action, by: "restart", target, correlationId });
}
