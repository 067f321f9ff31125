import { expect, it } from "vitest";
import type { RestoreImpact } from "#core/restore/full/contract.ts";
import {
  describeImpact,
  describeUnlistedKeyLosses,
  formatSizes,
  type ImpactKey,
  sortKeysByChangeType,
} from "./impact-text.ts";

function createImpact(
  comesBack: number,
  reverts: number,
  disappears: number,
  otherRemoved = 0,
): RestoreImpact {
  const keyCounts = { comesBack, reverts, disappears };
  return {
    readAt: "",
    total: { ...keyCounts, disappears: disappears + otherRemoved },
    replicated: 0,
    groups: [{ group: "kv", ...keyCounts }],
    kinds: [],
    keys: [],
    keysTotal: comesBack + reverts + disappears,
    comparisonId: "x-1",
  };
}
const createKey = (change: ImpactKey["change"]): ImpactKey => ({
  label: "a",
  closed: false,
  change,
  liveBytes: 72,
  snapshotBytes: 64,
});

it.each([
  [createImpact(12, 1, 1), false, "12 keys come back, 1 is reverted, 1 is removed"],
  [createImpact(0, 0, 1), false, "1 key is removed"],
  [createImpact(1, 3, 0, 2), false, "1 record comes back, 3 are reverted, 2 are removed"],
  [createImpact(2, 1, 0), true, "2 keys are added, 1 is replaced"],
  [createImpact(0, 0, 0), false, ""],
])("the heading counts every record type (%#)", (impact, isCopy, text) => {
  expect(describeImpact(impact, isCopy)).toBe(text);
});

it("lists removed keys first, and counts the losses that aren't shown", () => {
  const keys = sortKeysByChangeType((["comes_back", "reverts", "disappears"] as const).map(createKey));
  expect(keys.map(({ change }) => change)).toEqual(["disappears", "reverts", "comes_back"]);
  expect(describeUnlistedKeyLosses(createImpact(5, 11, 10), keys, false)).toBe(" (9 removed, 10 reverted)");
  expect(describeUnlistedKeyLosses(createImpact(5, 1, 1), keys, false)).toBe("");
});

it("shows the current size of a key and the restored one", () => {
  expect(formatSizes(createKey("reverts"))).toBe("72 B to 64 B");
  expect(formatSizes({ ...createKey("disappears"), liveBytes: 0, snapshotBytes: null })).toBe("0 B");
});
