import type { Logger } from "#core/kernel/logger.ts";
import { type AuditedAction, requireTicketOwnerId } from "#core/kernel/operations/operation.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { AuditService } from "#core/platform/audit/index.ts";

const singleEntriesMax = 50;
const summaryEveryMs = 10 * minuteMs;
/** After a pause of this length, each refusal has its own entry again. */
const pauseMs = hourMs;

export type RefusedRequest = { subject: AuditedAction; outcome: "denied" | "failed"; detail: string };
export type RefusalSummarizer = ReturnType<typeof createRefusalSummarizer>;

/** The refusals that wait for the next summary. */
type PendingSummary = { count: number; fromMs: number; toMs: number; last: RefusedRequest };
type Series = { count: number; lastMs: number; pending: PendingSummary | null };

const formatIsoSeconds = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+Z$/, "Z");

/**
 * Summarizes the refusals of a user or token that repeats an action, because a script in a loop would fill the audit
 * log, which can't be cleaned. A crash loses the count since the last summary.
 */
export function createRefusalSummarizer(deps: {
  audit: Pick<AuditService, "write">;
  clock: Clock;
  log: Logger;
}) {
  const { audit, clock, log } = deps;
  /** By caller, action and outcome. Targets and texts aren't part of the key, because callers choose them. */
  const seriesByKey = new Map<string, Series>();

  async function writePendingSummaries(): Promise<void> {
    for (const [key, series] of seriesByKey) {
      const { pending } = series;
      if (pending === null) {
        if (clock.monotonicMs() - series.lastMs >= pauseMs) seriesByKey.delete(key);
        continue;
      }
      const { count, fromMs, toMs, last } = pending;
      const more = `${formatCountWithNoun(count, "more request")} from ${formatIsoSeconds(fromMs)} to ${formatIsoSeconds(toMs)}`;
      await audit.write(last.subject, last.outcome, `Summary of ${more}. The last one: ${last.detail}`);
      // Only after the write, so that a failed one loses nothing. More can have come in the meantime.
      const now = series.pending ?? pending;
      series.pending = now.count === count ? null : { ...now, count: now.count - count, fromMs: toMs };
    }
  }

  const failure = "repeated refusals could not be summarized";
  const rounds = createRounds(writePendingSummaries, {
    name: "refusal summaries",
    everyMs: summaryEveryMs,
    log,
    failure,
  });
  return {
    /** Counts a refusal. @returns the text for its own entry, or null if it goes into the next summary */
    count(refusal: RefusedRequest): string | null {
      const { caller, action } = refusal.subject;
      if (caller === null || caller.kind === "system") return refusal.detail;
      const key = `${requireTicketOwnerId(caller)} ${action} ${refusal.outcome}`;
      const series = seriesByKey.getOrInsertComputed(key, () => ({ count: 0, lastMs: 0, pending: null }));
      series.count += 1;
      series.lastMs = clock.monotonicMs();
      if (series.count < singleEntriesMax) return refusal.detail;
      if (series.count === singleEntriesMax)
        return `${refusal.detail} Further repeats are summarized every 10 minutes.`;
      const toMs = clock.nowMs();
      series.pending = {
        count: (series.pending?.count ?? 0) + 1,
        fromMs: series.pending?.fromMs ?? toMs,
        toMs,
        last: refusal,
      };
      return null;
    },
    start: rounds.start,
    async stop(): Promise<void> {
      await rounds.stop();
      await writePendingSummaries().catch((error: unknown) => log.warn({ err: error }, failure));
    },
  };
}
