import { describe, expect, it } from "vitest";
import {
  type PartialRestoreItem,
  partialRestoreActions,
  partialRestoreResults,
} from "#core/restore/partial/contract.ts";
import { describeChangedParts, describeItemSize, isItemFilterValue, listItemFilters } from "./item-text.ts";

const item: PartialRestoreItem = {
  key: "kv:YQ",
  kind: "kv",
  label: "a",
  name: { keyId: "YQ", text: "a", isUtf8: true },
  action: "update",
  liveBytes: 812,
  snapshotBytes: 846,
  closed: null,
  parts: ["value", "flags"],
  detail: "",
  result: null,
  resultText: "",
};

describe("an item of a plan", () => {
  it("shows the size before and after, or one size if it is new or equal", () => {
    expect(describeItemSize(item)).toBe("812 B to 846 B");
    expect(describeItemSize({ ...item, liveBytes: 846 })).toBe("846 B, same size");
    expect(describeItemSize({ ...item, action: "create", liveBytes: null, snapshotBytes: 0 })).toBe("0 B");
  });
  it("shows the changed fields", () => {
    expect(describeChangedParts(item)).toBe("value, flags");
    expect(describeChangedParts({ ...item, action: "create" })).toBe("");
  });
});

describe("the filters", () => {
  const zeroCounts = { create: 0, update: 0, unchanged: 0, applied: 0, conflict: 0, refused: 0 };
  const counts = { ...zeroCounts, delete: 0, unknown: 0, undone: 0, undoConflict: 0, matched: 0 };
  it("include only existing results, problems first", () => {
    const filters = listItemFilters({ ...counts, create: 12, applied: 11, conflict: 1 });
    expect(filters.map(({ show, count }) => `${show} ${count}`)).toEqual([
      "conflict 1",
      "applied 11",
      "create 12",
    ]);
    expect(listItemFilters(counts)).toEqual([]);
  });
  it("are those that the server knows", () => {
    for (const show of [...partialRestoreActions, ...partialRestoreResults])
      expect(isItemFilterValue(show), show).toBe(true);
    expect(isItemFilterValue("toString")).toBe(false);
  });
});
