import { expect, it } from "vitest";
import { findMoveObstacle } from "./move-obstacle.ts";

const west = { clusterId: "c-1", datacenter: "west" };
const east = { clusterId: "c-1", datacenter: "east", state: "ok" } as const;

it.each([
  ["are saved if they know all datacenters", ["west", "east"], east, true],
  ["aren't saved without the target", ["east"], east, false],
  ["aren't saved without another working datacenter", ["west"], east, false],
  ["are saved without an unreachable one", ["west"], { ...east, state: "unreachable" }, true],
  ["are saved without one of another cluster", ["west"], { ...east, clusterId: "c-2" }, true],
] as const)("new addresses %s", (_, listed, other, isSaved) => {
  expect(findMoveObstacle(west, listed, [other]) === null).toBe(isSaved);
});
