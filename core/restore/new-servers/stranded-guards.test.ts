import { expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { createArchivedFactsCollector } from "./archived.ts";
import type { LiveMember, LiveNode } from "./consul-nodes.ts";
import { areStillStranded, findStrandedClients } from "./stranded.ts";

const addresses = {
  server: "10.0.0.1",
  Web: "10.0.0.7",
  db: "10.0.0.8",
  odd: "not an address",
  external: "192.0.2.7",
};
const archived = createArchivedFactsCollector();
for (const [Node, Address] of Object.entries(addresses))
  archived.addRecord("node", { identity: Node, fields: { Node, Address, ID: `old ${Node}` } });
archived.addRecord("service", {
  identity: "consul",
  fields: { Node: "server", Service: { Service: "consul" } },
});
const server = { name: "server-b", id: "new", address: "10.0.1.1" };

it.each<[string, LiveNode[], string[]]>([
  ["the servers have new addresses", [server], ["10.0.0.7", "10.0.0.8"]],
  ["a client was rebuilt, too", [server, { name: "web", id: "new web", address: "10.0.1.7" }], ["10.0.0.8"]],
  [
    "a server has only its old ID",
    [{ ...server, name: "server", id: "old server" }],
    ["10.0.0.7", "10.0.0.8"],
  ],
  ["a server has an old address", [{ ...server, address: addresses.server }], []],
  ["an old client has joined", [server, { name: "db", id: "old db", address: addresses.db }], []],
])("finds the clients to join if %s", (_, members, found) => {
  expect(findStrandedClients(members, archived.getFacts(), ["server", "Web", "db", "odd"])).toEqual(found);
});

const member = (isServer: boolean): LiveMember => ({ ...server, isServer, isAlive: true, segment: "" });

it.each<[string, LiveMember[] | null, number, boolean]>([
  ["ends when a client has joined", [member(true), member(false)], 0, false],
  ["goes on while all members are servers", [member(true)], dayMs - 1, true],
  ["goes on while the members are unknown", null, 0, true],
  ["ends after a day", [member(true)], dayMs, false],
])("the wait for clients %s", (_, members, sinceRestoreMs, isWaiting) => {
  expect(areStillStranded(members, sinceRestoreMs)).toBe(isWaiting);
});

it("names at most 20 clients", () => {
  const many = createArchivedFactsCollector();
  const names = Array.from({ length: 21 }, (_, at) => `web-${at}`);
  for (const [at, Node] of names.entries())
    many.addRecord("node", { identity: Node, fields: { Node, Address: `10.0.2.${at}`, ID: Node } });
  expect(findStrandedClients([server], many.getFacts(), names)).toHaveLength(20);
});
