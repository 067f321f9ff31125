import { expect, it } from "vitest";
import { chooseDefaultTarget } from "./default-target.ts";

const production = { clusterId: "c-production", datacenter: "dc1" };
const staging = { clusterId: "c-staging", datacenter: "dc1" };
const unlabelled = { clusterId: null, datacenter: "dc1" };

it.each([
  ["the snapshot's own datacenter", undefined, production, [staging, production], production],
  ["the target of its link", staging, production, [production, staging], staging],
  ["no target if that of its link is gone", staging, production, [production], null],
  ["no target for a file if that of its link is gone", staging, unlabelled, [production], null],
  ["no target if the snapshot's datacenter is gone", undefined, staging, [production], null],
  ["the only datacenter for a file without a label", undefined, unlabelled, [staging], staging],
  ["no target for that file if there are several", undefined, unlabelled, [production, staging], null],
])("the form opens with %s", (_, linked, snapshot, datacenters, expected) => {
  expect(chooseDefaultTarget(linked, snapshot, datacenters)).toEqual(expected);
});
