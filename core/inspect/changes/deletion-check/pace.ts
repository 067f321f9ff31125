import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";

/** When a datacenter is checked, in monotonic time. */
export type DeletionCheckPace = {
  /** When the last check ended, and when the pause after it ends. */
  checkedMs: number;
  pausedUntilMs: number;
  /** When the pauses of all checks so far would end if none had been skipped. */
  owedUntilMs: number;
  watchedUntilMs: number;
};

const everyMs = minuteMs;
const watchedEveryMs = 15_000;
/** An open page asks every 15 seconds. */
export const watchedForMs = 45_000;
/** Keeps a check below 0.5% of a core, for Consul and for Snapkeep. */
const pausesPerCheck = 200;
/** The most time that a check spends computing. The rest of its time is spent waiting for a busy host or network. */
const calculateMaxWorkMs = (records: number): number => 250 + records / 100;
const pauseMsMax = { done: 30 * minuteMs, failed: 5 * minuteMs };
/** An open page can skip this much of the pauses, which is 18 seconds of work. Then it has to wait, too. */
const creditMs = hourMs;

const never = Number.NEGATIVE_INFINITY;
export const initialCheckPace: DeletionCheckPace = {
  checkedMs: never,
  pausedUntilMs: never,
  owedUntilMs: never,
  watchedUntilMs: never,
};

/** `records`: how many the datacenter or its snapshots have. */
type FinishedCheck = { tookMs: number; records: number; outcome: "done" | "failed" };

export function updatePaceAfterCheck(
  pace: DeletionCheckPace,
  nowMs: number,
  { tookMs, records, outcome }: FinishedCheck,
): DeletionCheckPace {
  const pauseMs = Math.min(
    pausesPerCheck * Math.min(tookMs, calculateMaxWorkMs(records)),
    pauseMsMax[outcome],
  );
  const owedUntilMs = Math.max(pace.owedUntilMs, nowMs) + pauseMs;
  return { ...pace, checkedMs: nowMs, pausedUntilMs: nowMs + pauseMs, owedUntilMs };
}

/** When the next check is due without an open page. */
export const calculateNextCheckMs = ({ checkedMs, pausedUntilMs }: DeletionCheckPace): number =>
  Math.max(checkedMs + everyMs, pausedUntilMs);

export function isDeletionCheckDue(pace: DeletionCheckPace, nowMs: number): boolean {
  if (nowMs >= pace.watchedUntilMs) return nowMs >= calculateNextCheckMs(pace);
  const isRested = nowMs >= pace.pausedUntilMs || pace.owedUntilMs - nowMs <= creditMs;
  return isRested && nowMs >= pace.checkedMs + watchedEveryMs;
}
