import { sumBy } from "#core/kernel/collections/sum.ts";
import { isAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { createJobQueue } from "#core/platform/jobs/index.ts";
import type { StoredDeletionCheck } from "../losses/store.ts";
import {
  type CheckedDatacenter,
  createCheckMemory,
  createDeletionCheckRunner,
  type DeletionCheckDeps,
  type DeletionCheckMemory,
  type DeletionCheckOccasion,
  type DeletionCheckResult,
} from "./check.ts";
import { listedKinds } from "./lists.ts";
import {
  calculateNextCheckMs,
  type DeletionCheckPace,
  initialCheckPace,
  isDeletionCheckDue,
  updatePaceAfterCheck,
  watchedForMs,
} from "./pace.ts";

export type DeletionChecksDeps = DeletionCheckDeps & {
  /** All known datacenters with their health, without asking Consul. */
  datacenters: () => readonly CheckedDatacenter[];
  /** Datacenters that Snapkeep is writing to, by `toScopeKey`. */
  restoringDatacenters: () => Promise<ReadonlySet<string>>;
  /** The state of a check has changed. */
  onNews: () => void;
  /** How often to look for checks that are due. */
  everyMs?: number;
  log: Logger;
};

type CheckState = {
  memory: DeletionCheckMemory;
  pace: DeletionCheckPace;
  /** Why the next check shouldn't wait for its time. */
  news: "snapshots" | "restored" | null;
  running: Promise<void> | null;
};

const parallelChecksMax = 4;
/** For the names of all datacenters: four with a million keys each, or 500 with 10,000. */
const namesBytesMax = 68 * 1024 * 1024;
/** A result counts for this long after the next check was due. */
const graceMs = 5 * minuteMs;

/** Runs the deletion checks in the background, and stores what they find. All viewers share the results. */
export function createDeletionChecks(deps: DeletionChecksDeps) {
  const { store, clock, log } = deps;
  const stopping = new AbortController();
  const check = createDeletionCheckRunner(deps, stopping.signal);
  const turns = createJobQueue(parallelChecksMax);
  const states = new Map<string, CheckState>();
  let restoring: ReadonlySet<string> = new Set();

  function getOrCreateState(key: string): CheckState {
    return states.getOrInsertComputed(key, () => ({
      memory: createCheckMemory(),
      pace: initialCheckPace,
      news: null,
      running: null,
    }));
  }

  async function checkOrReturnFailure(
    dc: CheckedDatacenter,
    checkState: CheckState,
    occasion: DeletionCheckOccasion,
  ): Promise<DeletionCheckResult> {
    const { memory } = checkState;
    const isRestored = () => restoring.has(toScopeKey(dc)) || checkState.news === "restored";
    const job = { system: toScopeKey(dc), signal: stopping.signal };
    try {
      return await turns.run(job, (turn) => check(dc, memory, occasion, isRestored, turn));
    } catch (error) {
      if (!isAppError(error) && !stopping.signal.aborted)
        log.warn({ err: error, ...dc }, "live check failed");
      memory.listedAfter = null;
      const problem = isAppError(error)
        ? ensureFullStop(error.userMessage)
        : "See Snapkeep's log for the cause.";
      const notChecked = [...(memory.basis?.wanted.keys() ?? listedKinds)];
      return { state: "failed", keys: null, problem, notChecked };
    }
  }

  async function runCheckAndSaveResult(
    dc: CheckedDatacenter,
    checkState: CheckState,
    occasion: DeletionCheckOccasion,
  ): Promise<void> {
    const startedMs = clock.monotonicMs();
    const startedAtMs = clock.nowMs();
    const outcome = await checkOrReturnFailure(dc, checkState, occasion);
    const nowMs = clock.monotonicMs();
    checkState.pace = updatePaceAfterCheck(checkState.pace, nowMs, {
      tookMs: nowMs - startedMs,
      records: Math.max(checkState.memory.basis?.records ?? 0, outcome.keys ?? 0),
      outcome: outcome.state === "failed" ? "failed" : "done",
    });
    if (!stopping.signal.aborted)
      await saveCheckResult(
        dc,
        { ...outcome, startedAtMs },
        Math.max(0, calculateNextCheckMs(checkState.pace) - clock.monotonicMs()),
      );
  }

  async function saveCheckResult(
    dc: Datacenter,
    { startedAtMs, ...result }: DeletionCheckResult & { startedAtMs: number },
    nextInMs: number,
  ): Promise<void> {
    const nowMs = clock.nowMs();
    const isNews = await store.transaction(async (tx) => {
      const before = await store.findDeletionCheck(dc, tx);
      const isRead = result.state === "checked" || result.state === "partial";
      // What was written during the check may be missing from its lists.
      const checkedAt = isRead ? new Date(startedAtMs).toISOString() : (before?.checkedAt ?? null);
      const validUntil = new Date(nowMs + nextInMs + graceMs).toISOString();
      const stored = { ...result, checkedAt, validUntil };
      const hasChanged =
        JSON.stringify(pickShownFields(before, nowMs)) !== JSON.stringify(pickShownFields(stored, nowMs));
      if (hasChanged) await store.saveDeletionCheck(dc, stored, tx);
      else if (isRead) await store.renewDeletionCheck(dc, stored, tx);
      return hasChanged;
    });
    if (isNews) deps.onNews();
  }

  /** Keeps the names of open pages longest, and drops the largest sets first. An unchanged index still avoids listing them again. */
  function evictNamesOverMemoryLimit(): void {
    const sumNameBytes = ({ memory }: CheckState) =>
      memory.listings.values().reduce((sum, { names }) => sum + (names?.bytes() ?? 0), 0);
    const nowMs = clock.monotonicMs();
    const rankByWatched = ({ pace }: CheckState) => Number(pace.watchedUntilMs > nowMs);
    const idleStates = [...states.values()].filter(({ running }) => running === null);
    let bytes = sumBy(idleStates, (checkState) => sumNameBytes(checkState));
    if (bytes <= namesBytesMax) return;
    for (const checkState of idleStates.sort(
      (a, b) => rankByWatched(a) - rankByWatched(b) || sumNameBytes(b) - sumNameBytes(a),
    )) {
      if (bytes <= namesBytesMax) return;
      bytes -= sumNameBytes(checkState);
      checkState.memory.listings = new Map(
        [...checkState.memory.listings].map(([kind, list]) => [kind, { ...list, names: null }]),
      );
    }
  }

  function beginCheck(
    dc: CheckedDatacenter,
    checkState: CheckState,
    occasion: DeletionCheckOccasion,
  ): Promise<void> {
    if (checkState.news !== null) checkState.memory.basis = null;
    checkState.news = null;
    checkState.running = runCheckAndSaveResult(dc, checkState, occasion)
      .catch((error: unknown) => {
        checkState.memory.judged = null;
        log.warn({ err: error, ...dc }, "result of the live check could not be saved");
      })
      .finally(() => {
        checkState.running = null;
        evictNamesOverMemoryLimit();
      });
    return checkState.running;
  }

  function findReasonToCheckNow({ pace, news }: CheckState, nowMs: number): DeletionCheckOccasion | null {
    if (news === "restored") return news;
    const isRested = news === "snapshots" && nowMs >= pace.pausedUntilMs;
    if (isRested || isDeletionCheckDue(pace, nowMs)) return nowMs < pace.watchedUntilMs ? "watched" : "due";
    return null;
  }

  /** Open pages and restores come first, then the datacenters that have waited longest. */
  function beginDueChecks(): void {
    if (stopping.signal.aborted) return;
    if (restoring.size > 0) refreshRestoringInBackground();
    const nowMs = clock.monotonicMs();
    const datacenters = new Map(deps.datacenters().map((dc) => [toScopeKey(dc), dc]));
    for (const [key, { running }] of states)
      if (running === null && !datacenters.has(key)) states.delete(key);
    const due = [...datacenters]
      .map(([key, dc]) => {
        const checkState = getOrCreateState(key);
        const occasion =
          checkState.running !== null || restoring.has(key) ? null : findReasonToCheckNow(checkState, nowMs);
        return occasion === null ? null : { dc, checkState, occasion, rank: occasion === "due" ? 1 : 0 };
      })
      .filter((candidate) => candidate !== null);
    due.sort(
      (a, b) => a.rank - b.rank || Math.sign(a.checkState.pace.checkedMs - b.checkState.pace.checkedMs) || 0,
    );
    let unstartedCount = due.length;
    for (const { dc, checkState, occasion } of due) {
      if (!turns.isFree(toScopeKey(dc))) return;
      unstartedCount -= 1;
      void beginCheck(dc, checkState, occasion).then(() => unstartedCount > 0 && beginDueChecks());
    }
  }

  /** A datacenter isn't checked while Snapkeep writes to it, but is checked right afterwards. */
  async function refreshRestoringDatacenters(): Promise<void> {
    restoring = await deps.restoringDatacenters();
    for (const key of restoring) getOrCreateState(key).news = "restored";
  }
  const refreshRestoringInBackground = (): void =>
    void refreshRestoringDatacenters().catch((error: unknown) =>
      log.warn({ err: error }, "restores could not be read"),
    );

  async function checkInTurn(dc: CheckedDatacenter): Promise<void> {
    const checkState = getOrCreateState(toScopeKey(dc));
    while (checkState.running !== null) await checkState.running;
    if (!restoring.has(toScopeKey(dc)))
      await beginCheck(dc, checkState, checkState.news === "restored" ? checkState.news : "due");
  }

  const rounds = createRounds(beginDueChecks, {
    name: "live checks",
    everyMs: deps.everyMs ?? 1_000,
    log,
    failure: "live checks could not be started",
  });

  return {
    getMemory: (dc: Datacenter): DeletionCheckMemory =>
      states.get(toScopeKey(dc))?.memory ?? createCheckMemory(),
    /** The datacenter's page is open. */
    speedUpChecks(dc: Datacenter): void {
      const checkState = getOrCreateState(toScopeKey(dc));
      checkState.pace = { ...checkState.pace, watchedUntilMs: clock.monotonicMs() + watchedForMs };
    },
    /** A snapshot was compared with the one before it. */
    onSnapshot(dc: Datacenter): void {
      getOrCreateState(toScopeKey(dc)).news ??= "snapshots";
    },
    /** A restore or partial restore has changed its state. */
    refreshRestoringInBackground,
    /** Checks every datacenter now, whatever its pause. */
    async checkAll(): Promise<void> {
      await refreshRestoringDatacenters();
      for (const dc of deps.datacenters()) await checkInTurn(dc);
    },
    /** Checks a datacenter that Snapkeep has written to since its last check. */
    async checkAfterWrite(scope: Datacenter): Promise<void> {
      await refreshRestoringDatacenters();
      getOrCreateState(toScopeKey(scope)).news = "restored";
      const dc = deps.datacenters().find((candidate) => toScopeKey(candidate) === toScopeKey(scope));
      if (dc !== undefined && !stopping.signal.aborted) await checkInTurn(dc);
    },
    start(): void {
      refreshRestoringInBackground();
      rounds.start();
    },
    async stop(): Promise<void> {
      stopping.abort();
      await rounds.stop();
      await Promise.all([...states.values()].map(({ running }) => running));
    },
  };
}

/** What a page shows of a check, besides its time. */
const pickShownFields = (check: StoredDeletionCheck | null, nowMs: number) =>
  check && [
    check.state,
    check.problem,
    check.notChecked,
    Date.parse(check.validUntil) < nowMs && check.state === "checked",
  ];
