import { expect, it } from "vitest";
import { createWaitingSnapshotReader } from "./waiting.ts";

const usual = { keys: 200, nodes: 40, services: 40, acl: 5, config: 5, "folder:shop/": 20 };
type Situation = { counts?: Record<string, number> | null; checkedKeys?: number; waitedMs?: number };

it.each<[string, Situation, boolean]>([
  ["its counts are as before", {}, false],
  ["a few keys and nodes are gone", { counts: { keys: 191, nodes: 30 } }, false],
  ["ten keys are gone", { counts: { keys: 190 } }, true],
  ["the deletion check has judged those", { counts: { keys: 190 }, checkedKeys: 192 }, false],
  ["a watched key is gone", { counts: { "folder:shop/": 19 } }, true],
  ["an ACL record is gone", { counts: { acl: 4 } }, true],
  ["a config entry is gone", { counts: { config: 4 } }, true],
  ["most nodes are gone", { counts: { nodes: 10 } }, true],
  ["its counts are unknown", { counts: null }, true],
  ["it has waited for three minutes", { waitedMs: 180_000 }, true],
])("knows whether a waiting snapshot may show a loss if %s", async (_, situation, mayShowLoss) => {
  const { counts = {}, checkedKeys = null, waitedMs = 0 } = situation;
  const moment = { takenAt: new Date(1), seenAt: new Date(1) };
  const check = { state: "checked" as const, checkedAt: null, problem: null, notChecked: [], validUntil: "" };
  const reader = createWaitingSnapshotReader({
    store: {
      listUnsearchedSnapshots: async () => [{ id: "new", ...moment }],
      findLatestTakenUntil: async () => ({ id: "old", ...moment }),
      findDeletionCheck: async () => ({ ...check, keys: checkedKeys }),
    },
    usualCounts: {
      readReadyRecordCounts: async (id) => (id === "old" ? usual : counts && { ...usual, ...counts }),
    },
    search: { summarizeAndSearchSnapshots: async () => false },
    checks: { checkAfterWrite: async () => undefined },
    restoringDatacenters: async () => new Set(),
    clock: { nowMs: () => 0, monotonicMs: () => 0, seenMs: () => 1 + waitedMs },
  });
  expect(await reader.mayShowLoss({ clusterId: "c", datacenter: "dc1" })).toBe(mayShowLoss);
});
