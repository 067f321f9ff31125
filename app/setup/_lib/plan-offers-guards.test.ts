import { expect, it } from "vitest";
import { objectiveOf, type PlanFacts, planOffers } from "./plan-offers.ts";

const isSaved = { schedule: false, retention: false, drill: false };
const effect = { kept: 0, deleted: 0, freedBytes: 0 };
const fresh: PlanFacts = { isSaved, effect, drillProblem: "", objectiveMinutes: 120 };
const deleting = { effect: { kept: 30, deleted: 2, freedBytes: 2_000 } };

it.each<[string, Partial<PlanFacts>, string[]]>([
  ["the cluster is new", {}, ["schedule", "retention", "drill"]],
  ["the rules keep all snapshots", { effect: { ...effect, kept: 3 } }, ["schedule", "retention", "drill"]],
  ["the rules would delete snapshots", deleting, ["schedule", "drill"]],
  ["there is a schedule", { isSaved: { ...isSaved, schedule: true } }, ["retention", "drill"]],
  ["there are rules", { isSaved: { ...isSaved, retention: true } }, ["schedule", "drill"]],
  ["drills are scheduled", { isSaved: { ...isSaved, drill: true } }, ["schedule", "retention"]],
  ["consul is missing", { drillProblem: "consul is not on the PATH." }, ["schedule", "retention"]],
])("the plan preselects only what does no harm if %s", (_, facts, parts) => {
  const offers = Object.entries(planOffers({ ...fresh, ...facts }));
  expect(offers.filter(([, { state }]) => state === "preselected").map(([part]) => part)).toEqual(parts);
});

it("the plan says what retention would delete", () => {
  expect(planOffers({ ...fresh, ...deleting }).retention.text).toContain(
    "delete 2 of the 32 existing snapshots",
  );
});

it("the objective follows from the schedule, unless the settings file has set it", () => {
  expect(objectiveOf({ objectiveMinutes: 1_440, fixed: null })).toBe(120);
  expect(objectiveOf({ objectiveMinutes: 1_440, fixed: "It is set in the settings file." })).toBe(1_440);
});
