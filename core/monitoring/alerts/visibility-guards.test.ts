import { expect, it } from "vitest";
import type { ConditionName } from "./conditions/find-conditions.ts";
import { createAlertVisibilityFilter } from "./visibility.ts";

const dc1 = { clusterId: "c-1", datacenter: "dc1" };
const nowhere = { clusterId: null, datacenter: null };
const viewer = { role: "viewer", ...dc1 };

it.each<[ConditionName, string, boolean, (typeof viewer)[]]>([
  ["loss", "a viewer of its datacenter", true, [viewer]],
  ["loss", "a viewer of another datacenter", false, [{ ...viewer, datacenter: "dc2" }]],
  ["loss", "a viewer of another cluster", false, [{ ...viewer, clusterId: "c-2" }]],
  ["store", "a viewer of any datacenter", true, [viewer]],
  ["store", "a user without a role", false, []],
])("the alert %s is shown to %s: %s", (condition, _, isSeen, grants) => {
  const scope = condition === "store" ? nowhere : dc1;
  expect(createAlertVisibilityFilter({ grants })({ condition, ...scope })).toBe(isSeen);
});

it.each<ConditionName>(["audit-feed", "audit-chain", "exposure", "settings", "channels", "proxy"])(
  "the alert %s is shown to an administrator, but not to a viewer of everything",
  (condition) => {
    const isSeenAs = (role: string) =>
      createAlertVisibilityFilter({ grants: [{ role, ...nowhere }] })({ condition, ...nowhere });
    expect(isSeenAs("administrator")).toBe(true);
    expect(isSeenAs("viewer")).toBe(false);
  },
);
