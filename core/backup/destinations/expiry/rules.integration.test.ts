import { readdirSync } from "node:fs";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { noteSecret } from "#testing/evidence.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { administrator, clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import type { SaveDestinationInput } from "../contract.ts";

let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let nowMs: number;
let folder: string;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
});
beforeEach(async () => {
  folder = makeTempFolder("snapkeep-rules-");
  nowMs = Date.parse("2027-03-01T12:00:00Z");
  snapkeep = await startRuntime({
    consulAddress: proxy.address,
    clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() + nowMs },
  });
});
afterEach(async () => {
  await proxy.clear();
  await snapkeep.remove();
  removeTempFolder(folder);
});
afterAll(async () => {
  await proxy?.stop();
  await consul?.stop();
});

const save = async (change: Partial<SaveDestinationInput>) => {
  const config = { kind: "folder" as const, path: folder };
  return snapkeep.execute("copies.saveDestination", {
    encryption: "none",
    name: "second",
    config,
    ...change,
  });
};
/** Takes and copies one snapshot a day. @returns their IDs, oldest first */
async function takeDays(days: number): Promise<string[]> {
  const ids: string[] = [];
  for (let day = 0; day < days; day += 1) {
    nowMs += dayMs;
    ids.push((await snapkeep.take()).id);
    // The previous snapshot stays until this one was searched for losses.
    await snapkeep.runtime.checkLive();
    // The previous run may have checked the copies before this one existed.
    nowMs += 600_000;
    await snapkeep.runtime.copy();
  }
  return ids;
}
/** The IDs of the snapshots with a copy in the folder. */
const there = (): string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((name) => /Z-(.+)\.snap$/.exec(name)?.[1])
    .filter((id) => id !== undefined)
    .sort();

it("of the folder token's snapshots that retention deletes, only one copy per hour stays", async () => {
  const { execute, runtime } = snapkeep;
  const system = { kind: "system", name: "test" } as const;
  const dc = { clusterId, datacenter: "dc1" };
  await save({});
  await execute("retention.save", { ...dc, last: 1, leastDays: 0, enabled: true }, system);
  const grants = [{ role: "folder" as const, ...dc, folder: "a/" }];
  const { text } = await execute("tokens.create", { name: "ci", grants }, system);
  const headers = new Headers({ authorization: `Bearer ${noteSecret(text)}` });
  const token = (await runtime.identifyCaller(headers, "127.0.0.1")) ?? undefined;
  async function takeWithToken(): Promise<string> {
    nowMs += 60_000;
    const { id } = await execute("folders.takeSnapshot", {}, token);
    await expect.poll(async () => (await execute("folders.getSnapshot", { id })).state).toBe("verified");
    return id;
  }
  const { id: usersId } = await snapkeep.take();
  await takeWithToken();
  const mistakenId = await takeWithToken();
  nowMs += hourMs;
  await takeWithToken();
  const lastOfHourId = await takeWithToken();
  await runtime.copy();
  expect(there()).toHaveLength(5);
  await execute("snapshots.delete", { id: mistakenId }, administrator);

  const latestIds = await takeDays(1);
  await runtime.sweep();
  expect((await snapkeep.listRows()).map(({ id }) => id)).toEqual(latestIds);
  nowMs += 600_000;
  await runtime.copy();
  expect(there()).toEqual([usersId, mistakenId, lastOfHourId, ...latestIds].sort());
});

describe("copies with their own retention rules", () => {
  it("are deleted while their snapshots stay, and aren't created again", async () => {
    await save({ rules: { last: 2, leastDays: 0 } });
    const ids = await takeDays(4);
    expect(there()).toEqual(ids.slice(-2).sort());
    expect((await snapkeep.listRows()).map(({ id }) => id)).toEqual(ids.toReversed());
    nowMs += hourMs;
    await snapkeep.runtime.copy();
    expect(there()).toEqual(ids.slice(-2).sort());
    const { rows } = await snapkeep.execute("copies.list", {});
    expect(rows.map(({ snapshotId }) => snapshotId)).toEqual(ids.slice(-2).reverse());
  });

  it("stay longer than their snapshots, and leave no file or row when they expire", async () => {
    const { id } = await save({ rules: { daily: 3, leastDays: 0 }, outliveDays: 0 });
    const ids = await takeDays(2);
    const countRemovable = (giveUpDays: number) =>
      snapkeep.execute("copies.removableArchives", { id, giveUpDays });
    const { archiveBytes } = await snapkeep.execute("snapshots.get", { id: ids[0] ?? "" });
    expect(await countRemovable(0)).toEqual({ count: 1, bytes: archiveBytes });
    expect(await countRemovable(9)).toEqual({ count: 0, bytes: 0 });
    expect(await snapkeep.execute("copies.soleCopies", { id })).toEqual({
      count: 0,
      latest: [],
      removalObstacle: null,
    });
    await expect(snapkeep.execute("copies.soleCopies", { id: "e-mistyped" })).rejects.toMatchObject({
      code: "not_found",
    });
    await snapkeep.execute("snapshots.delete", { id: ids[0] ?? "" });
    const more = await takeDays(1);
    expect(await snapkeep.execute("copies.soleCopies", { id })).toMatchObject({
      count: 1,
      latest: [{ snapshotId: ids[0] }],
      removalObstacle: null,
    });
    expect(there()).toEqual([...ids, ...more].sort());
    await takeDays(1);
    expect(there()).not.toContain(ids[0]);
    expect((await snapkeep.execute("copies.list", { snapshotId: ids[0] ?? "" })).rows).toEqual([]);
  });

  it("change an hour after their rules; copies that new rules want are created again", async () => {
    const { id } = await save({});
    const ids = await takeDays(4);
    const preview = await snapkeep.execute("copies.preview", { id, last: 1 });
    expect(preview).toMatchObject({ kept: 1, deleted: 3 });
    await save({ id, rules: { last: 1, leastDays: 0 } });
    await snapkeep.runtime.copy();
    expect(there()).toEqual([...ids].sort());
    nowMs += hourMs;
    await snapkeep.runtime.copy();
    expect(there()).toEqual(ids.slice(-1));
    await save({ id });
    expect((await snapkeep.execute("copies.destinations", {})).destinations[0]?.rules).toMatchObject({
      last: 1,
      daily: 0,
    });
    await save({ id, rules: { last: 0, daily: 3, leastDays: 0 } });
    nowMs += hourMs;
    await snapkeep.runtime.copy();
    expect(there()).toEqual(ids.slice(-3).sort());
  });

  it("all stay while the latest snapshot has failed, and pinned snapshots always keep theirs", async () => {
    const { id } = await save({});
    const ids = await takeDays(3);
    const [pinned = "", , newest = ""] = ids;
    await snapkeep.execute("snapshots.pin", { id: pinned, pinned: true });
    await save({ id, rules: { last: 1, leastDays: 0 } });
    await proxy.use(
      { kind: "answer-at-once", status: 500, text: "No cluster leader" },
      { path: "/v1/snapshot" },
    );
    nowMs += hourMs;
    expect((await snapkeep.take()).state).toBe("failed");
    await snapkeep.runtime.copy();
    expect(there()).toEqual([...ids].sort());
    await proxy.clear();
    const [next = ""] = await takeDays(1);
    expect(there()).toEqual([pinned, next].sort());
    expect(there()).not.toContain(newest);
  });

  it("need an approval to become weaker if restores need one", async () => {
    const { id } = await save({ rules: { daily: 7, leastDays: 0 } });
    const cluster = (await snapkeep.execute("clusters.list", {})).clusters[0];
    expect(cluster?.id).toBe(clusterId);
    await snapkeep.stop();
    snapkeep = await startRuntime({
      consulAddress: proxy.address,
      dataFolder: snapkeep.dataFolder,
      env: { SNAPKEEP_RESTORE_APPROVAL: "second-person" },
    });
    await snapkeep.storeUsers(administrator);
    const fewer = { id, name: "second", rules: { daily: 3, leastDays: 0 } };
    const asked = await save(fewer);
    expect(asked.waiting).toBe(true);
    const daily = async () =>
      (await snapkeep.execute("copies.destinations", {})).destinations[0]?.rules?.daily;
    expect(await daily()).toBe(7);
    await snapkeep.execute(
      "approvals.agree",
      { id: asked.id },
      { ...administrator, userId: "u-bob", name: "bob" },
    );
    expect(await daily()).toBe(3);
    expect(
      (await snapkeep.execute("copies.saveDestination", { ...fewer, rules: { daily: 30, leastDays: 0 } }))
        .waiting,
    ).toBe(false);
  });
});
