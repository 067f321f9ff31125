import { expect, it } from "vitest";
import { buildBackupPlanOffers, findChosenRpoMinutes, type PlanFacts } from "./plan-offers.ts";

const isSaved = { schedule: false, retention: false, drill: false };
const effect = { kept: 0, held: 0, deleted: 0, freedBytes: 0 };
const fresh: PlanFacts = { isSaved, effect, drillProblem: "", objectiveMinutes: 120 };
const deleting = { effect: { kept: 30, held: 0, deleted: 2, freedBytes: 2_000 } };

it.each<[string, Partial<PlanFacts>, string[]]>([
  ["the cluster is new", {}, ["schedule", "retention", "drill"]],
  ["the rules keep all snapshots", { effect: { ...effect, kept: 3 } }, ["schedule", "retention", "drill"]],
  ["the rules would delete snapshots", deleting, ["schedule", "drill"]],
  ["there is a schedule", { isSaved: { ...isSaved, schedule: true } }, ["retention", "drill"]],
  ["there are rules", { isSaved: { ...isSaved, retention: true } }, ["schedule", "drill"]],
  ["drills are scheduled", { isSaved: { ...isSaved, drill: true } }, ["schedule", "retention"]],
  ["consul is missing", { drillProblem: "consul is not on the PATH." }, ["schedule", "retention"]],
])("the plan preselects only what does no harm if %s", (_, facts, parts) => {
  const offers = Object.entries(buildBackupPlanOffers({ ...fresh, ...facts }));
  expect(offers.filter(([, { state }]) => state === "preselected").map(([part]) => part)).toEqual(parts);
});

it("the plan says what retention would delete", () => {
  expect(buildBackupPlanOffers({ ...fresh, ...deleting }).retention.text).toContain(
    "delete 2 of the 32 existing snapshots",
  );
});

it.each([
  ["nobody has chosen one", null, {}],
  ["the settings file has set one", 1_440, { fixed: "It is set in the settings file." }],
  ["a user has chosen one", 360, { objectiveMinutes: 360 }],
  ["it already follows the schedule", null, { objectiveMinutes: 360, objectiveFollows: true }],
])("if %s, the RPO that the plan keeps is %s", (_, kept, cluster) => {
  expect(findChosenRpoMinutes({ objectiveMinutes: 1_440, objectiveFollows: false, ...cluster })).toBe(kept);
});
