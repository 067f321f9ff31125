import type { z } from "zod";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import type { ComparisonService } from "#core/inspect/comparisons/index.ts";
import {
  formatStoredLabel,
  redactHiddenOrigin,
  redactHiddenSourceWarnings,
} from "#core/inspect/origin/index.ts";
import { isCopyOrigin } from "#core/inspect/origin/names.ts";
import { createNotFoundError, toAppError } from "#core/kernel/errors.ts";
import { newPreflightId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import { createJobs, type PreparedJob, type RunningJob, type StartedBy } from "#core/platform/jobs/index.ts";
import {
  type PreflightView,
  preflightCheckView,
  preflightValidMs,
  type startPreflightInput,
  type TokenCheck,
} from "./contract.ts";
import { type CopyRole, resolveCopyRole } from "./copy/role.ts";
import { adaptWarningsForCopy, describeCopyWarning } from "./copy/warnings.ts";
import { isWithoutAcls, type PreflightCheckResult, parsePreflightChecks } from "./preflight/check-result.ts";
import { parsePreflightImpact } from "./preflight/impact.ts";
import { findOriginInChecks } from "./preflight/origin-check.ts";
import type { createPreflightChecks } from "./preflight/preflight.ts";
import { createTargetFactsReader } from "./preflight/target-facts.ts";
import { createPreflightBinding } from "./preflight-binding.ts";
import { buildPreflightEnd } from "./preflight-end.ts";
import type { PreflightRecord, RestoreStore } from "./store.ts";
import { createRestoreSubject } from "./system-subject.ts";

type PreflightsDeps = {
  db: Database;
  store: RestoreStore;
  checks: ReturnType<typeof createPreflightChecks>;
  snapshots: SnapshotService;
  comparisons: ComparisonService;
  clusters: ClusterService;
  health: HealthMonitor;
  audit: AuditService;
  clock: Clock;
  log: Logger;
  runner: string;
  /** A running preflight has new results. */
  onNews: () => void;
};
export type PreflightService = ReturnType<typeof createPreflightService>;

type Progress = {
  lines: readonly PreflightCheckResult[];
  phase: "target" | "taking" | "comparing";
  comparisonId: string | null;
};

/** Stores preflights as rows, which restores are bound to. */
export function createPreflightService(deps: PreflightsDeps) {
  const { store, checks, snapshots, comparisons, clusters, clock, log, onNews, db, audit } = deps;
  const readTargetFacts = createTargetFactsReader(deps);
  const jobs = createJobs<Progress>({ audit, db, log, noun: "preflight" });

  async function runPreflightJob(
    row: PreflightRecord,
    { progress, signal, end }: RunningJob<Progress>,
    { token, subject, copyRole }: { token: string | undefined; copyRole: CopyRole; subject: AuditSubject },
  ): Promise<void> {
    const { snapshotId, clusterId, datacenter } = row;
    const foldWarnings = (lines: readonly PreflightCheckResult[]) =>
      adaptWarningsForCopy(
        lines,
        isCopyOrigin(findOriginInChecks(lines)) ? "copy" : copyRole,
        formatStoredLabel(row),
      );
    const context = {
      token,
      signal,
      onLines: (lines: readonly PreflightCheckResult[]) => {
        progress.lines = foldWarnings(lines);
        onNews();
      },
      onPhase: (phase: Progress["phase"]) => {
        progress.phase = phase;
        onNews();
      },
      onComparison: (id: string) => {
        progress.comparisonId = id;
        onNews();
      },
    };
    const findings = await checks
      .runAllPreflightChecks({ snapshotId, clusterId, datacenter }, context)
      .then((rawFindings) => ({ ...rawFindings, lines: foldWarnings(rawFindings.lines) }))
      .catch((error: unknown) => {
        log.warn({ preflightId: row.id, err: error }, "a preflight failed");
        return { failureText: toAppError(error).userMessage };
      });
    await end(buildPreflightEnd(deps, row, findings, subject));
  }

  async function loadRecord(id: string): Promise<PreflightRecord> {
    const preflight = await store.findPreflight(id);
    if (preflight === null) throw createNotFoundError("preflight");
    return preflight;
  }

  /** The progress of a running comparison, from 0 to 1. */
  function getPhaseAndProgress(jobProgress: Progress | null): Pick<PreflightView, "phase" | "progress"> {
    if (jobProgress === null) return { phase: "done", progress: null };
    if (jobProgress.comparisonId === null) return { phase: jobProgress.phase, progress: null };
    try {
      const { phase, progress } = comparisons.get(jobProgress.comparisonId);
      return { phase: phase === "done" ? "comparing" : phase, progress };
    } catch {
      return { phase: jobProgress.phase, progress: null };
    }
  }

  return {
    /** Writes the row. Call `start` after the commit. */
    async preparePreflightJob(
      input: z.output<typeof startPreflightInput>,
      by: StartedBy,
      tx: Tx,
    ): Promise<PreparedJob> {
      const cluster = await clusters.get(input.clusterId);
      const archive = await snapshots.openArchive(input.snapshotId);
      const id = newPreflightId();
      const created = await store.createPreflight(
        {
          id,
          state: "running",
          snapshotId: input.snapshotId,
          clusterId: cluster.id,
          clusterName: cluster.name,
          datacenter: input.datacenter,
          clusterUpdatedAt: new Date(cluster.updatedAt),
          sendsBefore: await store.readLastSendNumber(tx),
          byUserId: by.userId,
          byName: by.name,
          startedAt: new Date(clock.nowMs()),
          archiveSha256: archive.sha256,
          correlationId: by.correlationId,
          runner: deps.runner,
        },
        tx,
      );
      const copyRole = await resolveCopyRole(store, { ...created, sendNumber: null, originJson: null });
      const start = (subject: AuditSubject) =>
        jobs.start(id, {
          progress: { lines: [], phase: "target", comparisonId: null },
          run: (job) => runPreflightJob(created, job, { token: input.token, subject, copyRole }),
        }).done;
      return { id, start };
    },

    loadRecord,

    async get(id: string, reach: Reach = null): Promise<PreflightView> {
      const preflight = await loadRecord(id);
      const jobProgress = jobs.get(id)?.progress ?? null;
      const snapshot = await snapshots.get(preflight.snapshotId);
      const finishedAt = preflight.finishedAt?.toISOString() ?? null;
      const results = jobProgress?.lines ?? parsePreflightChecks(preflight);
      const origin = findOriginInChecks(results);
      const impact = parsePreflightImpact(preflight);
      const lines = redactHiddenSourceWarnings(
        preflightCheckView.array().parse(results),
        origin,
        reach,
        isCopyOrigin(origin)
          ? describeCopyWarning("another datacenter", formatStoredLabel(preflight), origin)
          : undefined,
      );
      return {
        id,
        state: preflight.state,
        ...getPhaseAndProgress(jobProgress),
        snapshot,
        target: await readTargetFacts(preflight.clusterId, preflight.datacenter, {
          lines,
          archiveBytes: snapshot.archiveBytes,
        }),
        origin: redactHiddenOrigin(origin, reach),
        isCopy: isCopyOrigin(origin),
        byName: preflight.byName,
        startedAt: preflight.startedAt.toISOString(),
        finishedAt,
        validUntil:
          preflight.state !== "ready" || preflight.finishedAt === null
            ? null
            : computePreflightExpiry(preflight.finishedAt),
        lines,
        isWithoutAcls: isWithoutAcls(results),
        impact,
        valueScopes: impact && deps.comparisons.findScopes(impact.comparisonId),
        restoreId: (await store.findByPreflight(id))?.id ?? null,
        failureText: preflight.failureText,
      };
    },

    ...createPreflightBinding({ store, checks, snapshots, clusters, clock, loadRecord }),

    checkTokenInSnapshot: checks.checkToken,
    async checkToken(id: string, token: string): Promise<TokenCheck> {
      return checks.checkToken((await loadRecord(id)).snapshotId, token);
    },

    /** Ends the preflights of an earlier process. */
    async cleanUpAfterCrash(): Promise<number> {
      const interrupted = await store.listRunningPreflights();
      for (const preflight of interrupted) {
        const failureText = "Snapkeep stopped during the preflight. Run the checks again.";
        const subject = createRestoreSubject(preflight, { action: "restore.preflight", by: "restart" });
        await jobs.saveEnd(buildPreflightEnd(deps, preflight, { failureText }, subject));
      }
      return interrupted.length;
    },

    stop: () => jobs.stop(),
  };
}

function computePreflightExpiry(finishedAt: Date): string {
  return new Date(finishedAt.getTime() + preflightValidMs).toISOString();
}
