import { describe, expect, it } from "vitest";
import { describeGrantScope, encodeScopeOption, parseScopeOption } from "./grant-text.ts";

const clusters = [{ id: "c-1", name: "prod-us", datacenters: ["dc1"] }];

describe("describeGrantScope", () => {
  it("describes all clusters, one cluster and one datacenter", () => {
    expect(describeGrantScope({ clusterId: null, datacenter: null }, clusters)).toBe("all clusters");
    expect(describeGrantScope({ clusterId: "c-1", datacenter: null }, clusters)).toBe("all of prod-us");
    expect(describeGrantScope({ clusterId: "c-1", datacenter: "dc1" }, clusters)).toBe("dc1");
    const two = [...clusters, { id: "c-2", name: "lab", datacenters: [] }];
    expect(describeGrantScope({ clusterId: "c-1", datacenter: "dc1" }, two)).toBe("prod-us/dc1");
  });

  it("shows the id of a cluster that isn't known any more", () => {
    expect(describeGrantScope({ clusterId: "c-9", datacenter: null }, clusters)).toBe("all of c-9");
  });
});

describe("encodeScopeOption", () => {
  it("identifies the same scope again, for any datacenter name", () => {
    for (const scope of [
      { clusterId: null, datacenter: null },
      { clusterId: "c-1", datacenter: null },
      { clusterId: "c-1", datacenter: "eu/west/1" },
    ]) {
      expect(parseScopeOption(encodeScopeOption(scope))).toEqual(scope);
    }
  });
});
