import { expect, it } from "vitest";
import type { ClusterView } from "./contract.ts";
import { createKnownDatacenters } from "./known-datacenters.ts";
import type { HealthReading } from "./read-health.ts";

/** Notes one check per millisecond, from 0 on. */
function afterChecks(readings: readonly HealthReading[]) {
  let nowMs = 0;
  const known = createKnownDatacenters({ nowMs: () => nowMs, monotonicMs: () => nowMs });
  for (const reading of readings) {
    known.recordHealthReading({ id: "c-1", name: "prod" } as ClusterView, "dc1", reading);
    nowMs += 1;
  }
  return known.list()[0];
}

it.each<[HealthReading["state"][], number]>([
  [["ok", "no_leader", "unreachable", "no_leader"], 1],
  [["ok", "unreachable", "unknown", "no_leader"], 1],
  [["no_leader", "ok", "unreachable"], 2],
  [["no_leader", "ok", "ok"], 1],
])("after the checks %j, the state began with check %i", (states, sinceMs) => {
  expect(afterChecks(states.map((state) => ({ state })))?.sinceMs).toBe(sinceMs);
});

it.each([
  [[5, 4, 3, 2], 2],
  [[3, 4, 3], 2],
  [[3, null, 3], 0],
])("with %j of five servers healthy, several are unhealthy since check %i", (counts, sinceMs) => {
  const readings = counts.map(
    (serversHealthy): HealthReading =>
      serversHealthy === null ? { state: "unknown" } : { state: "ok", serversTotal: 5, serversHealthy },
  );
  expect(afterChecks(readings)?.unhealthySince).toBe(new Date(sinceMs).toISOString());
});
