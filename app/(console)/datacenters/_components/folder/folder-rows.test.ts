import { expect, it } from "vitest";
import type { FolderNowStep, FolderSnapshotRow } from "#core/restore/folders/contract.ts";
import { findStartOfPeriod } from "./folder-rows.ts";

const before = { snapshotId: "s-before", takenAt: "2026-07-22T10:00:00.000Z" };
const createChanges = (added: number) => ({
  ...{ before, keys: [], keysCursor: null, valuesProblem: null },
  counts: { added, changed: 0, written: 0, removed: 0 },
});
const createNow = (added: number): FolderNowStep => ({
  ...createChanges(added),
  checkedAt: "",
  locks: 0,
  problem: null,
});
const createRow = (added: number): FolderSnapshotRow => ({
  ...createChanges(added),
  ...{
    type: "snapshot",
    id: "s-1",
    at: "",
    keyCount: 3,
    isSameAsNow: false,
    note: "",
    byName: "",
    source: "schedule",
  },
});

it.each([
  ["a step", createNow(0), [createRow(1)], { ...before, hasKeys: true }],
  ["the step that created the folder", createNow(0), [createRow(3)], { ...before, hasKeys: false }],
  ["only live changes", createNow(1), [], { ...before, hasKeys: true }],
  ["a row without changes", createNow(1), [createRow(0)], null],
  ["no changes", createNow(0), [], null],
])(
  "a period that begins with %s offers the snapshot before it if no row has that state",
  (_, now, rows, start) => {
    expect(findStartOfPeriod({ now, rows })).toEqual(start);
  },
);
