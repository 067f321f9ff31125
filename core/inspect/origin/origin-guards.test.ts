import { expect, it } from "vitest";
import { extractServerIds } from "#core/kernel/consul/consul-servers.ts";
import type { SnapshotOriginSource } from "./contract.ts";
import { determineSnapshotOrigin } from "./origin.ts";

const target = { clusterId: "c-1", clusterName: "staging", datacenter: "dc1" };
const production = { clusterId: "c-2", clusterName: "production", datacenter: "dc1" };
const productionDc2 = { ...production, datacenter: "dc2" };
const unlabelled = { clusterId: null, clusterName: "", datacenter: "dc1" };
const withIds = (...ids: string[]) => ids.map((id) => ({ id, address: "" }));
const connected = [
  { ...production, servers: withIds("p1", "shared") },
  { ...target, servers: withIds("t1", "t2", "shared") },
];

it.each<[string, SnapshotOriginSource, string[], string[], string, SnapshotOriginSource | null]>([
  ["one server of the target is enough", production, ["gone", "t2"], ["dc1"], "same", null],
  ["an ID that two clusters have proves nothing", unlabelled, ["shared"], ["dc1"], "unknown", null],
  ["the label decides despite such an ID", production, ["shared"], ["dc1"], "other", production],
  ["the other IDs still count", target, ["shared", "p1"], ["dc1"], "other", production],
  ["another cluster's server beats the label", target, ["p1"], ["dc1"], "other", production],
  [
    "another datacenter's name beats the label",
    target,
    [],
    ["dc2"],
    "other",
    { ...unlabelled, datacenter: "dc2" },
  ],
  ["a label that fits that name gives the cluster", productionDc2, [], ["dc2"], "other", productionDc2],
  ["nodes that a restore brought from elsewhere prove nothing", target, [], ["dc0", "dc1"], "same", null],
  ["unknown servers prove nothing", unlabelled, ["gone"], ["dc1"], "unknown", null],
  [
    "a label with only the cluster doesn't name the datacenter",
    { ...target, datacenter: null },
    [],
    [],
    "unknown",
    null,
  ],
])("for a file, %s", (_, label, serverIds, datacenters, kind, source) => {
  expect(determineSnapshotOrigin({ label, file: { serverIds, datacenters } }, target, connected)).toEqual({
    kind,
    source,
  });
});

it("an ID that is only an address identifies no server", () => {
  const address = "127.0.0.1:8300";
  expect(
    extractServerIds({
      servers: [
        { id: address, address },
        { id: "t1", address },
      ],
    }),
  ).toEqual(["t1"]);
});
