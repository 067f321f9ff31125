import { afterAll, beforeAll, expect, it } from "vitest";
import { readKey } from "#testing/consul-http.ts";
import {
  deleteTree,
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";

let fixture: PartialRestoreFixture;
beforeAll(async () => {
  fixture = await openPartialRestoreFixture((target) =>
    writeKeys(target, [{ key: "moved/a", value: "from the snapshot" }]),
  );
});
afterAll(() => fixture?.close());

it("nothing is undone in another Consul after the cluster's address has changed", async () => {
  const { execute } = fixture.snapkeep();
  const cluster = { name: "prod", addresses: [fixture.proxy.address], token: fixture.target.token ?? "" };
  const { id: clusterId } = await execute("clusters.create", cluster);
  await deleteTree(fixture.target, "moved/");
  const wanted = {
    snapshotId: fixture.snapshotId,
    clusterId,
    datacenter: "dc1",
    selections: [{ prefix: "moved/" }],
  };
  const { id } = await execute("recoveries.plan", wanted);
  await fixture.settled(id);
  await fixture.apply(id);
  expect(await fixture.settled(id)).toMatchObject({ state: "applied", canUndo: true });
  const addresses = [fixture.target.httpAddress];
  await execute("clusters.update", { ...cluster, id: clusterId, addresses });
  expect(await refusal(fixture.undo(id))).toBe(
    "conflict: All of the cluster's addresses have changed since then, so this partial restore can't be undone.",
  );
  expect(await readKey(fixture.target, "moved/a")).toBe("from the snapshot");
});
