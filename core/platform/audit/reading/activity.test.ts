import { expect, it } from "vitest";
import type { AuditEntry } from "../contract.ts";
import { findActuallyRestoredSnapshot, readSnapshotActivity } from "./activity.ts";

const entry = (number: number, change: Partial<AuditEntry>): AuditEntry =>
  ({
    entry: number,
    at: `2026-07-23T03:14:0${number}.000Z`,
    action: "restore.run",
    outcome: "ok",
    correlationId: `x-${number}`,
    snapshotId: "s-before",
    ...change,
  }) as AuditEntry;

/** A restore of s-before, and its rollback to s-safety, which an old version logged as another restore of s-before. */
const [restore, rollback] = [entry(1, {}), entry(2, {})];
const rollbacks = {
  findRollbackSnapshotIds: async (ids: readonly string[]) =>
    new Map(ids.includes("x-2") ? [["x-2", "s-safety"]] : []),
  listRollbackCorrelationIds: async (id: string) => (id === "s-safety" ? ["x-2"] : []),
};
const audit = {
  readActivity: async (id: string) => ({ events: id === "s-before" ? [rollback, restore] : [], more: false }),
  listCorrelated: async (ids: readonly string[]) =>
    ids.includes("x-2") ? [entry(2, { outcome: "intent" }), rollback] : [],
};
const of = async (id: string) =>
  (await readSnapshotActivity(audit, rollbacks, id)).events.map((event) => [event.entry, event.reallyOf]);

it("a rollback logged with the wrong snapshot is listed for the right one", async () => {
  expect(await of("s-before")).toEqual([
    [2, "s-safety"],
    [1, null],
  ]);
  expect(await of("s-safety")).toEqual([[2, null]]);
  expect([
    await findActuallyRestoredSnapshot(rollbacks, restore),
    await findActuallyRestoredSnapshot(rollbacks, rollback),
  ]).toEqual([null, "s-safety"]);
});

it.each([
  ["is already logged with the right snapshot", [rollback], [rollback]],
  ["has also taken a snapshot", [], [rollback, entry(3, { action: "snapshot.take", correlationId: "x-2" })]],
])("a rollback that %s is one event", async (_, events, entries) => {
  const log = {
    readActivity: async () => ({ events, more: false }),
    listCorrelated: async (ids: readonly string[]) => (ids.includes("x-2") ? entries : []),
  };
  expect((await readSnapshotActivity(log, rollbacks, "s-safety")).events).toMatchObject([{ entry: 2 }]);
});
