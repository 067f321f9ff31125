import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { createTestKvRecord, makeIndex } from "#testing/data/contents-index.ts";
import { partialRestoreWords, readTree } from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";

const dc = { clusterId, datacenter: "dc1" };
const deep = `${"d/".repeat(60_000)}k`;
const long = Array.from({ length: 25 }, (_, at) => `long/${"A".repeat(400_000)}${at}/password`);
const note = /…\[shortened: \d+ bytes, \w{24}\]$/;
const bytesOf = (answer: unknown): number => JSON.stringify(answer).length;

let consul: SingleServer;
let snapkeep: TestRuntime;
let id: string;

const write = (Verb: string, Key: string) =>
  callConsul(
    consul.target(),
    "PUT",
    "/v1/txn",
    Buffer.from(JSON.stringify([{ KV: { Verb, Key, Value: "eA==" } }])),
  );
const losses = async () => {
  await snapkeep.runtime.checkLive();
  return (await snapkeep.execute("losses.list", {})).datacenters.flatMap((one) => one.losses);
};

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  for (const key of [deep, ...long]) await write("set", key);
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
  id = (await snapkeep.takeScheduled()).id;
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

it("names of 400 kB are listed shortened, page by page, and their values are redacted", async () => {
  // The index of an earlier version has the names in full.
  const facts = {
    stateSha256: (await snapkeep.execute("snapshots.get", { id })).stateSha256 ?? "",
    lastIndex: 1,
  };
  const earlier = makeIndex(
    long.slice(0, 2).map((key) => createTestKvRecord(key)),
    { facts, keepsLongKeys: true },
  );
  writeFileSync(path.join(snapkeep.dataFolder, "archives", `${id}.contents`), earlier);
  const query = { id, path: "long/", limit: 20 };
  const first = await snapkeep.execute("contents.children", query);
  const last = await snapkeep.execute("contents.children", { ...query, cursor: first.nextCursor ?? "" });
  expect(bytesOf(first)).toBeLessThan(600_000);
  expect(new Set([...first.rows, ...last.rows].map(({ name }) => name.match(note)?.[0])).size).toBe(25);
  for (const keyId of [first.rows[0]?.path.keyId, Buffer.from(deep).toString("base64url")]) {
    expect((await snapkeep.execute("contents.value", { id, keyId })).value.state).toBe("closed");
    expect(await snapkeep.execute("contents.revealValue", { id, keyId, reason: "test" })).toMatchObject({
      base64: "eA==",
    });
  }
});

it("a key with 60,000 folder levels is only missing once it is deleted, and comes back under its full name", async () => {
  expect(await losses()).toEqual([]);
  await write("delete", deep);
  expect(await losses()).toMatchObject([{ count: 1 }]);
  await snapkeep.takeScheduled();
  await snapkeep.runtime.summarize();
  const { missing } = await snapkeep.execute("changes.list", dc);
  expect(missing?.places).toMatchObject([{ keys: 1, text: expect.stringMatching(note) }]);
  const selections = [{ keyId: missing?.places[0]?.keyId ?? "" }, { prefix: "long/" }];
  const { plan, items, apply } = partialRestoreWords(() => snapkeep, id);
  const planned = await plan(selections);
  expect(bytesOf(await items(planned.id))).toBeLessThan(600_000);
  expect(await apply(planned.id)).toMatchObject({ state: "applied" });
  expect([...(await readTree(consul.target(), "d/")).keys()].map((key) => key === deep)).toEqual([true]);
});

it("a name of 5 MB can be browsed and compared", async () => {
  const records = [{ type: 2, value: kvsEntry("x".repeat(5_000_000), Buffer.from("x"), 9) }];
  const snapshotId = await uploadArchive(snapkeep, writeArchive({ records }), dc);
  const { rows } = await snapkeep.execute("contents.children", { id: snapshotId });
  expect(rows).toMatchObject([{ name: expect.stringMatching(note) }]);
  const comparison = await snapkeep.execute("comparisons.start", {
    a: { snapshotId },
    b: { snapshotId: id },
  });
  await waitFor(
    "the comparison",
    async () => (await snapkeep.execute("comparisons.get", comparison)).state === "ready" || null,
  );
  const page = await snapkeep.execute("comparisons.differences", {
    id: comparison.id,
    kind: "kv",
    pattern: "x*",
  });
  expect(page.rows).toMatchObject([{ label: rows[0]?.name, change: "removed" }]);
  expect(
    bytesOf(await snapkeep.execute("comparisons.differences", { id: comparison.id, kind: "kv" })),
  ).toBeLessThan(600_000);
});
