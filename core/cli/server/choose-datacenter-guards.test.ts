import { expect, it } from "vitest";
import type { DatacenterList } from "#core/platform/clusters/contract.ts";
import type { DatacenterInput } from "#core/restore/folders/contract.ts";
import { chooseDatacenter } from "./choose-datacenter.ts";

const prod = { clusterId: "c-1", clusterName: "prod", datacenter: "dc1" };
const stage = { clusterId: "c-2", clusterName: "stage" };

const choose = (wanted: DatacenterInput, list: object = {}) =>
  chooseDatacenter({ datacenters: [prod], unreached: [], ...list } as unknown as DatacenterList, wanted);

it("a command uses the only datacenter", () => {
  expect(choose({})).toEqual(prod);
});

it.each<[string, string, DatacenterInput, object?]>([
  ["the user names another cluster", "No such", { clusterId: "c-2" }],
  ["the user names another datacenter", "No such", { datacenter: "dc2" }],
  ["there is a second one", "several", {}, { datacenters: [prod, { ...prod, datacenter: "dc2" }] }],
  [
    "a cluster that has never responded may have it, too",
    "several",
    { datacenter: "dc1" },
    { unreached: [stage] },
  ],
])("a command uses no datacenter if %s", (...[, words, wanted, list]) => {
  expect(() => choose(wanted, list)).toThrow(words);
});
