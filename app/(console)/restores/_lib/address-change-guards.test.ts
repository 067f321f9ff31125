import { expect, it } from "vitest";
import { toAddressChange } from "./address-change.ts";
import { findAddressChangeObstacle } from "./address-change-obstacle.ts";

const west = { clusterId: "c-1", datacenter: "west" };
const east = { clusterId: "c-1", datacenter: "east", state: "ok" } as const;

it.each([
  ["are saved if they know all datacenters", ["west", "east"], east, true],
  ["aren't saved without the target", ["east"], east, false],
  ["aren't saved without another working datacenter", ["west"], east, false],
  ["are saved without an unreachable one", ["west"], { ...east, state: "unreachable" }, true],
  ["are saved without one of another cluster", ["west"], { ...east, clusterId: "c-2" }, true],
] as const)("new addresses %s", (_, listed, other, isSaved) => {
  expect(findAddressChangeObstacle(west, listed, [other]) === null).toBe(isSaved);
});

it.each([
  ["a new address replaces the credentials", ["new"], "", { addresses: ["new"], token: "", httpAuth: "" }],
  ["an address that is set aside is saved", ["aside"], "t", { addresses: ["aside"], token: "t" }],
  ["and keeps the token if none is entered", ["aside"], "", { addresses: ["aside"] }],
  ["an address in use saves nothing", ["used"], "t", null],
  ["nor does an empty field", [], "t", null],
])("%s", (_, addresses, token, saved) => {
  const cluster = { addresses: ["used", "aside"], asideAddresses: ["aside"] };
  expect(toAddressChange(cluster, { addresses, token, httpAuth: "" })).toEqual(saved);
});
