import { expect, it } from "vitest";
import { toServers } from "#testing/data/servers.ts";
import { trackServerChange } from "./trail.ts";

const move = {
  before: "a@1",
  now: "x@9",
  other: "x@9",
  otherBefore: "",
  address: "lb",
  isUpgraded: false,
  wasMoved: false,
};

it.each<[string, Partial<typeof move>, boolean]>([
  ["all servers change to those of another datacenter", {}, true],
  ["they change to those of a connected clone", { now: "a@9", other: "a@9" }, true],
  ["they change during an upgrade", { before: "a@", other: "x@", isUpgraded: true }, true],
  ["they are rebuilt", { now: "b@1" }, false],
  ["they are rebuilt from the other's template", { now: "x@1" }, false],
  ["one server stays", { now: "a@1 x@9" }, false],
  ["the addresses were just saved", { address: "new-lb" }, false],
  ["both had the same servers before", { otherBefore: "a@1" }, false],
  ["nothing changes after a move", { before: "x@9", wasMoved: true }, true],
  ["the other cluster is removed after a move", { before: "x@9", other: "", wasMoved: true }, false],
  ["its own servers are back", { before: "x@9", now: "a@1", wasMoved: true }, false],
  ["they are back, and connected twice", { before: "x@9", now: "a@1", other: "a@1", wasMoved: true }, false],
])("if %s", (_, change, isMoved) => {
  const row = { ...move, ...change };
  const trail = {
    addresses: ["lb"],
    formerServers: toServers(row.wasMoved ? "a@1" : ""),
    movedAddress: row.wasMoved ? "lb" : null,
  };
  const before = { raftServers: toServers(row.before), trail: row.isUpgraded ? undefined : trail };
  const other = {
    raftServers: toServers(row.other),
    trail: { ...trail, formerServers: toServers(row.otherBefore) },
  };
  const reading = { servers: toServers(row.now), address: "lb", addresses: [row.address] };
  expect(trackServerChange(before, reading, [before, other]).movedAddress).toBe(isMoved ? "lb" : null);
});
