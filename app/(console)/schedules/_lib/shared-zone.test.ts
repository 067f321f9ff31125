import { expect, it } from "vitest";
import { settingsParts } from "#app/_client/url/settings-url.ts";
import {
  findSharedTimeZone,
  pickChangedParts,
  toSettingsDraft,
  withSharedTimeZone,
} from "./settings-draft.ts";

const unsaved = toSettingsDraft({ schedule: null, retention: null, drill: null }, "UTC");
const inBerlin = { ...unsaved, schedule: { ...unsaved.schedule, enabled: true, timeZone: "Europe/Berlin" } };
const mixed = { ...inBerlin, drill: { ...unsaved.drill, enabled: true } };

it("the form has one time zone, unless its enabled parts use different ones", () => {
  expect([unsaved, inBerlin, mixed].map((saved) => findSharedTimeZone(saved, settingsParts))).toEqual([
    "UTC",
    "Europe/Berlin",
    null,
  ]);
});

it("the shared time zone saves no part that is unchanged, off or locked", () => {
  expect(
    pickChangedParts(inBerlin, withSharedTimeZone(inBerlin, settingsParts, "Europe/Berlin"), null),
  ).toEqual({});
  expect(pickChangedParts(mixed, withSharedTimeZone(mixed, ["drill"], "Asia/Tokyo"), null)).toEqual({
    drill: { ...mixed.drill, timeZone: "Asia/Tokyo" },
  });
});

it("a new schedule, its retention and its drills start in the browser's time zone", () => {
  const draft = toSettingsDraft({ schedule: null, retention: null, drill: null }, "Asia/Tokyo");
  expect(Object.values(draft).map(({ timeZone }) => timeZone)).toEqual(Array(3).fill("Asia/Tokyo"));
});
