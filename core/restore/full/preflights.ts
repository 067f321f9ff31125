import type { z } from "zod";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import type { ComparisonService } from "#core/inspect/comparisons/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { AppError, conflict, noSuch, toAppError } from "#core/kernel/errors.ts";
import { newPreflightId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { countOf } from "#core/kernel/words.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import {
  createJobs,
  type Job,
  type JobEnd,
  type Prepared,
  type StartedBy,
} from "#core/platform/jobs/index.ts";
import {
  alwaysRequired,
  type Impact,
  impact as impactSchema,
  type Preflight,
  type PreflightLine,
  type PreflightName,
  preflightLine,
  preflightValidMs,
  type startPreflightInput,
  type TokenCheck,
  type WithoutSafety,
} from "./contract.ts";
import { storedLines, warningText, wasAccepted } from "./preflight/line.ts";
import type { Found } from "./preflight/deps.ts";
import type { createPreflightChecks } from "./preflight/preflight.ts";
import { createTargetFacts } from "./preflight/target-facts.ts";
import type { PreflightRecord, RestoreStore } from "./store.ts";
import { restoreSubject } from "./system-subject.ts";
import { mayGoWithout } from "./without-safety.ts";

export type PreflightsDeps = {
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
export type Preflights = ReturnType<typeof createPreflights>;

type Progress = {
  lines: readonly PreflightLine[];
  phase: "target" | "taking" | "comparing";
  comparisonId: string | null;
};

/** Stores preflights as rows, which restores are bound to. */
export function createPreflights(deps: PreflightsDeps) {
  const { store, checks, snapshots, comparisons, clusters, clock, log, onNews } = deps;
  const targetFacts = createTargetFacts(deps);
  const jobs = createJobs<Progress>({ ...deps, noun: "preflight" });

  function endOf(
    row: PreflightRecord,
    data: Partial<Found> & { failureText?: string },
    subject: AuditSubject,
  ): JobEnd {
    const { lines = [], impact = null, liveIndex = null, comparisonId = null, failureText = null } = data;
    const ended = {
      state: failureText === null ? "ready" : "failed",
      finishedAt: new Date(clock.nowMs()),
      linesJson: JSON.stringify(lines),
      impactJson: impact === null ? null : JSON.stringify(impact),
      liveIndex: liveIndex === null ? null : BigInt(liveIndex),
      comparisonId,
      failureText,
      runner: null,
    } as const;
    return {
      subject,
      outcome: failureText === null ? "ok" : "failed",
      text: failureText ?? summaryOf(lines),
      row: (tx) => store.updatePreflight(row.id, ended, tx),
    };
  }

  async function run(
    row: PreflightRecord,
    { progress, signal, end }: Job<Progress>,
    { token, subject }: { token: string | undefined; subject: AuditSubject },
  ): Promise<void> {
    const { snapshotId, clusterId, datacenter } = row;
    const context = {
      token,
      signal,
      onLines: (lines: readonly PreflightLine[]) => {
        progress.lines = lines;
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
    const found = await checks
      .runAll({ snapshotId, clusterId, datacenter }, context)
      .catch((error: unknown) => {
        log.warn({ preflightId: row.id, err: error }, "a preflight failed");
        return { failureText: toAppError(error).userMessage };
      });
    await end(endOf(row, found, subject));
  }

  async function row(id: string): Promise<PreflightRecord> {
    const found = await store.findPreflight(id);
    if (found === null) throw noSuch("preflight");
    return found;
  }

  /** The progress of a running comparison, from 0 to 1. */
  function progressOf(live: Progress | null): Pick<Preflight, "phase" | "progress"> {
    if (live === null) return { phase: "done", progress: null };
    if (live.comparisonId === null) return { phase: live.phase, progress: null };
    try {
      const { phase, progress } = comparisons.get(live.comparisonId);
      return { phase: phase === "done" ? "comparing" : phase, progress };
    } catch {
      return { phase: live.phase, progress: null };
    }
  }

  /**
   * Checks that the preflight is still valid: no restore has been sent since, and the cluster is the same.
   * @throws AppError `conflict`.
   */
  async function assertCurrent(found: PreflightRecord): Promise<void> {
    const { updatedAt } = await clusters.get(found.clusterId);
    if (Date.parse(updatedAt) !== found.clusterUpdatedAt?.getTime())
      throw conflict("The cluster settings have changed since the preflight. Run the checks again.");
    if ((await store.sentSince(found, found.sendsBefore)) > 0)
      throw conflict(`${found.datacenter} has been restored since the preflight. Run the checks again.`);
  }

  return {
    /** Writes the row. Call `start` after the commit. */
    async prepare(input: z.output<typeof startPreflightInput>, by: StartedBy, tx: Tx): Promise<Prepared> {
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
          sendsBefore: await store.sendsSoFar(tx),
          byUserId: by.userId,
          byName: by.name,
          startedAt: new Date(clock.nowMs()),
          archiveSha256: archive.sha256,
          correlationId: by.correlationId,
          runner: deps.runner,
        },
        tx,
      );
      const start = (subject: AuditSubject) =>
        jobs.start(id, {
          progress: { lines: [], phase: "target", comparisonId: null },
          run: (job) => run(created, job, { token: input.token, subject }),
        }).done;
      return { id, start };
    },

    row,

    async get(id: string): Promise<Preflight> {
      const found = await row(id);
      const live = jobs.get(id)?.progress ?? null;
      const snapshot = await snapshots.get(found.snapshotId);
      const finishedAt = found.finishedAt?.toISOString() ?? null;
      const lines = live === null ? linesOf(found) : [...live.lines];
      return {
        id,
        state: found.state,
        ...progressOf(live),
        snapshot,
        target: await targetFacts(found.clusterId, found.datacenter, {
          lines,
          archiveBytes: snapshot.archiveBytes,
        }),
        byName: found.byName,
        startedAt: found.startedAt.toISOString(),
        finishedAt,
        validUntil:
          found.state !== "ready" || found.finishedAt === null ? null : validUntil(found.finishedAt),
        lines,
        impact: impactOf(found),
        failureText: found.failureText,
      };
    },

    /**
     * Checks that a restore can use the preflight: the same snapshot and target, recent, without a blocker, and with
     * the required warnings accepted.
     * @throws AppError `conflict` or `invalid_input`, with the reason.
     */
    async accept(
      wanted: {
        preflightId: string;
        snapshotId: string;
        clusterId: string;
        datacenter: string;
        accepted: readonly PreflightName[];
        strict: boolean;
      },
      archiveSha256: string,
    ): Promise<{ liveIndex: bigint | null; accepted: PreflightName[]; withoutSafety: WithoutSafety }> {
      const found = await row(wanted.preflightId);
      const isSameRestore =
        found.snapshotId === wanted.snapshotId &&
        found.clusterId === wanted.clusterId &&
        found.datacenter === wanted.datacenter &&
        found.archiveSha256 === archiveSha256;
      if (!isSameRestore)
        throw conflict("This preflight is for another snapshot or target. Run the checks again.");
      if (found.state !== "ready" || found.finishedAt === null)
        throw conflict("The preflight hasn't finished successfully. Run the checks again.");
      await assertCurrent(found);
      const ageMs = clock.nowMs() - found.finishedAt.getTime();
      // If the clock was set back, a preflight would look recent forever. So one from the future counts as outdated,
      // too.
      if (ageMs > preflightValidMs || ageMs < -60_000)
        throw conflict("The preflight is out of date. Run the checks again.");
      const lines = linesOf(found);
      const blocks = lines.filter(({ result }) => result === "block");
      if (blocks.length > 0)
        throw conflict(`Blockers can't be overridden: ${blocks.map(({ title }) => title).join("; ")}.`);
      const warnings = lines.filter(({ result }) => result === "warning");
      const missing = warnings.filter(
        ({ name }) => !wanted.accepted.includes(name) && (wanted.strict || alwaysRequired.includes(name)),
      );
      if (missing.length > 0)
        throw new AppError({
          code: "invalid_input",
          field: "accepted",
          userMessage: `Accept all warnings first. Missing: ${missing.map(warningText).join("; ")}.`,
        });
      const accepted = warnings.map(({ name }) => name).filter((name) => wanted.accepted.includes(name));
      const withoutSafety = await mayGoWithout(deps, found, lines);
      return { liveIndex: found.liveIndex, accepted, withoutSafety };
    },

    assertCurrent,

    /**
     * Checks the target again right before anything is sent.
     * @param preflightId the preflight with the accepted warnings; null: only blockers count, for a rollback.
     * @returns new problems since then. A warning with another reason or a larger extent counts as new.
     */
    async recheck(
      target: { snapshotId: string; clusterId: string; datacenter: string },
      preflightId: string | null,
      token: string | undefined,
    ): Promise<PreflightLine[]> {
      const lines = await checks.repeatQuickChecks(target, token);
      const blocks = lines.filter(({ result }) => result === "block");
      if (preflightId === null) return blocks;
      const known = storedLines(await row(preflightId));
      return [...blocks, ...lines.filter((line) => line.result === "warning" && !wasAccepted(line, known))];
    },

    async checkToken(id: string, token: string): Promise<TokenCheck> {
      return checks.checkToken((await row(id)).snapshotId, token);
    },

    /** Ends the preflights of an earlier process. */
    async cleanUpAfterCrash(): Promise<number> {
      const left = await store.runningPreflights();
      for (const each of left) {
        const failureText = "Snapkeep stopped during the preflight. Run the checks again.";
        const subject = restoreSubject(each, { action: "restore.preflight", by: "restart" });
        await jobs.settle(endOf(each, { failureText }, subject));
      }
      return left.length;
    },

    stop: () => jobs.stop(),
  };
}

function linesOf(row: PreflightRecord): PreflightLine[] {
  return preflightLine.array().parse(JSON.parse(row.linesJson));
}

function impactOf(row: PreflightRecord): Impact | null {
  return row.impactJson === null ? null : impactSchema.parse(JSON.parse(row.impactJson));
}

function validUntil(finishedAt: Date): string {
  return new Date(finishedAt.getTime() + preflightValidMs).toISOString();
}

function summaryOf(lines: readonly PreflightLine[]): string {
  const number = (result: PreflightLine["result"]) => lines.filter((line) => line.result === result).length;
  return `${number("pass")} passed, ${countOf(number("warning"), "warning")}, ${countOf(number("block"), "blocker")}`;
}
