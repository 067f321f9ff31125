import type { z } from "zod";
import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { hasKeyPrefix } from "#core/engine/archive/contents-index/index.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import type { ContentsService, Disclosure } from "#core/inspect/contents/index.ts";
import { deferAsync } from "#core/kernel/disposal.ts";
import { type AppError, createConflictError, createFieldError } from "#core/kernel/errors.ts";
import { newComparisonId } from "#core/kernel/ids.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import { createJobs } from "#core/platform/jobs/index.ts";
import type { Comparison, DifferencesPage, differencesInput, StartComparisonInput } from "./contract.ts";
import { createDifferencesReader } from "./differences-file.ts";
import { type ComparisonJobDeps, createComparisonJob, type LiveComparisonOptions } from "./job.ts";
import { createDifferenceMatcher } from "./matcher.ts";
import { type ComparisonEntry, createComparisonRegister } from "./register.ts";
import { toDifferenceRow } from "./rows.ts";
import { runComparison } from "./run.ts";
import { buildPendingLiveSide, loadSnapshotSide } from "./sides.ts";
import { createValueComparer, type RecordQuery } from "./values.ts";

type ComparisonDeps = ComparisonJobDeps & {
  db: Database;
  audit: AuditService;
  contents: ContentsService;
  clock: Clock;
};
export type ComparisonService = ReturnType<typeof createComparisonService>;

/** Compares snapshots, and keeps the results while they are in use. */
export function createComparisonService(deps: ComparisonDeps) {
  const { snapshots, contents, clusters, log, live, results, db, audit } = deps;
  const jobs = createJobs<ComparisonEntry>({ audit, db, log, noun: "comparison" });
  const register = createComparisonRegister(deps, async ({ id, liveIds }) => {
    await results.remove(id);
    for (const liveId of liveIds) {
      contents.forget(liveId);
      await live.remove(liveId);
    }
  });

  const run = createComparisonJob(deps);
  const values = createValueComparer(contents);
  const stopping = new AbortController();

  function requireReadyEntry(
    id: string,
  ): ComparisonEntry & { archives: readonly [StoredArchive, StoredArchive] } {
    const entry = register.get(id);
    const { archives } = entry;
    if (entry.state === "ready" && archives !== null) return { ...entry, archives };
    const userMessage = entry.failure?.userMessage ?? "The comparison is still running.";
    throw createConflictError(userMessage);
  }

  function get(id: string): Comparison {
    const entry = register.get(id);
    const { state, phase, failure, a, b, summary } = entry;
    return {
      id,
      state,
      phase,
      progress:
        phase === "comparing" && entry.bytesTotal > 0
          ? Math.min(1, entry.bytesDone / entry.bytesTotal)
          : null,
      failureText: failure?.userMessage ?? null,
      a,
      b,
      startedAt: new Date(entry.startedAtMs).toISOString(),
      summary:
        state !== "ready" || summary === null
          ? null
          : {
              identical: summary.identical,
              total: { ...summary.total },
              kinds: summary.kinds.map(({ type: _, ...counts }) => ({ ...counts })),
            },
    };
  }

  /** Like `get`, but first runs a comparison that has waited for a reader of its summary or differences. */
  async function runIfPostponedAndGet(id: string): Promise<Comparison> {
    const entry = register.get(id);
    if (!entry.isPostponed || entry.state === "running" || entry.summary !== null) return get(id);
    const { input } = entry;
    await (jobs.get(id) ?? jobs.start(id, { progress: entry, run: (job) => run(job, { input }, null) })).done;
    return get(id);
  }

  /** Every difference, always in the same order. */
  async function* readLines(id: string, sections: ComparisonEntry["sections"], withChurn = false) {
    const reader = createDifferencesReader(results, id, sections);
    for (const kind of reader.kinds) {
      for await (const { line } of reader.readLines(kind, 0)) if (withChurn || !line.churn) yield line;
    }
  }

  async function* streamLines(id: string, { withChurn = false } = {}) {
    await runIfPostponedAndGet(id);
    yield* readLines(id, requireReadyEntry(id).sections, withChurn);
  }

  return {
    /**
     * Reuses a comparison of the same two snapshots. A live side is always read again.
     * @returns `start` resolves when the comparison has ended.
     */
    async prepare(
      input: StartComparisonInput,
      byName: string,
      options: LiveComparisonOptions = {},
    ): Promise<{ id: string; start: (subject: AuditSubject | null) => Promise<void> }> {
      const isLive = !("snapshotId" in input.a && "snapshotId" in input.b);
      const cachedComparison = isLive ? null : register.find(input);
      if (cachedComparison !== null) {
        const { id } = cachedComparison;
        const end = { outcome: "ok" as const, text: "compared before" };
        const start = async (subject: AuditSubject | null) => {
          if (subject === null) return;
          const onFailure = (error: unknown) =>
            log.error({ err: error, comparisonId: id }, "its look has no outcome");
          await jobs.saveEnd({ subject, ...end }).catch(onFailure);
        };
        return { id, start };
      }
      const loadSide = (side: StartComparisonInput["a"]) =>
        "snapshotId" in side
          ? loadSnapshotSide(snapshots, side.snapshotId)
          : buildPendingLiveSide(clusters, side, byName);
      const a = await loadSide(input.a);
      const b = await loadSide(input.b);
      const entry = register.add({ id: newComparisonId(), input, a, b });
      const start = (subject: AuditSubject | null) =>
        jobs.start(entry.id, {
          progress: entry,
          run: (job) => run(job, { input, ...options }, subject),
        }).done;
      return { id: entry.id, start };
    },

    runIfPostponedAndGet,
    get,
    /** The datacenters of both sides. null: the comparison has expired or isn't ready. */
    findScopes(id: string): Scope[] | null {
      const entry = register.peek(id);
      if (entry?.state !== "ready") return null;
      return [entry.a, entry.b].map(({ clusterId, datacenter }) => ({ clusterId, datacenter }));
    },
    getFailure: (id: string): AppError | null => register.get(id).failure,

    /** Both archives, A first, for as long as the comparison is kept. */
    getArchives: (id: string): readonly [StoredArchive, StoredArchive] => requireReadyEntry(id).archives,

    async readDifferencesPage(input: z.output<typeof differencesInput>): Promise<DifferencesPage> {
      await runIfPostponedAndGet(input.id);
      const entry = requireReadyEntry(input.id);
      const from = Number(input.cursor ?? 0);
      if (!Number.isSafeInteger(from) || from < 0) throw createFieldError("cursor", "Invalid page.");
      const page = await createDifferencesReader(results, entry.id, entry.sections).readPage({
        kind: input.kind,
        matches: createDifferenceMatcher(input),
        limit: input.limit,
        from,
      });
      return {
        rows: page.found.map(({ line }) => toDifferenceRow(line)),
        nextCursor: page.next === null ? null : String(page.next),
        ended: page.ended,
      };
    },

    /** Every difference as a row, or only those of one folder or search, in order, churn left out; for an export. */
    async *streamRows(id: string, folder?: string, isSearched = (_: DifferenceLine) => true) {
      const isExported = ({ kind, id: keyId }: DifferenceLine): boolean =>
        folder === undefined ||
        (kind === "kv" && hasKeyPrefix(Buffer.from(keyId, "base64url"), Buffer.from(folder)));
      for await (const line of streamLines(id))
        if (isExported(line) && isSearched(line)) yield toDifferenceRow(line);
    },
    streamLines,
    /** The same for any two archives, without keeping a comparison. @throws AppError `archive_invalid` */
    async *compareAndStreamLines(sides: readonly [StoredArchive, StoredArchive]) {
      const id = newComparisonId();
      const { sections } = await runComparison({
        id,
        sides,
        primary: null,
        results,
        signal: stopping.signal,
      });
      await using _results = deferAsync(() => results.remove(id));
      yield* readLines(id, sections);
    },

    readValueDifference: async (id: string, keyId: string, disclosure: Disclosure) =>
      values.compareKey(requireReadyEntry(id), keyId, disclosure),
    readRecordDifference: async (id: string, query: RecordQuery) =>
      values.compareRecord(requireReadyEntry(id).archives, query),

    /** Removes the files of an earlier process, whose comparisons ended with it. */
    async deleteAllTemporaryFiles(): Promise<void> {
      for (const store of [live, results]) {
        for (const id of await store.list()) await store.remove(id);
        await store.removePartials();
      }
    },

    start: register.start,
    async stop(): Promise<void> {
      stopping.abort();
      await jobs.stop();
      await register.stop();
    },
  };
}
