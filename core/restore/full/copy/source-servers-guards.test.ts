import { expect, it } from "vitest";
import type { Origin } from "#core/inspect/origin/contract.ts";
import { isCopyOrigin } from "#core/inspect/origin/names.ts";
import { addSourceServerStatus, type SeenServers } from "./source-servers.ts";

const source = { clusterId: "c-1", clusterName: "production", datacenter: "dc1" };
const server = { id: "a", address: "10.0.0.1:8300" };
const seen: SeenServers = {
  inSnapshot: [server],
  inTarget: [server],
  datacenters: [{ ...source, state: "ok" }],
};

it.each<[string, boolean, Origin["sourceServers"], Partial<SeenServers>]>([
  ["the same servers", false, "shared", {}],
  ["a clone at another address", true, undefined, { inTarget: [{ ...server, address: "10.0.0.2:8300" }] }],
  ["other servers at the same address", true, undefined, { inTarget: [{ ...server, id: "b" }] }],
  ["unknown servers", true, undefined, { inTarget: [] }],
  [
    "an unreachable source",
    true,
    "unavailable",
    { inTarget: [], datacenters: [{ ...source, state: "unreachable" }] },
  ],
  [
    "a renamed source",
    true,
    "unavailable",
    { inTarget: [], datacenters: [{ ...source, datacenter: "dc2", state: "ok" }] },
  ],
])("a restore with %s is a copy: %s", (_, expected, sourceServers, change) => {
  const origin = addSourceServerStatus({ kind: "other", source }, { ...seen, ...change });
  expect([isCopyOrigin(origin), origin.sourceServers]).toEqual([expected, sourceServers]);
});
