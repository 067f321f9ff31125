import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { TicketOwner } from "#core/kernel/operation.ts";
import type { Grant } from "#core/kernel/permission.ts";
import { buildAccessWorld, type ClusterWorld } from "#testing/access-world.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { administrator, personWith, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

// What the database's queries leave out for a role in one cluster. matrix.integration.test.ts has the permissions.

let snapkeep: TestRuntime;
let world: { own: ClusterWorld; foreign: ClusterWorld };
let release: () => void;

beforeAll(async () => {
  const block = await reservePorts(1);
  release = block.release;
  snapkeep = await startRuntime({ consulAddress: "" });
  world = await buildAccessWorld(snapkeep, `http://127.0.0.1:${block.ports[0]}`);
});
afterAll(async () => {
  await snapkeep?.remove();
  release?.();
});

const inOwn = (role: string): Grant => ({ role, clusterId: world.own.clusterId, datacenter: null });

describe("lists", () => {
  it("show only the user's own cluster, and its totals", async () => {
    const person = { ...personWith("viewer"), grants: [inOwn("viewer")] };
    const [snapshots, clusters, restores, summary] = await Promise.all([
      snapkeep.execute("snapshots.list", {}, person),
      snapkeep.execute("clusters.list", {}, person),
      snapkeep.execute("restores.list", {}, person),
      snapkeep.execute("snapshots.summary", {}, person),
    ]);
    const { clusterId } = world.own;
    expect(new Set(snapshots.rows.map((row) => row.clusterId))).toEqual(new Set([clusterId]));
    expect([snapshots.total, snapshots.storedCount, summary.storedCount]).toEqual([2, 2, 2]);
    expect(clusters.clusters.map(({ id }) => id)).toEqual([clusterId]);
    expect(restores.rows.map(({ id }) => id)).toEqual([world.own.restoreId]);
    const all = await snapkeep.execute("snapshots.list", {}, administrator);
    expect(all.total).toBe(4);
  });
});

it("a snapshot's history hides other clusters from users without a role there", async () => {
  const { snapshotId } = world.own;
  const started = await snapkeep.execute("comparisons.start", {
    a: { snapshotId },
    b: { snapshotId: world.foreign.snapshotId },
  });
  await waitFor("the comparison", async () => {
    const { state } = await snapkeep.execute("comparisons.get", started);
    return state === "running" ? null : state;
  });
  const person: TicketOwner = { ...personWith("viewer"), grants: [inOwn("viewer")] };
  const seen = (caller: TicketOwner) =>
    snapkeep.execute("audit.custody", { id: snapshotId }, caller).then(JSON.stringify);
  expect(await seen(administrator)).toContain(world.foreign.snapshotId);
  expect(await seen(person)).not.toContain(world.foreign.snapshotId);
});
