import { describe, expect, it } from "vitest";
import type { LoadFault } from "./contract.ts";
import { describeLoadFaults, describeSameVersionLoadProblem } from "./load-fault-text.ts";
import type { LoadRuleName } from "./rules.ts";
import { judgeLoad } from "./verdict.ts";

const fault = (rule: LoadRuleName): LoadFault => ({ rule, count: 1, records: ["one"] });
function verdictOf(rule: LoadRuleName, version: string | null): "stops" | "may" | "loads" {
  const { stops, mayStop } = judgeLoad([fault(rule)], version);
  return stops.length > 0 ? "stops" : mayStop.length > 0 ? "may" : "loads";
}

describe("whether a fault stops Consul from loading a snapshot", () => {
  it.each([
    ["check-node-case", "1.11.3", "stops"],
    ["check-node-case", "1.11.4", "loads"],
    ["check-node-case", null, "may"],
    ["token-without-accessor", "1.14.11", "loads"],
    ["token-without-accessor", "1.15.0+ent", "stops"],
    ["proxy-protocol", "1.16.6", "stops"],
    ["proxy-protocol", "1.17.2", "loads"],
    ["sameness-group", "1.21.4", "stops"],
    ["sameness-group", "1.21.4+ent", "loads"],
    ["old-virtual-ip", "1.13.0", "stops"],
    ["old-virtual-ip", "1.13.1", "loads"],
    ["no-value", null, "stops"],
    ["query-template", "2.1.0-dev", "may"],
  ] as const)("%s, Consul %s: %s", (rule, version, wanted) => {
    expect(verdictOf(rule, version)).toBe(wanted);
  });
});

describe("the descriptions of faults", () => {
  it("name the first records and count all", () => {
    const { detail } = describeLoadFaults([{ rule: "no-value", count: 2_000, records: ["a", "b"] }]);
    expect(detail).toContain("(2,000 records, first: a, b)");
  });

  it("suggest no fix for a record that no Consul version writes", () => {
    expect(describeLoadFaults([fault("no-uuid")]).fix).toBeNull();
  });
});

it("a sameness group loads on Enterprise servers, and may fail if the edition is unknown", () => {
  const faults = [fault("sameness-group")];
  expect(describeSameVersionLoadProblem(faults, "1.21.4")).toBeNull();
  expect(judgeLoad(faults, "1.21.4", "1.21.4+ent")).toEqual({ stops: [], mayStop: [] });
  expect(judgeLoad(faults, "1.21.4", null)).toEqual({ stops: [], mayStop: faults });
});
