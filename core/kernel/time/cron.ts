import { Cron } from "croner";
import cronstrue from "cronstrue";
import { createFieldError } from "../errors.ts";
import { dayMs } from "./durations.ts";

/** A schedule: five cron fields, read in a time zone. */
export type CronSchedule = { cron: string; timeZone: string };

const help =
  "Use five fields: minute, hour, day of month, month, day of week, e.g. 0 4 * * 1, or @hourly or @daily.";

const shortForms: Record<string, string> = {
  "@hourly": "0 * * * *",
  "@daily": "0 0 * * *",
  "@midnight": "0 0 * * *",
  "@weekly": "0 0 * * 0",
  "@monthly": "0 0 1 * *",
  "@yearly": "0 0 1 1 *",
  "@annually": "0 0 1 1 *",
};
const lastValues = [59, 23, 31, 12, 6];

/** The fields in the one form that Croner and the functions here read. `5/15` means from 5 on, in steps of 15. */
function splitCronFields(cron: string): string[] {
  const text = cron.trim();
  const fields = (text.startsWith("@") ? (shortForms[text.toLowerCase()] ?? text) : text).split(/\s+/);
  return fields.map((field, at) =>
    field.replace(/(?<=^|,)(\d+)(?=\/)/g, (first) =>
      at < 2 && field.startsWith("0/") && !field.includes(",") ? "*" : `${first}-${lastValues[at]}`,
    ),
  );
}

/** @throws AppError `invalid_input` with the reason. */
function parseCron({ cron, timeZone }: CronSchedule): Cron {
  const createInvalidCronError = (text: string) => createFieldError("cron", `${text} ${help}`);
  assertTimeZone(timeZone);
  if (splitCronFields(cron).length !== 5) throw createInvalidCronError(`${cron} doesn't have five fields.`);
  try {
    return new Cron(expandSteps(cron), {
      // Croner is three times as fast with an offset as with a time zone.
      ...(timeZone === "UTC" ? { utcOffset: 0 } : { timezone: timeZone }),
      mode: "5-part",
      paused: true,
      fixedTimeRule: "no-wildcard",
    });
  } catch (error) {
    const cronerMessage =
      error instanceof Error ? error.message.replace(/^CronPattern: /, "") : String(error);
    throw createInvalidCronError(
      `${cron} isn't a valid cron expression: ${cronerMessage.replace(/\.$/, "")}.`,
    );
  }
}

const everyHour = /^(?:\*|0-23)(?:\/1)?$/;

/**
 * With a star or a step in minutes or hours, Croner skips times that daylight saving time leaves out, and
 * runs repeated times twice. That is only right if every hour is selected. All other schedules are written
 * out as lists.
 */
function expandSteps(cron: string): string {
  const [minutes = "", hours = "", ...days] = splitCronFields(cron);
  if (everyHour.test(hours)) return [minutes, "*", ...days].join(" ");
  return [expandField(minutes, 59), expandField(hours, 23), ...days].join(" ");
}

function expandField(field: string, last: number): string {
  return field.replace(/(?:\*|(\d+)-(\d+))\/(\d+)|\*/g, (whole, from = 0, to = last, step = 1) => {
    const first = Number(from);
    const stride = Number(step);
    const count = Math.floor((Number(to) - first) / stride) + 1;
    // Croner rejects invalid fields.
    if (Number(to) > last || stride < 1 || stride > last || count < 1) return whole;
    return Array.from({ length: count }, (_, index) => first + index * stride).join(",");
  });
}

export function isTimeZone(name: string): boolean {
  // Each formatter takes a tenth of a millisecond, and memory that is only given back much later.
  if (name === "UTC") return true;
  try {
    new Intl.DateTimeFormat("en", { timeZone: name });
    return true;
  } catch {
    return false;
  }
}

/** @throws AppError `invalid_input` */
export function assertTimeZone(name: string): void {
  if (isTimeZone(name)) return;
  const userMessage = `${name} isn't a valid time zone. Use a name like UTC or Europe/Berlin.`;
  throw createFieldError("timeZone", userMessage);
}

/** Each stands for several zones: Intl reads BST as Dhaka. EST and MST are names of the time zone database. */
const ambiguousZones = /^(?:ACT|ART|AST|BST|CST|ECT|IST|NST|PST|SST)$/i;

/**
 * @param stored the zone before the change, which stays valid.
 * @throws AppError `invalid_input`
 */
export function assertUnambiguousZone(name: string, stored: string | undefined): void {
  if (name === stored || !ambiguousZones.test(name)) return;
  const userMessage = `${name} can mean several time zones. Use a name like Europe/London or America/New_York.`;
  throw createFieldError("timeZone", userMessage);
}

/** @throws AppError `invalid_input` if the schedule is invalid or never runs (31 February). */
export function assertCronSchedule(schedule: CronSchedule, now: Date): void {
  if (parseCron(schedule).nextRun(now) !== null) return;
  throw createFieldError("cron", `${schedule.cron} never runs.`);
}

/** The next times in ascending order. */
export const listNextRunTimes = (schedule: CronSchedule, after: Date, count: number): Date[] =>
  parseCron(schedule).nextRuns(count, after);

export const findNextRunTime = (schedule: CronSchedule, now: Date): Date | null =>
  parseCron(schedule).nextRun(now);

/** The minutes of the day at which a schedule runs. */
function listRunMinutes(schedule: CronSchedule): number[] {
  const [minutes = "", hours = ""] = splitCronFields(schedule.cron);
  const listFieldValues = (field: string, last: number): number[] =>
    [...new Set(expandField(field, last).split(",").flatMap(expandRange))].sort((a, b) => a - b);
  const inHour = listFieldValues(minutes, 59);
  return listFieldValues(hours, 23).flatMap((hour) => inHour.map((minute) => hour * 60 + minute));
}

function expandRange(part: string): number[] {
  const [from = 0, to = from] = part.split("-").map(Number);
  return Array.from({ length: to - from + 1 }, (_, index) => from + index);
}

/**
 * The runs in the year before `date` (midnight UTC): their dates, and the minutes of each day in the
 * schedule's time zone. Matching each date takes croner a tenth of the time of finding the next run.
 */
export function listRunsOfPastYear(
  schedule: CronSchedule,
  date: number,
): { dates: number[]; minutes: number[] } {
  parseCron(schedule);
  const [, , ...fields] = splitCronFields(schedule.cron);
  const days = parseCron({ cron: `0 0 ${fields.join(" ")}`, timeZone: "UTC" });
  const dates = Array.from({ length: 366 }, (_, index) => date - (365 - index) * dayMs);
  return { dates: dates.filter((day) => days.match(new Date(day))), minutes: listRunMinutes(schedule) };
}

/**
 * The longest time between two runs, and the number of runs, in the year from now. Each day is checked,
 * because a schedule can pause for months. The times within a day come from the fields, because Croner is
 * slow.
 */
export function measureYearlyRuns(schedule: CronSchedule, now: Date): { longestGapMs: number; runs: number } {
  parseCron(schedule);
  const minutes = listRunMinutes(schedule);
  const [, , ...fields] = splitCronFields(schedule.cron);
  const start = Math.floor(now.getTime() / dayMs) * dayMs;
  const isDaily = fields.every((field) => field === "*");
  const days = isDaily
    ? [start, start + dayMs]
    : listNextRunTimes({ cron: `0 0 ${fields.join(" ")}`, timeZone: "UTC" }, new Date(start - 1), 368)
        .map((day) => day.getTime())
        // One day more than a year, so that a yearly schedule has a gap.
        .filter((day, index, runDays) => index < 2 || (runDays[index - 1] ?? day) < start + 366 * dayMs);
  const findLongestGap = (times: readonly number[]) =>
    times.slice(1).reduce((most, time, index) => Math.max(most, time - (times[index] ?? time)), 0);
  const overNight = ((minutes[0] ?? 0) - (minutes.at(-1) ?? 0)) * 60_000;
  return {
    longestGapMs: Math.max(findLongestGap(minutes) * 60_000, findLongestGap(days) + overNight),
    runs: minutes.length * (isDaily ? 365 : days.filter((day) => day < start + 365 * dayMs).length),
  };
}

/** The times after `after`, up to `until`. */
export function listRunTimesUntil(schedule: CronSchedule, after: Date, until: Date): Date[] {
  const cron = parseCron(schedule);
  const times: Date[] = [];
  for (let next = cron.nextRun(after); next !== null && next <= until; next = cron.nextRun(next))
    times.push(next);
  return times;
}

/** The latest time that is due: at or before now. */
export function findLatestDueTime(schedule: CronSchedule, now: Date): Date | null {
  // Croner returns times before its reference, which it rounds down to whole seconds.
  const reference = new Date(Math.floor(now.getTime() / 1_000) * 1_000 + 1_000);
  return parseCron(schedule).previousRuns(1, reference)[0] ?? null;
}

/**
 * The times strictly between `after` and `before`: the latest one, and their number, counted up to `most`.
 */
export function countRunsBetween(schedule: CronSchedule, after: Date, before: Date, most: number) {
  const cron = parseCron(schedule);
  const [newest = null] = cron.previousRuns(1, before);
  if (newest === null || newest <= after) return { count: 0, newest: null };
  let count = 0;
  let next = cron.nextRun(after);
  for (; next !== null && next < before && count < most; next = cron.nextRun(next)) count += 1;
  return { count, newest };
}

/** The schedule in words: `At 04:00, only on Monday`. */
export function describeCron(cron: string): string {
  const plain = splitCronFields(cron).join(" ");
  const text = cronstrue.toString(plain, { use24HourTimeFormat: true, throwExceptionOnParseError: false });
  const isDaily = /^\S+\s+[\d,]+\s+\*\s+\*\s+\*$/.test(plain);
  return isDaily ? `${text}, every day` : text;
}

/** If the clock is set back by less, no run is repeated. After a larger change, the same times count as new ones. */
export const sameRunWindowMs = 600_000;

/**
 * Only times after this one are due: a schedule starts with the next time after it was saved. If it was saved while the
 * clock was ahead, it starts at once.
 */
export const findDueAfterMs = (
  { updatedAt }: { updatedAt: Date },
  lastDueAt: Date | null,
  now: Date,
): number => Math.max(updatedAt > now ? 0 : updatedAt.getTime(), lastDueAt?.getTime() ?? 0);
