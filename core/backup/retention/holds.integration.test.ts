import { renameSync, statSync } from "node:fs";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";

let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let passedMs: number;
let folder: string;
/** The disk space for archives in bytes; null: enough. */
let diskBytes: number | null;
let ids: string[];
const begin = Date.parse("2027-03-01T12:00:00Z");

const sizeOf = (id: string): number => statSync(snapkeep.archivePath(id)).size;
const stored = () => snapkeep.archiveFiles().map((name) => name.replace(".snap", ""));
/** The sizes of archives differ by some bytes, which must not affect how many are deleted. */
const halfAnArchive = () => Math.floor(sizeOf(ids[0] ?? "") / 2);
const storedBytes = () => stored().reduce((sum, id) => sum + sizeOf(id), 0);
const left = async () => (await snapkeep.listRows()).map(({ id }) => id).reverse();
const lastText = async () => (await snapkeep.execute("retention.list", {})).places[0]?.lastRun?.text;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
});
beforeEach(async () => {
  await proxy.clear();
  passedMs = 0;
  diskBytes = null;
  folder = makeTempFolder("snapkeep-copies-");
  snapkeep = await startRuntime({
    consulAddress: proxy.address,
    clock: { nowMs: () => begin + passedMs, monotonicMs: () => performance.now() + passedMs },
    aroundStore: (store) => ({
      ...store,
      readFreeBytes: async () => (diskBytes === null ? store.readFreeBytes() : diskBytes - storedBytes()),
    }),
  });
  const config = { kind: "folder", path: folder } as const;
  await snapkeep.execute("copies.saveDestination", { encryption: "none", name: "second disk", config });
  await snapkeep.execute("retention.save", { clusterId, last: 2, leastDays: 0 });
  ids = [];
  // The destination is unavailable, so nothing is copied.
  renameSync(folder, `${folder}.away`);
  for (let count = 0; count < 6; count += 1) {
    passedMs += hourMs;
    ids.push((await snapkeep.takeIndexed()).id);
  }
});
afterEach(async () => {
  await snapkeep.remove();
  removeTempFolder(folder);
  removeTempFolder(`${folder}.away`);
});
afterAll(async () => {
  await proxy?.stop();
  await consul?.stop();
});

it("the preview and a snapshot's page don't announce the deletion of snapshots on hold", async () => {
  const preview = async () =>
    (await snapkeep.execute("retention.preview", { clusterId, last: 2, cron: "none" })).now;
  expect(await preview()).toEqual({ kept: 6, held: 4, deleted: 0, freedBytes: 0 });
  expect((await snapkeep.execute("retention.why", { id: ids[0] ?? "" })).text).toContain(
    "until they have a copy",
  );
  renameSync(`${folder}.away`, folder);
  passedMs += hourMs;
  await snapkeep.runtime.copy();
  expect(await preview()).toMatchObject({ kept: 2, held: 0, deleted: 4 });
});

it("snapshots without a first copy stay for two weeks, or until they have one", async () => {
  await snapkeep.runtime.sweep();
  expect(await left()).toEqual(ids);
  expect(await lastText()).toBe("Some snapshots are kept until they have a copy, for up to 14 days.");
  renameSync(`${folder}.away`, folder);
  passedMs += hourMs;
  await snapkeep.runtime.copy();
  await snapkeep.runtime.sweep();
  expect(await left()).toEqual(ids.slice(-2));
});

it("if there is no space for the next snapshot, the oldest ones that no rule keeps are deleted, but no more than needed", async () => {
  const [oldest = ""] = ids;
  await snapkeep.execute("snapshots.pin", { id: oldest, pinned: true });
  diskBytes = storedBytes() + halfAnArchive();
  await snapkeep.runtime.sweep();
  // Twice the size of the next archive, because its index needs space, too.
  expect(await left()).toEqual([oldest, ...ids.slice(3)]);
  expect(await lastText()).toContain("The archive disk was full");
  await snapkeep.runtime.sweep();
  expect(await left()).toEqual([oldest, ...ids.slice(3)]);
});

it("snapshots protected by a failed attempt are deleted last, and the latest good one never", async () => {
  await proxy.use({ kind: "answer-at-once", status: 500, text: "No leader" }, { path: "/v1/snapshot" });
  passedMs += hourMs;
  const failed = await snapkeep.takeIndexed();
  passedMs += 15 * dayMs;
  await snapkeep.runtime.sweep();
  expect(await left()).toEqual([...ids, failed.id]);
  expect(await lastText()).toContain("The latest snapshot failed.");
  diskBytes = storedBytes() + halfAnArchive();
  await snapkeep.runtime.sweep();
  expect(await left()).toEqual([...ids.slice(2), failed.id]);
  // Deleting all allowed snapshots doesn't free enough space.
  diskBytes = 0;
  await snapkeep.runtime.sweep();
  await snapkeep.runtime.sweep();
  expect(await left()).toEqual([...ids.slice(-2), failed.id]);
});
