import { afterAll, beforeAll, expect, it } from "vitest";
import { readKey } from "#testing/consul-http.ts";
import { deleteTree, openPartialRestoreRoom, type PartialRestoreRoom, writeKeys } from "#testing/partial-restore-room.ts";
import { refusal } from "#testing/refusal.ts";

let room: PartialRestoreRoom;
beforeAll(async () => {
  room = await openPartialRestoreRoom((target) =>
    writeKeys(target, [{ key: "moved/a", value: "from the snapshot" }]),
  );
});
afterAll(() => room?.close());

it("nothing is undone in another Consul after the cluster's address has changed", async () => {
  const { execute } = room.snapkeep();
  const cluster = { name: "prod", addresses: [room.proxy.address], token: room.target.token ?? "" };
  const { id: clusterId } = await execute("clusters.create", cluster);
  await deleteTree(room.target, "moved/");
  const wanted = {
    snapshotId: room.snapshotId,
    clusterId,
    datacenter: "dc1",
    selections: [{ prefix: "moved/" }],
  };
  const { id } = await execute("recoveries.plan", wanted);
  await room.settled(id);
  await room.apply(id);
  expect(await room.settled(id)).toMatchObject({ state: "applied", canUndo: true });
  const addresses = [room.target.httpAddress];
  await execute("clusters.update", { ...cluster, id: clusterId, addresses });
  expect(await refusal(room.undo(id))).toBe(
    "conflict: The cluster's addresses have all changed since then, so the changes can't be undone there.",
  );
  expect(await readKey(room.target, "moved/a")).toBe("from the snapshot");
});
