import { formatSnapshotAuditLabel, type SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import { isAppError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { type AuditService, type AuditSubject, createSystemSubject } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { JobEnd, RunningJob } from "#core/platform/jobs/index.ts";
import {
  type ConsulBinaryEnv,
  findConsulBinary,
  runDrillInTempConsul,
  type TempConsulResult,
} from "#core/restore/temp-consul/index.ts";
import type { DrillPhase, DrillState } from "./contract.ts";
import { isSameConsulVersion } from "./rows.ts";
import type { DrillRecord, DrillStore } from "./store.ts";

export type DrillDeps = {
  db: Database;
  store: DrillStore;
  snapshots: SnapshotService;
  clusters: ClusterService;
  audit: AuditService;
  clock: SeenClock;
  log: Logger;
  runner: string;
  /** The folder for the temporary Consul servers. */
  folder: string;
  where: ConsulBinaryEnv;
  timeLimitMs: number;
};

export type DrillJobProgress = { phase: DrillPhase };
type DrillJob = RunningJob<DrillJobProgress>;

/**
 * The outcome of a drill. `isProof` is false if it says nothing about the snapshot, because Snapkeep or its host
 * failed.
 */
type DrillOutcome = {
  text: string;
  result: TempConsulResult | null;
  consulVersion: string | null;
} & (
  | { isProof: true; state: TempConsulResult["outcome"] }
  | { isProof: false; state: Exclude<DrillState, "running"> }
);

/** A drill that a restart has interrupted is cancelled: it says nothing about its snapshot, and raises no alert. */
export const drillInterruptedText = "Snapkeep stopped during the drill. No cluster was touched.";

/** Always gives the drill's row a final state, because a `running` row would block all other drills. */
export async function runDrillJob(
  deps: DrillDeps,
  row: DrillRecord,
  job: DrillJob,
  subject: AuditSubject,
): Promise<void> {
  const startedMs = deps.clock.monotonicMs();
  const outcome = await attemptDrill(deps, row, job);
  // The archive itself may be damaged. Consul never gets such an archive, so that result is no proof.
  if (outcome.result !== null && outcome.state !== "passed")
    await deps.snapshots.recheckArchive(row.snapshotId);
  const durationMs = Math.round(deps.clock.monotonicMs() - startedMs);
  deps.log.info({ drillId: row.id, state: outcome.state, durationMs }, "drill ended");
  await job.end(buildDrillJobEnd(deps, { row, outcome, durationMs, subject }));
}

async function attemptDrill(deps: DrillDeps, row: DrillRecord, job: DrillJob): Promise<DrillOutcome> {
  const { signal } = job;
  let consulVersion: string | null = null;
  const createInconclusiveOutcome = (state: DrillOutcome["state"], text: string): DrillOutcome => ({
    state,
    text,
    result: null,
    consulVersion,
    isProof: false,
  });
  try {
    const archive = await deps.snapshots.openArchive(row.snapshotId);
    const binary = await findConsulBinary(deps.where);
    consulVersion = binary.version;
    const result = await runDrillInTempConsul({
      binary,
      open: () => archive.open(),
      parent: deps.folder,
      name: row.id,
      datacenter: row.datacenter,
      timeLimitMs: deps.timeLimitMs,
      signal,
      inThread: true,
      onPhase: (phase) => enterPhase(deps, job, phase),
    });
    const { outcome: state, text, isProof } = result;
    return { state, text, result, consulVersion, isProof };
  } catch (error) {
    if (!signal.aborted) return createInconclusiveOutcome("failed", describeFailure(error));
    const reason: unknown = signal.reason;
    const isCancelled = isAppError(reason, "cancelled");
    return createInconclusiveOutcome(
      "cancelled",
      isCancelled ? `${reason.userMessage} No cluster was touched.` : drillInterruptedText,
    );
  }
}

function describeFailure(error: unknown): string {
  const failure = toAppError(error);
  return failure.code === "internal" ? failure.message : failure.userMessage;
}

function enterPhase(deps: DrillDeps, { id, progress }: DrillJob, phase: DrillPhase): void {
  progress.phase = phase;
  // The row only needs the phase to explain a crash.
  deps.store
    .update(id, { phase, heartbeatAt: new Date(deps.clock.nowMs()) })
    .catch((error: unknown) => deps.log.warn({ err: error, drillId: id }, "drill phase could not be saved"));
}

type EndedDrill = {
  row: DrillRecord;
  outcome: DrillOutcome;
  durationMs: number | null;
  subject: AuditSubject;
};

/** Writes the row, the snapshot's result and the audit outcome together. */
function buildDrillJobEnd(deps: DrillDeps, { row, outcome, durationMs, subject }: EndedDrill): JobEnd {
  const { state, result, consulVersion } = outcome;
  const snapshotVersion = row.snapshotVersion ?? getSoleVersion(result?.archiveVersions ?? []);
  const text = appendVersionNote(outcome.text, consulVersion, snapshotVersion);
  const finishedAt = new Date(deps.clock.nowMs());
  const finalFields = {
    state,
    phase: "done",
    finishedAt,
    durationMs,
    consulVersion,
    snapshotVersion,
    reportJson: result?.report ? JSON.stringify(result.report) : null,
    outcomeText: text,
    runner: null,
  } as const;
  const snapshotFields = {
    drillId: row.id,
    drilledAt: finishedAt,
    drillMs: durationMs,
    drillConsulVersion: consulVersion,
  };
  return {
    subject,
    outcome: state === "passed" ? "ok" : "failed",
    text,
    row: async (tx) => {
      await deps.store.update(row.id, finalFields, tx);
      if (outcome.isProof)
        await deps.snapshots.setDrill(row.snapshotId, { ...snapshotFields, drillState: outcome.state }, tx);
    },
  };
}

const getSoleVersion = (versions: readonly string[]): string | null =>
  versions.length === 1 ? (versions[0] ?? null) : null;

function appendVersionNote(text: string, drilledOn: string | null, takenBy: string | null): string {
  if (isSameConsulVersion(drilledOn, takenBy) !== false) return text;
  const sentence = /[.…]$/.test(text) ? text : `${text}.`;
  return `${sentence} The drill used Consul ${drilledOn}; the snapshot was taken by ${takenBy}.`;
}

/** Ends the drills of a killed process, without a result for their snapshots. @returns how many there were. */
export async function endInterruptedDrills(
  deps: DrillDeps,
  saveEnd: (end: JobEnd) => Promise<void>,
): Promise<number> {
  const interruptedDrills = await deps.store.listRunning();
  for (const row of interruptedDrills) {
    const outcome: DrillOutcome = {
      state: "cancelled",
      text: drillInterruptedText,
      result: null,
      consulVersion: row.consulVersion,
      isProof: false,
    };
    await saveEnd(
      buildDrillJobEnd(deps, { row, outcome, durationMs: null, subject: createInterruptedDrillSubject(row) }),
    );
  }
  return interruptedDrills.length;
}

function createInterruptedDrillSubject(row: DrillRecord): AuditSubject {
  const { id, clusterId, datacenter, snapshotId, correlationId } = row;
  const label = formatSnapshotAuditLabel(datacenter, snapshotId);
  const target = { id, label, snapshotId, scopes: [{ clusterId, datacenter }] };
  return createSystemSubject({ action: "snapshot.drill", by: "restart", target, correlationId });
}
