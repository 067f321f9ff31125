import { expect, it } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { assessDatacenterCondition } from "./names.ts";

it.each<[string, string, Partial<Parameters<typeof assessDatacenterCondition>[0]>, number | null]>([
  ["recoverable", "its snapshot is within the RPO's grace period", {}, 66 * minuteMs - 1],
  ["overdue", "its snapshot is older", {}, 66 * minuteMs + 1],
  ["overdue", "a long RPO is missed by more than 90 minutes", { objectiveMinutes: 1_440 }, 1_531 * minuteMs],
  ["none", "it has no good snapshot", {}, null],
  ["no_leader", "it has no leader", { state: "no_leader" }, 0],
  ["unreachable", "no server responds", { state: "unreachable" }, 0],
  ["unknown", "Consul wasn't asked yet", { state: "unknown" }, 0],
  ["removal", "a large part of its records is gone", { removal: {} }, 0],
])("a datacenter is %s if %s", (kind, _, change, ageMs) => {
  const lastGoodAt = ageMs === null ? null : new Date(-ageMs).toISOString();
  expect(
    assessDatacenterCondition({ state: "ok", objectiveMinutes: 60, removal: null, ...change }, lastGoodAt, 0)
      .kind,
  ).toBe(kind);
});
