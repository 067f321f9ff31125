import { expect, it } from "vitest";
import { findStartOfPeriod } from "./names.ts";

const before = { snapshotId: "s-before", takenAt: "2026-07-22T10:00:00.000Z" };
const noted = { snapshotId: "s-noted", takenAt: "2026-07-22T09:00:00.000Z", note: "before 43" };
const start = { ...before, note: "", isForFolder: false, hasKeys: true };
const createStep = (added: number, follows: typeof noted | null = null) => ({
  ...{ type: "snapshot" as const, before, follows, keyCount: 3 },
  counts: { added, changed: 0, written: 0, removed: 0 },
});

it.each([
  ["a step", createStep(0), [createStep(1)], start],
  ["a step after a note", createStep(0), [createStep(1, noted)], { ...start, ...noted, isForFolder: true }],
  ["the step that created the folder", createStep(0), [createStep(3)], { ...start, hasKeys: false }],
  ["only live changes", createStep(1), [], start],
  ["a folder that no snapshot has", createStep(3), [], { ...start, hasKeys: false }],
  ["a row without changes", createStep(1), [createStep(0)], null],
  ["no changes", createStep(0), [], null],
])(
  "a period that begins with %s offers the snapshot before it if no row has that state",
  (_, now, rows, expected) => {
    expect(findStartOfPeriod({ now, rows })).toEqual(expected);
  },
);
