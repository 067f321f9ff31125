import { expect, it } from "vitest";
import { describeRestore } from "./folder-rows.ts";

it.each([
  [{ isComplete: true }, "maria reverted this folder to 16:00"],
  [{ isComplete: false, differingKeyCount: 1 }, "maria reverted this folder to 16:00, but 1 key differs"],
  [{ isComplete: false }, "maria began to revert this folder to 16:00"],
])("a revert with %o says: %s", (result, text) => {
  const revert = { type: "restore", kind: "revert", id: null, at: "", keyCount: 3, reason: null } as const;
  const row = { ...revert, byName: "maria", snapshotTakenAt: "16:00", ...result };
  expect(describeRestore(row, (at) => at)).toBe(text);
});
