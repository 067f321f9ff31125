import { describe, expect, it } from "vitest";
import { simulate } from "#testing/simulation/simulate.ts";
import { accidents, day, hour, simulatedDatacenters } from "#testing/simulation/simulated-datacenters.ts";

// `npm run bench -- --only years` runs more years and all accidents.

describe.each(Object.entries(simulatedDatacenters))("%s", (_name, datacenter) => {
  it("raises no alert in 100 days, and has a loss on less than a fifth of the days", () => {
    const { alerts, losses } = simulate(datacenter, { seed: 31, steps: 100 * day });
    expect(alerts).toEqual([]);
    expect(new Set(losses.map((at) => Math.floor(at / day))).size).toBeLessThan(20);
  });

  it.each([
    [20, "all keys are deleted, and a daemon writes three again"],
    [33, "all keys are deleted"],
  ] as const)("raises one alert on day %d, when %s", (days, name) => {
    const at = days * day + 11 * hour;
    const accident = { at, act: accidents[name] };
    const [first = 0, ...others] = simulate(datacenter, { seed: 31, steps: at + 3 * day, accident }).alerts;
    expect(first).toBeGreaterThan(at);
    expect(first - at).toBeLessThanOrEqual(datacenter.every + 1);
    expect(others).toEqual([]);
  });
});
