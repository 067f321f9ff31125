import { isDayStart, type TimeRange } from "#app/_ui/text/time-range.ts";
import type { Times } from "#app/_ui/text/times.ts";
import { toUtcDayKey } from "#core/kernel/text/time-text.ts";

/**
 * The days of the time filter for a report, without those before the installation. A report has UTC days. Whole days of
 * the page's zone keep their dates, so that a quarter stays that quarter.
 */
export function toReportDayRange(
  filter: TimeRange | null,
  installedAt: string | null,
  times: Times,
): { from?: string; to?: string } {
  if (filter === null) return {};
  const toDayKey = (ms: number, backMs: number) =>
    (isDayStart(ms, times) ? times.dayKey : toUtcDayKey)(ms - backMs);
  const installed = toUtcDayKey(installedAt);
  const to = filter.toMs === null ? "" : toDayKey(filter.toMs, 1);
  const requestedFrom = filter.fromMs === null ? "" : toDayKey(filter.fromMs, 0);
  const from = installed > requestedFrom && installed <= (to || installed) ? installed : requestedFrom;
  return { ...(from === "" ? {} : { from }), ...(to === "" ? {} : { to }) };
}
