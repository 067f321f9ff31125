import { lastDayMs, type TimeRange } from "#app/_ui/text/time-range.ts";

const dayOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

/** The days of the time filter for a report, without those before the installation. */
export function filteredDays(
  filter: TimeRange | null,
  installedAt: string | null,
): { from?: string; to?: string } {
  if (filter === null) return {};
  const lastMs = lastDayMs(filter) ?? null;
  const installed = installedAt?.slice(0, 10) ?? "";
  const to = lastMs === null ? null : dayOf(lastMs);
  const isEarly = installed > dayOf(filter.fromMs) && installed <= (to ?? installed);
  return { from: isEarly ? installed : dayOf(filter.fromMs), ...(to === null ? {} : { to }) };
}
