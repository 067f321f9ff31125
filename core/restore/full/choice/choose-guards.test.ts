import { expect, it } from "vitest";
import type { LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { type CandidateChoiceOptions, chooseSnapshot, type RestoreCandidate } from "./choose.ts";

/** The counts, or only the keys, by the hours before the latest snapshot. */
type History = Record<number, number | LastingRecordCounts>;
type More = CandidateChoiceOptions & { deleted?: number[] };

const ago = (hours: number) => Date.UTC(2027, 0, 1) - hours * hourMs;

function choose(history: History, { deleted = [], ...options }: More = {}): string {
  const [latest, ...earlier] = Object.entries(history).map(
    ([id, counts]): RestoreCandidate => ({
      id,
      atMs: ago(Number(id)),
      counts: typeof counts === "number" ? { keys: counts } : counts,
      isRestorable: !deleted.includes(Number(id)),
    }),
  );
  if (latest === undefined) throw new Error("The history is empty.");
  const choice = chooseSnapshot(latest, earlier, options);
  return choice.pick === "latest" ? "latest" : `${choice.pick} ${choice.complete.id}`;
}

it.each<[string, History, string]>([
  ["there is no other", { 0: 0 }, "latest"],
  ["half of the keys are left", { 0: 50, 1: 100 }, "latest"],
  ["fewer than ten keys are gone", { 0: 0, 1: 9 }, "latest"],
  ["most keys are gone", { 0: 49, 1: 100, 2: 100 }, "complete 1"],
  ["they have been gone for less than three days", { 0: 40, 71: 40, 72: 100 }, "complete 72"],
  ["they have been gone for three days", { 0: 40, 72: 40, 73: 100 }, "none 73"],
  ["a tenth has been left for weeks", { 0: 10, 500: 0, 501: 100 }, "complete 501"],
  ["they have been gone for more than a month", { 0: 40, 800: 40, 801: 100 }, "latest"],
  ["nearly all were written again", { 0: 99, 1: 0, 2: 100 }, "latest"],
  ["they went in steps", { 0: 10, 1: 45, 2: 70, 3: 100, 4: 101 }, "complete 3"],
  ["they went in two accidents", { 0: 0, 1: 40, 2: 40, 3: 100 }, "complete 3"],
  ["the first of two accidents is old", { 0: 0, 1: 40, 200: 40, 201: 100 }, "complete 1"],
  ["they had grown for days", { 0: 40, 1: 100, 50: 100, 51: 40 }, "complete 1"],
  ["a burst has ended", { 0: 40, 1: 900, 2: 40, 50: 40 }, "latest"],
  ["a burst has ended on the first day", { 0: 40, 1: 900, 2: 40 }, "complete 1"],
  ["its first keys are gone again", { 0: 0, 1: 100, 2: 0, 50: 0 }, "complete 1"],
  ["restored keys are gone again", { 0: 40, 1: 100, 2: 40, 200: 40, 201: 100 }, "complete 1"],
  ["they go every weekend", { 0: 40, 99: 100, 168: 40, 267: 100, 336: 40, 435: 100, 504: 40 }, "latest"],
  ["a fleet has scaled down", { 0: { nodes: 3, services: 3 }, 1: { nodes: 90, services: 900 } }, "latest"],
  ["only ACL records are gone", { 0: { keys: 900, acl: 2 }, 1: { keys: 900, acl: 30 } }, "complete 1"],
  [
    "all config entries have long been gone",
    { 0: { config: 0 }, 99: { config: 0 }, 100: { config: 30 } },
    "none 100",
  ],
  [
    "keys are gone after those",
    { 0: { keys: 0, config: 0 }, 99: { keys: 50, config: 0 }, 100: { keys: 50, config: 30 } },
    "complete 99",
  ],
  ["the latest wasn't counted", { 0: {}, 1: 0, 2: 100 }, "latest"],
])("chooses the snapshot to restore if %s", (_, history, chosen) => {
  expect(choose(history)).toBe(chosen);
});

it.each<[string, More, string]>([
  ["nothing explains it", {}, "complete 2"],
  ["that snapshot was deleted", { deleted: [2] }, "complete 3"],
  ["all full snapshots were deleted", { deleted: [2, 3] }, "complete 1"],
  ["all snapshots were deleted", { deleted: [1, 2, 3] }, "latest"],
  ["it was intended", { explanations: [{ untilMs: ago(1), left: { keys: 20 } }] }, "latest"],
  ["most of it was intended", { explanations: [{ untilMs: ago(1), removed: { keys: 60 } }] }, "latest"],
  [
    "only its first step was intended",
    { explanations: [{ untilMs: ago(2), removed: { keys: 30 } }] },
    "complete 1",
  ],
  ["another type was intended", { explanations: [{ untilMs: ago(1), left: { acl: 0 } }] }, "complete 2"],
  [
    "only later records were unwanted",
    { explanations: [{ fromMs: ago(2), untilMs: ago(1), left: { keys: 20 } }] },
    "complete 2",
  ],
  [
    "a plan has only deleted additions",
    { explanations: [{ untilMs: ago(1), removed: { keys: 90 }, least: { keys: 100 } }] },
    "complete 2",
  ],
])("decides whether to choose the snapshot before a deletion if %s", (_, more, chosen) => {
  expect(choose({ 0: 20, 1: 70, 2: 100, 3: 100 }, more)).toBe(chosen);
});

it.each<[string, number, number, string]>([
  ["Snapkeep has restored them", 100, 30, "complete 99"],
  ["Snapkeep has restored a few other keys meanwhile", 100, 29, "latest"],
  ["Snapkeep has restored other keys before the count fell", 169, 60, "latest"],
  ["Snapkeep has restored other keys after the count rose", 98, 60, "latest"],
])("decides whether keys that came back three times count as missing if %s", (_, hours, keys, chosen) => {
  const history = { 0: 40, 99: 100, 168: 40, 267: 100, 336: 40, 435: 100, 504: 40 };
  expect(choose(history, { refills: [{ atMs: ago(hours), counts: { keys } }] })).toBe(chosen);
});
