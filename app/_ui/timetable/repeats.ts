/** Common schedules. Each keeps the minute and hour of the previous choice. */
export const repeats = {
  quarter: { label: "Every 15 minutes", fits: /^\*\/15 \* \* \* \*$/, toCron: () => "*/15 * * * *" },
  hourly: { label: "Every hour", fits: /^\d+ \* \* \* \*$/, toCron: ({ minute }) => `${minute} * * * *` },
  sixHours: {
    label: "Every 6 hours",
    fits: /^\d+ \*\/6 \* \* \*$/,
    toCron: ({ minute }) => `${minute} */6 * * *`,
  },
  twelveHours: {
    label: "Every 12 hours",
    fits: /^\d+ \*\/12 \* \* \*$/,
    toCron: ({ minute }) => `${minute} */12 * * *`,
  },
  daily: {
    label: "Daily",
    fits: /^\d+ \d+ \* \* \*$/,
    toCron: ({ minute, hour }) => `${minute} ${hour} * * *`,
  },
  weekly: {
    label: "Weekly",
    fits: /^\d+ \d+ \* \* [0-7]$/,
    toCron: ({ minute, hour, weekday }) => `${minute} ${hour} * * ${weekday}`,
  },
} as const satisfies Record<string, Preset>;

/** `weekday`: 0 is Sunday. */
export type RepeatTime = { minute: number; hour: number; weekday: number };
type Preset = { label: string; fits: RegExp; toCron: (time: RepeatTime) => string };
export type Repeat = keyof typeof repeats;

const splitCronFields = (cron: string): string[] => cron.trim().split(/\s+/);

/** The common schedule that a cron expression matches; null for others. */
export function detectCronRepeat(cron: string): Repeat | null {
  const text = splitCronFields(cron).join(" ");
  const match = Object.entries(repeats).find(([, { fits }]) => fits.test(text));
  return match === undefined ? null : (match[0] as Repeat);
}

/** The time of a cron expression, with usual values where it names no single one. */
export function parseCronTime(cron: string): RepeatTime {
  const [minute, hour, , , weekday] = splitCronFields(cron);
  return {
    minute: parseCronNumber(minute, 59, 0),
    hour: parseCronNumber(hour, 23, 4),
    weekday: parseCronNumber(weekday, 7, 1) % 7,
  };
}

export const rebuildCronForRepeat = (
  cron: string,
  repeat: Repeat,
  change: Partial<RepeatTime> = {},
): string => repeats[repeat].toCron({ ...parseCronTime(cron), ...change });

function parseCronNumber(text: string | undefined, max: number, otherwise: number): number {
  const value = /^\d{1,2}$/.test(text ?? "") ? Number(text) : otherwise;
  return value <= max ? value : otherwise;
}

export const pluralWeekdayNames = [
  "Sundays",
  "Mondays",
  "Tuesdays",
  "Wednesdays",
  "Thursdays",
  "Fridays",
  "Saturdays",
];

/** Describes a common schedule briefly: `Hourly at :32`, `Mondays at 04:00`. @param otherwise the text for others */
export function describeCronRepeat(cron: string, otherwise: string): string {
  const repeat = detectCronRepeat(cron);
  const [minute = "", hour = "", , , weekday = ""] = splitCronFields(cron).map((field) =>
    field.padStart(2, "0"),
  );
  switch (repeat) {
    case null:
    case "sixHours":
    case "twelveHours":
      return describeHourSteps(cron) ?? otherwise;
    case "quarter":
      return "Every 15 minutes";
    case "hourly":
      return `Hourly at :${minute}`;
    case "daily":
      return `Daily at ${hour}:${minute}`;
    case "weekly":
      return `${pluralWeekdayNames[Number(weekday) % 7]} at ${hour}:${minute}`;
    default:
      return repeat satisfies never;
  }
}

/** `Every 6 hours at :32`. A step that doesn't divide the day leaves a shorter gap at midnight, so it has no such text. */
function describeHourSteps(cron: string): string | null {
  const [, minute, hours] = /^(\d+) \*\/(2|3|4|6|8|12) \* \* \*$/.exec(splitCronFields(cron).join(" ")) ?? [];
  if (minute === undefined) return null;
  return `Every ${hours} hours${Number(minute) === 0 ? "" : ` at :${minute.padStart(2, "0")}`}`;
}

/** The same for a saved schedule. A time of day has the schedule's zone, which can differ from the page's. */
export function describeScheduleWithZone(schedule: {
  cron: string;
  words: string;
  timeZone: string;
}): string {
  const words = describeCronRepeat(schedule.cron, schedule.words);
  return /:\d/.test(words) ? `${words} ${schedule.timeZone}` : words;
}

/** Only the days of a schedule: `Daily`, `Mondays`. */
export function describeCronDays(cron: string): string {
  const repeat = detectCronRepeat(cron);
  if (repeat === "weekly") return pluralWeekdayNames[parseCronTime(cron).weekday] ?? repeats.weekly.label;
  return repeat === "daily" ? repeats.daily.label : "Custom";
}
