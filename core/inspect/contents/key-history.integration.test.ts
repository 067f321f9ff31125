import { rmSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import { writeKeys } from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
const ids: string[] = [];
const take = async () => ids.push((await snapkeep.take()).id);
const remove = (key: string) => callConsul(consul.target(), "DELETE", `/v1/kv/${key}?recurse`);
const history = (name: string) =>
  snapkeep.execute("contents.history", { clusterId, datacenter: "dc1", name });
const stepsOf = async (name: string) =>
  (await history(name)).steps.map(({ change, snapshotId, keys }) => [change, ids.indexOf(snapshotId), keys]);

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
  await writeKey(consul.target(), "payments/gateway/url", "https://one");
  await take();
  await writeKey(consul.target(), "payments/gateway/limits", "200");
  await writeKey(consul.target(), "payments/gateway/url", "https://two");
  await take();
  await take();
  await remove("payments/gateway/");
  await take();
  await writeKey(consul.target(), "payments/gateway/url", "https://two");
  await take();
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

it("shows when the keys of a folder were added and removed, and which snapshot had it last", async () => {
  expect(await stepsOf("payments/gateway/")).toEqual([
    ["added", 4, 1],
    ["removed", 3, 0],
    ["changed", 1, 2],
    ["first", 0, 1],
  ]);
  expect(await history("payments/gateway/")).toMatchObject({
    kind: "folder",
    last: { snapshotId: ids[4], isNewest: true, keys: 1 },
    // The folder exists again, without one of its keys.
    missing: { keys: 1, of: 2, last: { snapshotId: ids[2] } },
    snapshots: 5,
    unread: 0,
  });
});

it("shows when a key was written, even if its value has the same length", async () => {
  expect(await stepsOf("payments/gateway/url")).toEqual([
    ["added", 4, 1],
    ["removed", 3, 0],
    ["changed", 1, 1],
    ["first", 0, 1],
  ]);
  expect(await history("payments/gateway/limits")).toMatchObject({
    kind: "key",
    last: { snapshotId: ids[2], isNewest: false },
    steps: [
      { change: "removed", before: { snapshotId: ids[2] } },
      { change: "added", snapshotId: ids[1] },
    ],
  });
});

it("treats the start of names as a folder, and reports that a key never existed", async () => {
  expect(await history("payments/gate")).toMatchObject({ kind: "folder", last: { keys: 1 } });
  expect(await history("nothing/like/this")).toMatchObject({ last: null, steps: [], snapshots: 5 });
});

it("skips and counts a snapshot without its index", async () => {
  // The latest snapshot would get a new index from its archive.
  const archive = snapkeep.archivePath(ids[4] ?? "");
  for (const file of [archive, archive.replace(/snap$/, "contents")]) rmSync(file);
  expect(await history("payments/gateway/")).toMatchObject({
    last: { snapshotId: ids[2], isNewest: false },
    snapshots: 4,
    unread: 1,
  });
});

it("keys and folders can be searched exactly, too", async () => {
  const id = ids[1] ?? "";
  const { rows } = await snapkeep.execute("contents.children", { id, path: "payments/gateway/" });
  expect(rows.map(({ name }) => name)).toEqual(["limits", "url"]);
  const { value } = await snapkeep.execute("contents.value", { id, key: "payments/gateway/url" });
  expect(value).toMatchObject({ state: "open", base64: Buffer.from("https://two").toString("base64") });
});

it.each([3, 600])("shows a write that keeps the value's length in a folder of %i keys", async (count) => {
  const folder = `hosts-${count}/`;
  const keys = Array.from({ length: count }, (_, n) => ({ key: `${folder}${n}`, value: "10.0.0.5" }));
  await writeKeys(consul.target(), keys);
  const first = (await take()) - 1;
  await take();
  await writeKey(consul.target(), `${folder}1`, "10.9.0.5");
  await take();
  await take();
  expect(await stepsOf(folder)).toEqual([
    ["changed", first + 2, count],
    ["added", first, count],
  ]);
});
