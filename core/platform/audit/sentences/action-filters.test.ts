import { expect, it } from "vitest";
import { buildActionFilters } from "./action-filters.ts";
import { auditActionTexts } from "./action-text.ts";

it("every action has a label without IDs and placeholders", () => {
  const labels = buildActionFilters(Object.keys(auditActionTexts)).map(({ label }) => label);
  expect(labels.filter((label) => /[._{]|unknown/.test(label))).toEqual([]);
});

it("a group comes before its actions, and those with the same words share a choice", () => {
  expect(
    buildActionFilters(["person.disable", "snapshot.check", "snapshot.pin.request", "snapshot.verify"]),
  ).toEqual([
    { value: "person.", label: "All user actions" },
    { value: "person.disable", label: "Disable a user" },
    { value: "snapshot.", label: "All snapshot actions" },
    { value: "snapshot.check,snapshot.verify", label: "Verify a snapshot again" },
    { value: "snapshot.pin.request", label: "Ask for approval to pin or unpin a snapshot" },
  ]);
});
