import { expect, it } from "vitest";
import type { WeekBlock } from "#core/monitoring/datacenters/contract.ts";
import { describeWeek, findWorstOutcome } from "./week-text.ts";

const fine: WeekBlock = { from: "", until: "", good: "stored", stale: 0, failed: 0, damaged: 0, missed: 0 };

it.each<[Partial<WeekBlock>, string, string]>([
  [{}, "good", "None stale or failed"],
  [{ good: "deleted" }, "good", "None stale or failed"],
  [{ good: "none" }, "none", "No snapshots"],
  [{ stale: 1 }, "stale", "2 stale"],
  [{ stale: 1, missed: 3 }, "missing", "6 missed, 2 stale"],
  [{ missed: 1, failed: 1 }, "failed", "2 failed, 2 missed"],
  [{ good: "deleted", damaged: 1 }, "failed", "2 damaged"],
])("a block with %j looks %s, and two of them read as: %s", (change, outcome, words) => {
  const block = { ...fine, ...change };
  expect([findWorstOutcome(block), describeWeek([block, block])]).toEqual([outcome, words]);
});
