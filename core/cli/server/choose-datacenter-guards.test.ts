import { expect, it } from "vitest";
import type { DatacenterList } from "#core/platform/clusters/contract.ts";
import { chooseDatacenter, type DatacenterFlags } from "./choose-datacenter.ts";

const prod = { clusterId: "c-1", clusterName: "prod", datacenter: "dc1" };
const stage = { clusterId: "c-2", clusterName: "stage" };

const choose = (flags: DatacenterFlags, list: object = {}) =>
  chooseDatacenter({ datacenters: [prod], unreached: [], ...list } as unknown as DatacenterList, flags);

it("a command uses the only datacenter", () => {
  expect(choose({})).toEqual(prod);
});

it.each<[string, string, DatacenterFlags, object?]>([
  ["the user names another cluster", "No such", { cluster: "stage" }],
  ["the user names another datacenter", "No such", { datacenter: "dc2" }],
  ["there is a second one", "several", {}, { datacenters: [prod, { ...prod, datacenter: "dc2" }] }],
  [
    "a cluster that has never responded may have it, too",
    "several",
    { datacenter: "dc1" },
    { unreached: [stage] },
  ],
])("a command uses no datacenter if %s", (...[, words, flags, list]) => {
  expect(() => choose(flags, list)).toThrow(words);
});
