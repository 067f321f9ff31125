import { expect, it } from "vitest";
import { toServerIds } from "#core/kernel/consul/consul-servers.ts";
import { readKnownServers } from "#core/platform/clusters/servers/known.ts";
import { daysAgo, dc1, type SnapshotChange } from "#testing/fixtures/deletion-fixture.ts";
import { snapshotOf } from "#testing/fixtures/outage-rows.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { readLatestSnapshotServers } from "./service.ts";

const newFixture = prepareRetentionFixtures();

// Without operator:read, the health check sees no servers, and production's file would pass as staging's own.
it.each<[string, string[], SnapshotChange, string[]]>([
  ["the health check", ["seen"], {}, ["seen"]],
  ["the latest snapshot, if the health check sees none", [], {}, ["latest"]],
  ["no upload", [], { mode: "file" }, ["earlier"]],
  ["no snapshot from the future", [], { takenAt: daysAgo(-1) }, ["earlier"]],
])("a datacenter's known servers come from %s", async (_, seenIds, change, expectedIds) => {
  const { addCluster, addSnapshots, clusters, snapshots } = await newFixture();
  await addCluster(dc1.clusterId);
  await addSnapshots({
    a: snapshotOf(["earlier"], 2, 10),
    b: { ...snapshotOf(["latest"], 1, 20), ...change },
  });
  const [known] = await readKnownServers(
    { clusters, readSnapshotServers: (datacenters) => readLatestSnapshotServers(snapshots, datacenters) },
    [{ ...dc1, raftServers: seenIds.map((id) => ({ id, address: "127.0.0.1:8300" })) }],
  );
  expect(toServerIds(known?.servers)).toEqual(expectedIds);
});
