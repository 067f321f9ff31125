import { rmSync } from "node:fs";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";

const consul = prepareConsul();
const dc = { clusterId, datacenter: "dc1" };
/** The value of each key in three snapshots. null deletes it. The first archive is lost. */
const writes: Record<string, readonly (string | null)[]> = {
  "app/timeout": [null, "2000", "2500"],
  "app/removed": [null, "last", null],
  "app/old": ["1111", "22", "333"],
  "app/constant": ["same"],
  "app/empty": [""],
};
let proxy: FaultProxy;
let snapkeep: TestRuntime;
const snapshotIds: string[] = [];

const put = (key: string, value: string | null) =>
  value === null
    ? callConsul(consul.target(), "DELETE", `/v1/kv/${key}`)
    : writeKey(consul.target(), key, value);
const compare = (key: string) => snapkeep.execute("datacenters.liveKey", { ...dc, key });

beforeAll(async () => {
  proxy = await startFaultProxy({ target: consul.address() });
  snapkeep = await startRuntime({ consulAddress: proxy.address, token: consul.target().token });
  for (const position of [0, 1, 2]) {
    for (const [key, { [position]: value }] of Object.entries(writes))
      if (value !== undefined) await put(key, value);
    snapshotIds.push((await snapkeep.take()).id);
    await snapkeep.runtime.summarize();
  }
  rmSync(snapkeep.archivePath(snapshotIds[0] ?? ""));
});
afterEach(() => proxy.clear());
afterAll(async () => {
  await snapkeep?.remove();
  await proxy?.stop();
});

it.each<[string, string, string | null, string, number | null]>([
  ["has its newest value", "app/timeout", "2500", "unchanged", 0],
  ["has another value of the same size", "app/timeout", "9999", "changed", null],
  ["has a value of another size", "app/timeout", "25", "changed", null],
  ["has an earlier value again", "app/timeout", "2000", "changed", 1],
  ["was written back to its newest value", "app/timeout", "2500", "unchanged", 0],
  ["was deleted", "app/timeout", null, "missing", null],
  ["is still deleted", "app/removed", null, "missing", null],
  ["exists again", "app/removed", "last", "added", 1],
  ["is empty", "app/empty", "", "unchanged", 0],
  ["is older than the archives on the disk", "app/constant", "same", "unchanged", 0],
])("a key that %s", async (_, key, value, state, versionPosition) => {
  await put(key, value);
  const timeline = await snapkeep.execute("datacenters.timeline", { ...dc, key });
  const versionId = versionPosition === null ? null : timeline.key?.versions?.rows[versionPosition]?.id;
  expect(await compare(key)).toEqual({ state, versionId, text: expect.any(String) });
});

it("other flags are a change, and the answer doesn't have the value", async () => {
  await callConsul(consul.target(), "PUT", "/v1/txn", [
    { KV: { Verb: "set", Key: "app/timeout", Value: btoa("2500"), Flags: 7 } },
  ]);
  const answer = await compare("app/timeout");
  expect(answer).toMatchObject({ state: "changed", versionId: null });
  expect(answer.text).not.toContain("2500");
});

it("a version that can't be read is called neither the same nor different", async () => {
  await put("app/old", "1111");
  expect(await compare("app/old")).toMatchObject({
    state: "changed",
    versionId: null,
    text: expect.stringContaining("could not compare it with 1 version"),
  });
});

it.each<[string, () => Promise<unknown>, string]>([
  ["Consul doesn't respond", () => proxy.hold("answer", { path: "/v1/txn" }), "Consul"],
  [
    "there is no leader",
    () => proxy.use({ kind: "answer-at-once", status: 500, text: "No cluster leader" }, { path: "/v1/txn" }),
    "No cluster leader",
  ],
])("Snapkeep can't tell if %s", async (_, breakConsul, text) => {
  await breakConsul();
  expect(await compare("app/constant")).toEqual({
    state: "unknown",
    versionId: null,
    text: expect.stringContaining(text),
  });
});

it.each(["app/", "app/never"])("%s has no versions to compare", async (name) => {
  expect(await compare(name)).toMatchObject({ state: "unknown" });
});

it("Snapkeep can't tell if the newest version can't be read", async () => {
  await put("app/old", "333");
  rmSync(snapkeep.archivePath(snapshotIds[2] ?? ""));
  expect(await compare("app/old")).toMatchObject({ state: "unknown", versionId: null });
});

it("a key that the saved token can't read isn't called missing", async () => {
  const token = await consul.tokenWith('operator = "read"');
  const limited = await startRuntime({ consulAddress: consul.address(), token });
  try {
    await limited.take({ token: consul.target().token });
    expect(await limited.execute("datacenters.liveKey", { ...dc, key: "app/constant" })).toMatchObject({
      state: "unknown",
      text: "The cluster's saved token can't read this key.",
    });
  } finally {
    await limited.remove();
  }
});
