// Lists and rules, without zod: the browser imports these.

/** The most severe first. Programs read these names. */
export const exceptionKinds = [
  "chain",
  "no-snapshot",
  "objective",
  "losses",
  "damaged",
  "restores",
  "rollbacks",
  "drills",
  "unproven",
  "alerts",
  "runs",
] as const;
export type ExceptionKind = (typeof exceptionKinds)[number];

type Period = { from: string; to: string };
const formatDay = (ms: number): string => new Date(ms).toISOString().slice(0, 10);
const pickLaterDay = (day: string, other: string): string => (day > other ? day : other);

/**
 * Completes the days of a report. Without any, it is the previous quarter, which auditors usually need. It begins no
 * earlier than the installation, and lasts until today if Snapkeep was installed after that quarter.
 */
export function resolveReportPeriod(
  { from, to }: { from?: string | undefined; to?: string | undefined },
  installedAt: string | null,
  nowMs: number,
): Period {
  const now = new Date(nowMs);
  const today = formatDay(nowMs);
  if (from !== undefined) return { from, to: to ?? pickLaterDay(from, today) };
  const installed =
    installedAt === null || installedAt > now.toISOString() ? today : installedAt.slice(0, 10);
  const lastOfQuarter = formatDay(
    Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - (now.getUTCMonth() % 3), 0),
  );
  const last = to ?? (installed > lastOfQuarter ? today : lastOfQuarter);
  const month = Number(last.slice(5, 7));
  const firstOfQuarter = `${last.slice(0, 5)}${String(month - ((month - 1) % 3)).padStart(2, "0")}-01`;
  const first = pickLaterDay(installed, firstOfQuarter);
  return { from: pickLaterDay(first, last) === last ? first : last, to: last };
}
