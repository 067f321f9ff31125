// The server's sentences also go to the API and to notifications, so their times are UTC. Pages convert them.
import { monthAbbreviations, toUtcDayKey } from "#core/kernel/text/time-text.ts";
import type { Phrase } from "#core/monitoring/datacenters/contract.ts";
import { shortWeekdayNames, type Times } from "./times.ts";

const date = String.raw`(\d\d?) (${monthAbbreviations.join("|")}) (?:(\d{4}) )?`;
const clock = String.raw`(\d\d:\d\d(?::\d\d)?)`;
// Sentences also have the names of keys, such as `freeze/14:00 UTC`. The server's own times follow one of these words or
// a bracket, or have a weekday. Any other time stays as it is written, which is never wrong.
const lead = "(?:(?:^| )(?:since|[Aa]t|[Tt]he|of|from|to|until|before|between|and|expire[sd]|future:) | [(])";
const markedTime = new RegExp(
  String.raw`(?:(?<=${lead})|(?<=^| )(?=${shortWeekdayNames.join("|")}))(?:(\d{4}-\d\d-\d\d) |(?:(${shortWeekdayNames.join("|")}) )?${date})?${clock} UTC(?=[)]?[.,:;]?(?:$| ))`,
  "g",
);
const bareTime = new RegExp(`${lead}(?:${date})?${clock}(?=[.,]?(?:$| (?!UTC)))`, "g");

/** Adds the zone where the server leaves it out. Not for what users wrote, whose zone is unknown. */
export const appendUtcToTimes = (text: string): string => text.replace(bareTime, "$& UTC");

export const appendUtcToPhraseTimes = (phrase: Phrase): Phrase =>
  phrase.map((part) => (part.isName ? part : { ...part, text: appendUtcToTimes(part.text) }));

/**
 * Writes the UTC times of a text in the page's zone.
 * @param writtenAt completes times without a day or year. If it is null, those stay in UTC.
 */
export function localizeUtcTimesInText(text: string, times: Times, writtenAt: number | null): string {
  return text.replace(markedTime, (whole: string, ...parts: (string | undefined)[]) => {
    const [isoDay, weekday, day, month, year, time = ""] = parts;
    const dayKey = isoDay ?? (writtenAt === null ? "" : toDayKey(day, month, year, writtenAt));
    const at = new Date(`${dayKey}T${time}Z`);
    const isOtherYear = weekday !== undefined && weekday !== shortWeekdayNames[at.getUTCDay()];
    if (Number.isNaN(at.getTime()) || isOtherYear) return whole;
    return (time.length > "00:00".length ? times.exact : times.short)(at.getTime());
  });
}

type Part = string | undefined;

function toDayKey(day: Part, month: Part, year: Part, writtenAt: number): string {
  if (month === undefined) return toUtcDayKey(writtenAt);
  const fullYear = Number(year ?? new Date(writtenAt).getUTCFullYear());
  return toUtcDayKey(Date.UTC(fullYear, monthAbbreviations.indexOf(month), Number(day)));
}
