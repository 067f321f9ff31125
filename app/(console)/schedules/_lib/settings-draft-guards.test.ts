import { expect, it } from "vitest";
import { pickChangedParts, type RetentionDraft, toSettingsDraft } from "./settings-draft.ts";

const unsaved = toSettingsDraft({ schedule: null, retention: null, drill: null }, "UTC");
const withRules = (rules: Partial<RetentionDraft>) => ({
  ...unsaved,
  retention: { ...unsaved.retention, ...rules },
});
const on = withRules({ enabled: true });

it.each([
  ["retention is turned on", unsaved, on, null, ["retention"]],
  ["retention is turned off", on, unsaved, null, ["retention"]],
  ["the rules weren't touched", on, on, null, []],
  ["the rules were edited, but stay off", unsaved, withRules({ daily: 1 }), null, []],
  ["the user adds the cluster's rules to a datacenter", on, on, "retention", ["retention"]],
  ["the user came to add rules, and turns them off again", unsaved, unsaved, "retention", []],
] as const)("the form saves only what it should if %s", (_, before, after, added, parts) => {
  expect(Object.keys(pickChangedParts(before, after, added))).toEqual(parts);
});
