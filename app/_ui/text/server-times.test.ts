import { expect, it } from "vitest";
import { appendUtcToTimes, localizeUtcTimesInText } from "./server-times.ts";
import { createTimeFormatters } from "./times.ts";

const writtenAt = Date.parse("2026-10-27T23:59:00Z");
// It is after midnight in UTC.
const newYork = createTimeFormatters("America/New_York", writtenAt + 120_000);

it.each([
  ["dc1 can be restored to 23:07 UTC", "dc1 can be restored to 19:07 EDT"],
  ["in the 13:07 UTC snapshot (13:08 UTC).", "in the 09:07 EDT snapshot (09:08 EDT)."],
  ["since 2026-01-05 02:00 UTC.", "since 4 Jan 21:00 EST."],
  ["of 31 Dec 2025 12:00 UTC has", "of 31 Dec 2025 07:00 EST has"],
  ["of Thu 23 Jul 12:32 UTC.", "of 23 Jul 08:32 EDT."],
  ["Restored successfully Thu 23 Jul 12:32 UTC", "Restored successfully 23 Jul 08:32 EDT"],
  ["Removed between 26 Oct 14:02:01 and 14:02:09", "Removed between 26 Oct 10:02:01 EDT and 10:02:09 EDT"],
  ["Next: dc1 at 28 Oct 00:07, dc2 at 23:59.", "Next: dc1 at 20:07 EDT, dc2 at 19:59 EDT."],
])("%j becomes %j", (text, shown) => {
  expect(localizeUtcTimesInText(appendUtcToTimes(text), newYork, writtenAt)).toBe(shown);
});

it.each(["at 10.0.3.11:8300", "at 20:01::1", "of Wed 23 Jul 12:32 UTC", "at 99:99 UTC", "at 14:00 UTC+2"])(
  "%j stays as it is",
  (text) => expect(localizeUtcTimesInText(appendUtcToTimes(text), newYork, writtenAt)).toBe(text),
);

it.each(["freeze/14:00 UTC", "14:00 UTC/", "runs/2026-10-27 14:00 UTC", "jobs/at 14:00", "daily 14:00 UTC"])(
  "the name %j stays as it is",
  (name) => {
    const text = appendUtcToTimes(`At 23:07 UTC, Snapkeep noticed the removal of ${name}.`);
    expect(localizeUtcTimesInText(text, newYork, writtenAt)).toBe(
      `At 19:07 EDT, Snapkeep noticed the removal of ${name}.`,
    );
  },
);

it("a stored time without its day stays in UTC", () => {
  expect(localizeUtcTimesInText("since 13:07 UTC", newYork, null)).toBe("since 13:07 UTC");
});
