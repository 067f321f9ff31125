import { expect, it } from "vitest";
import { chooseLiveDatacenter } from "./live-datacenter.ts";

const production = { clusterId: "c-production", datacenter: "dc1" };
const staging = { clusterId: "c-staging", datacenter: "dc1" };
const unlabelled = { clusterId: null, datacenter: "dc1" };
const unnamed = { cluster: null, datacenter: null };

it.each([
  ["the snapshot's own datacenter", unnamed, production, [staging], production],
  ["the datacenter in the URL", { cluster: "c-staging", datacenter: "dc1" }, production, [], staging],
  ["the only datacenter for an unlabelled upload", unnamed, unlabelled, [staging], staging],
  ["not guessed among several datacenters", unnamed, unlabelled, [production, staging], null],
])("the live side is %s", (_, params, snapshot, readable, expected) => {
  expect(chooseLiveDatacenter(params, snapshot, readable)).toEqual(expected);
});
