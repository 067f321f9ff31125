import { expect, it } from "vitest";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { createSilenceFinder, getSilenceState, type Silence, type SilenceScope } from "./silence.ts";

const dc1 = { clusterId: "c-1", datacenter: "dc1" };
const alert = { ...dc1, key: "c-1/dc1/copies", condition: "copies", severity: "warning" } as const;
const silence = (scope: Omit<SilenceScope, "clusterName">): Silence => ({
  id: "q-1",
  reason: "",
  byName: "",
  scopes: [{ ...scope, clusterName: "" }],
  startsMs: 1_100,
  endsMs: 1_200,
  clockOffsetMs: 1_000,
});
const at = (nowMs: number, seenMs: number) => ({ nowMs: () => nowMs, seenMs: () => seenMs });

it.each([
  ["before its start", at(1_099, 99), "planned"],
  ["at its start", at(1_100, 100), "active"],
  ["at its end, after Snapkeep was stopped for most of it", at(1_200, 110), "ended"],
  ["in its middle, with a clock that was set back", at(5, 150), "active"],
  ["at its end, with a clock that was set back into it", at(1_150, 200), "ended"],
])("a silence has the right state %s", (_, clock, state) => {
  expect(getSilenceState(silence(dc1), clock)).toBe(state);
  expect(createSilenceFinder([silence(dc1)], clock)(alert) !== undefined).toBe(state === "active");
});

it.each([
  ["a datacenter covers its alerts", dc1, alert, true],
  ["a datacenter doesn't cover another datacenter", dc1, { ...alert, datacenter: "dc2" }, false],
  [
    "a datacenter doesn't cover one with the same name in another cluster",
    dc1,
    { ...alert, clusterId: "c-2" },
    false,
  ],
  ["a datacenter doesn't cover its cluster's alerts", dc1, { ...alert, datacenter: null }, false],
  ["a cluster covers its datacenters", { ...dc1, datacenter: null }, alert, true],
  [
    "a cluster doesn't cover alerts about Snapkeep",
    { ...dc1, datacenter: null },
    { ...alert, ...everywhere },
    false,
  ],
  ["everything covers Snapkeep", everywhere, { ...alert, ...everywhere }, true],
  ["an alert covers it", { ...dc1, alert }, alert, true],
  ["an alert doesn't cover other alerts", { ...dc1, alert }, { ...alert, key: "c-1/dc1/size" }, false],
  [
    "an alert doesn't cover it at a higher severity",
    { ...dc1, alert },
    { ...alert, severity: "critical" },
    false,
  ],
  [
    "an outage's first minute covers its critical alert",
    { ...dc1, alert: { ...alert, condition: "no-leader", severity: "notice" } },
    { ...alert, condition: "no-leader", severity: "critical" },
    true,
  ],
] as const)("a silence of %s", (_, scope, found, isSilenced) => {
  expect(createSilenceFinder([silence(scope)], at(1_150, 150))(found) !== undefined).toBe(isSilenced);
});
