import { isDayStart, type TimeRange } from "#app/_ui/text/time-range.ts";
import type { Times } from "#app/_ui/text/times.ts";
import { toUtcDayKey } from "#core/kernel/time-words.ts";

/**
 * The days of the time filter for a report, without those before the installation. A report has UTC days. Whole days of
 * the page's zone keep their dates, so that a quarter stays that quarter.
 */
export function filteredDays(
  filter: TimeRange | null,
  installedAt: string | null,
  times: Times,
): { from?: string; to?: string } {
  if (filter === null) return {};
  const dayOf = (ms: number, backMs: number) =>
    (isDayStart(ms, times) ? times.dayKey : toUtcDayKey)(ms - backMs);
  const installed = toUtcDayKey(installedAt);
  const to = filter.toMs === null ? "" : dayOf(filter.toMs, 1);
  const asked = filter.fromMs === null ? "" : dayOf(filter.fromMs, 0);
  const from = installed > asked && installed <= (to || installed) ? installed : asked;
  return { ...(from === "" ? {} : { from }), ...(to === "" ? {} : { to }) };
}
