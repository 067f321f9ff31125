import { expect, it } from "vitest";
import { renderMetrics } from "./index.ts";

const alert = { clusterName: "prod", datacenter: "dc1", condition: "copies", severity: "warning" };

it.each([
  ["both are", true, [{}, {}]],
  ["only one is", false, [null, {}]],
])("two alerts with the same labels count as silenced if %s: %s", async (_, isSilenced, silences) => {
  const { text } = await renderMetrics([], {
    version: "1.0.0",
    commit: null,
    jobs: {},
    alarms: {},
    conditions: silences.map((silence) => ({ ...alert, silence })),
    storeFreeBytes: null,
    storeDiskBytes: null,
    storedBytes: 0,
    stored: 0,
    http: {},
  });
  expect(text.includes("snapkeep_condition_silenced{")).toBe(isSilenced);
});
