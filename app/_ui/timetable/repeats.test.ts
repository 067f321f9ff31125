import { expect, it } from "vitest";
import {
  describeCronDays,
  describeCronRepeat,
  detectCronRepeat,
  type Repeat,
  rebuildCronForRepeat,
  repeats,
} from "./repeats.ts";

it.each([
  ["*/15 * * * *", "quarter"],
  [" 32  * * * * ", "hourly"],
  ["32 */6 * * *", "sixHours"],
  ["0 */12 * * *", "twelveHours"],
  ["0 */4 * * *", null],
  ["32 4 * * *", "daily"],
  ["32 4 * * 0", "weekly"],
  ["32 4,16 * * *", null],
  ["32 4 1 * *", null],
  ["", null],
])("%j is %s", (cron, repeat) => {
  expect(detectCronRepeat(cron)).toBe(repeat);
});

it("each preset is recognized from its cron expression, and choosing it keeps the time where it can", () => {
  for (const repeat of Object.keys(repeats) as Repeat[]) {
    expect(detectCronRepeat(rebuildCronForRepeat("32 5 * * 1", repeat))).toBe(repeat);
    expect(detectCronRepeat(rebuildCronForRepeat("no cron", repeat))).toBe(repeat);
  }
  expect(rebuildCronForRepeat(rebuildCronForRepeat("32 5 * * 1", "hourly"), "daily")).toBe("32 4 * * *");
  expect(rebuildCronForRepeat("32 5 * * 1", "daily")).toBe("32 5 * * *");
});

it("presets have their own description, and other cron expressions use the server's", () => {
  const words = ["*/15 * * * *", "5 * * * *", "32 4 * * *", "0 16 * * 0", "0 4 1 * *"].map((cron) =>
    describeCronRepeat(cron, "On day 1"),
  );
  expect(words).toEqual([
    "Every 15 minutes",
    "Hourly at :05",
    "Daily at 04:32",
    "Sundays at 16:00",
    "On day 1",
  ]);
});

it.each([
  ["0 */12 * * *", "Every 12 hours"],
  ["5 */6 * * *", "Every 6 hours at :05"],
  ["0 */5 * * *", "The server's text"],
  ["0 */6 * * 1", "The server's text"],
])("%j reads %j", (cron, text) => {
  expect(describeCronRepeat(cron, "The server's text")).toBe(text);
});

it("a schedule's days are one word", () => {
  expect(["32 4 * * *", "0 16 * * 7", "0 4 1 * *"].map(describeCronDays)).toEqual([
    "Daily",
    "Sundays",
    "Custom",
  ]);
});

it("a new time keeps the day, and a new day keeps the time", () => {
  expect(rebuildCronForRepeat("32 5 * * 7", "weekly", { hour: 0, minute: 5 })).toBe("5 0 * * 0");
  expect(rebuildCronForRepeat("32 5 * * 1", "weekly", { weekday: 3 })).toBe("32 5 * * 3");
});
