// Lists and rules, without zod: the browser imports these.

/** How long Snapkeep keeps what only reports need: a year's report, and a month to create it. */
export const evidenceKeptDays = 400;
/** The time that a new datacenter has to get its first off-host copy. */
export const firstCopyDays = 7;

/** Programs read these names and their order, so new ones go to the end. */
export const exceptionKinds = [
  "chain",
  "no-snapshot",
  "objective",
  "losses",
  "damaged",
  "was-damaged",
  "restores",
  "rollbacks",
  "drills",
  "alerts",
  "runs",
  "off-host",
  "proof-gap",
] as const;
export type ExceptionKind = (typeof exceptionKinds)[number];

/** The questions of the first page, in its order. */
export const questionNames = [
  "snapshots",
  "off-host",
  "proofs",
  "incidents",
  "deletions",
  "audit-log",
] as const;
export type QuestionName = (typeof questionNames)[number];

/** `review`: a user did something that an auditor should know, and that may have been right. */
export const answerResults = ["exception", "review", "unknown", "not-needed", "met"] as const;
export type AnswerResult = (typeof answerResults)[number];

type Period = { from: string; to: string };
const formatDay = (ms: number): string => new Date(ms).toISOString().slice(0, 10);
const pickLaterDay = (day: string, other: string): string => (day > other ? day : other);

/**
 * Completes the days of a report. Without any, it is the previous quarter, which auditors usually need. It begins no
 * earlier than the installation, and lasts until today if Snapkeep was installed after that quarter.
 */
export function resolveReportPeriod(
  { from, to }: { from?: string; to?: string },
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
