import { rmSync, writeFileSync } from "node:fs";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { callConsul, fetchArchive } from "#testing/consul-http.ts";
import { deleteTree, partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { openPipelineFixture, type PipelineFixture } from "#testing/fixtures/pipeline-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { userWith } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import type { FolderChanges, FolderLog } from "./contract.ts";

let fixture: PipelineFixture;
beforeAll(async () => {
  fixture = await openPipelineFixture();
});
afterEach(() => fixture.proxy.clear());
afterAll(() => fixture?.close());

const listKeys = (changes: FolderChanges | null) =>
  changes?.keys.map(({ change, text }) => `${change} ${text}`);
const listSteps = ({ rows }: FolderLog) => rows.filter((row) => row.type === "snapshot");
const countValueEntries = async () =>
  (await fixture.snapkeep.execute("audit.list", { action: "folder.values", outcome: "ok" })).rows.length;

it("names the keys of each step and of now, and leaves out neighbours, locks and rewritten values", async () => {
  await fixture.take();
  await fixture.write({ "shop/level": "info", "shop/old": "1", "shop/same": "1" });
  const first = await fixture.take();
  await fixture.write({ "shop/same": "1", "shop-admin/a": "1", ...fixture.slashedKeys });
  const { ID } = await callConsul<{ ID: string }>(fixture.target, "PUT", "/v1/session/create", {});
  await callConsul(fixture.target, "PUT", `/v1/kv/shop/leader?acquire=${ID}`, "a");
  await fixture.take(undefined, "not before a step");
  const noted = await fixture.take(undefined, "before 43");
  await fixture.write({ "shop/level": "warn", "shop/new": "1" });
  await deleteTree(fixture.target, "shop/old");
  const second = await fixture.take();
  await fixture.write({ "shop/level": "debug", "shop/same": "1" });

  const log = await fixture.readLog({ folder: "shop/" }, userWith("viewer"));
  expect(log.now).toMatchObject({ before: { snapshotId: second }, locks: 1, problem: null });
  expect(listKeys(log.now)).toEqual(["changed shop/level"]);
  expect(listSteps(log).map((row) => [row.id, listKeys(row)])).toEqual([
    [second, ["changed shop/level", "added shop/new", "removed shop/old"]],
    [noted, []],
    [first, ["added shop/level", "added shop/old", "added shop/same"]],
  ]);
  expect(await countValueEntries()).toBe(0);

  await fixture.write({ "shop/level": "warn" });
  await callConsul(fixture.target, "PUT", `/v1/kv/shop/other-leader?acquire=${ID}`, "b");
  const steps = listSteps(await fixture.readLog({ folder: "shop/" }));
  expect(steps.map(({ isSameAsNow }) => isSameAsNow)).toEqual([true, false, false]);
});

it("has a folder that only a labelled file has, which can be reverted to it", async () => {
  await fixture.write({ "legacy/host": "mail" });
  const archive = await fetchArchive(fixture.target);
  await deleteTree(fixture.target, "legacy/");
  await fixture.take();
  const fileId = await uploadArchive(fixture.snapkeep, archive, fixture.dc);
  const [step] = listSteps(await fixture.readLog({ folder: "legacy/" }));
  expect(step).toMatchObject({ before: { snapshotId: fileId }, counts: { removed: 1 } });
  expect((await fixture.plan("legacy/", fileId)).counts.create).toBe(1);
});

it("shows values to restorers, with secrets redacted and an audit entry", async () => {
  await fixture.write({ "db/url": "postgres://app:hunter2secret@old/db", "db/password": "one" });
  await fixture.take();
  await fixture.write({
    "db/url": "postgres://app:hunter2secret@new/db",
    "db/password": "two",
    "db/pool": "5",
  });
  const id = await fixture.take();
  await fixture.write({ "db/pool": "50" });
  const input = { folder: "db/", values: true, masked: true };
  expect(await refusal(fixture.readLog(input, userWith("viewer")))).toMatch(/^forbidden/);
  const log = await fixture.readLog(input);
  const toBase64 = (text: string) => Buffer.from(text).toString("base64");
  expect(log.now?.keys[0]?.values).toMatchObject({
    before: { value: { base64: toBase64("5") } },
    after: { value: { base64: toBase64("50") } },
  });
  expect(listSteps(log)[0]?.keys.map(({ values }) => values?.after?.value.state)).toEqual([
    "closed",
    "open",
    "masked",
  ]);
  expect(await countValueEntries()).toBe(1);

  await askRecords(
    fixture.snapkeep.dataFolder,
    'UPDATE "Snapshot" SET "awayAt" = "takenAt" WHERE "id" = ?',
    id,
  );
  expect(listSteps(await fixture.readLog({ ...input, step: id }))[0]).toMatchObject({
    counts: { added: 1, changed: 2 },
    valuesProblem: expect.stringContaining(`${id} is only in a destination`),
  });
  await askRecords(fixture.snapkeep.dataFolder, 'UPDATE "Snapshot" SET "awayAt" = NULL');
});

it("pages its steps and their keys without gaps, and has at most five steps with values", async () => {
  await fixture.take();
  const ids: string[] = [];
  for (let step = 0; step < 7; step += 1) {
    const names = Array.from({ length: step === 0 ? 1_200 : 1 }, (_, at) => [`big/${at}`, `${step}`]);
    await fixture.write(Object.fromEntries(names));
    ids.unshift(await fixture.take());
  }
  const first = await fixture.readLog({ folder: "big/", values: true });
  const second = await fixture.readLog({ folder: "big/", values: true, cursor: first.nextCursor ?? "" });
  expect([first, second].map((page) => listSteps(page).map(({ id }) => id))).toEqual([
    ids.slice(0, 5),
    ids.slice(5),
  ]);
  expect([second.now, second.nextCursor]).toEqual([null, null]);
  let step = listSteps(second).at(-1);
  expect(step?.counts.added).toBe(1_200);
  const names = listKeys(step ?? null) ?? [];
  while (step?.keysCursor) {
    [step] = listSteps(await fixture.readLog({ folder: "big/", step: step.id, cursor: step.keysCursor }));
    names.push(...(listKeys(step ?? null) ?? []));
  }
  expect([names.length, new Set(names).size, step?.counts.added]).toEqual([1_200, 1_200, 1_200]);
});

it("continues the keys of now after a new snapshot without listing the folder again, and refuses a wrong cursor", async () => {
  const before = await fixture.take();
  const folder = "paged/";
  await fixture.write(Object.fromEntries(Array.from({ length: 1_200 }, (_, at) => [folder + at, "1"])));
  let { now } = await fixture.readLog({ folder });
  const cursor = now?.keysCursor ?? "";
  const names = listKeys(now) ?? [];
  const id = await fixture.take();
  await fixture.proxy.use(
    { kind: "answer-at-once", status: 500, text: "no list" },
    { path: /^\/v1\/kv\/paged/ },
  );
  while (now?.keysCursor) {
    ({ now } = await fixture.readLog({ folder, step: "now", cursor: now.keysCursor }));
    expect(now).toMatchObject({ before: { snapshotId: before }, counts: { added: 1_200 }, problem: null });
    names.push(...(listKeys(now) ?? []));
  }
  expect([names.length, new Set(names).size]).toEqual([1_200, 1_200]);

  for (const input of [
    { step: "now", cursor: "nonsense" },
    { step: id, cursor },
    { step: "now", cursor, folder: "big/" },
    { cursor },
    { cursor: Buffer.from("1").toString("base64url") },
  ])
    expect(await refusal(fixture.readLog({ folder, ...input }))).toMatch(/^invalid_input/);
});

it("says which of the folder's notes a step follows, also from before since, and shows no other team's note", async () => {
  const folder = "notes/orders/";
  const orders = await fixture.createFolderToken(folder);
  const payments = await fixture.createFolderToken("notes/payments/");
  await fixture.write({ "notes/orders/url": "old" });
  await fixture.take();
  const noted = await fixture.take(orders, "orders 43");
  await fixture.take(payments, "payments 6");
  fixture.jumpAhead(2 * hourMs);
  await fixture.write({ "notes/orders/url": "bad" });
  const follows = { snapshotId: noted, note: "orders 43" };
  expect((await fixture.readLog({ folder, since: "1h" })).now).toMatchObject({ follows });
  const deployed = await fixture.take(payments, "payments 7");
  await fixture.write({ "notes/orders/url": "manual" });
  const later = await fixture.take(orders, "orders 44");

  const steps = [
    { id: later, note: "orders 44", follows: null },
    { id: deployed, note: null, byName: null, follows },
  ];
  for (const caller of [userWith("viewer"), orders]) {
    const log = await fixture.readLog({ folder }, caller);
    expect(listSteps(log).slice(0, 3)).toMatchObject([
      ...steps,
      { id: noted, note: "orders 43", isForFolder: true },
    ]);
    expect(JSON.stringify(log)).not.toContain("payments");
    expect(listSteps(await fixture.readLog({ folder, since: "1h" }, caller))).toMatchObject(steps);
  }
  const subfolder = `${folder}db/`;
  await fixture.write({ [`${subfolder}url`]: "1" });
  const stranger = await fixture.createFolderToken(subfolder);
  await fixture.take(await fixture.createFolderToken(folder), "orders 49");
  expect(JSON.stringify(await fixture.readLog({ folder: subfolder }, stranger))).not.toContain("orders 4");
});

it("tells a folder that never had keys from a deleted one, and from one that is newer than the latest snapshot", async () => {
  await fixture.write({ "gone/a": "1", "fresh-admin/a": "1" });
  await fixture.take();
  await deleteTree(fixture.target, "gone/");
  await fixture.take();
  fixture.jumpAhead(2 * hourMs);
  expect((await fixture.readLog({ folder: "gone/", since: "1h" })).now).toMatchObject({ keyCount: 0 });
  expect(await refusal(fixture.readLog({ folder: "fresh/" }))).toMatch(/^not_found: No such folder/);

  await fixture.write({ "fresh/a": "1" });
  for (const key of ["fresh", "fresh/"])
    expect(await fixture.snapkeep.execute("datacenters.timeline", { ...fixture.dc, key })).toMatchObject({
      rows: [],
      key: { folder: "fresh/", existsNow: true },
    });
  const readNow = async () => (await fixture.readLog({ folder: "fresh/", values: true })).now;
  const first = await readNow();
  expect(first?.keys).toMatchObject([
    { change: "added", values: { after: { value: { base64: btoa("1") } } } },
  ]);
  expect((await readNow())?.revision).toBe(first?.revision);
  await fixture.write({ "fresh/a": "2" });
  expect((await readNow())?.revision).not.toBe(first?.revision);
});

it("compares the first step since a time with the snapshot before that time", async () => {
  await fixture.write({ "since/a": "1", "since/b": "1" });
  await fixture.take();
  fixture.jumpAhead(2 * hourMs);
  const empty = await fixture.readLog({ folder: "since/", since: "1h" });
  expect(empty).toMatchObject({ now: { problem: null, keys: [] }, rows: [], hasEarlier: true });
  await fixture.write({ "since/a": "2" });
  await fixture.take();
  const log = await fixture.readLog({ folder: "since/", since: "1h" });
  expect(listSteps(log).map(listKeys)).toEqual([["changed since/a"]]);
});

it("puts the restores that wrote in the folder between the steps, and tells a token nothing about other users", async () => {
  const token = await fixture.createFolderToken("team/a/");
  await fixture.write({ "team/a/x": "1", "team/b/x": "1", "team/b/y": "1" });
  const own = await fixture.take(token, "our note");
  const restores = partialRestoreWords(() => fixture.snapkeep, own);
  await fixture.write({ "team/a/x": "2", "team/b/x": "2" });
  const foreign = await fixture.take(await fixture.createFolderToken("team/b/"), "their note");
  const partial = await restores.apply((await restores.plan([{ prefix: "team/" }])).id);
  await fixture.write({ "team/a/x": "3", "team/b/y": "3" });
  await restores.apply((await restores.plan([{ prefix: "team/b/" }])).id);
  const revert = await fixture.apply((await fixture.plan("team/a/", own, token)).id, token);

  const listRestores = ({ rows }: FolderLog) => rows.filter((row) => row.type === "restore");
  const ownRow = {
    kind: "revert",
    id: revert.id,
    keyCount: 1,
    byName: "api:ci",
    reason: "smoke test failed",
  };
  const forUsers = await fixture.readLog({ folder: "team/a/" });
  expect(listRestores(forUsers)).toMatchObject([
    ownRow,
    { kind: "partial", id: partial.id, keyCount: 1, byName: "ada" },
  ]);
  const forToken = await fixture.readLog({ folder: "team/a/" }, token);
  expect(listRestores(forToken)).toMatchObject([
    ownRow,
    { kind: "partial", id: null, byName: null, reason: null },
  ]);
  expect(listSteps(forToken).filter(({ id }) => id === foreign || id === own)).toMatchObject([
    { id: foreign, note: null, byName: null, isSameAsNow: false },
    { id: own, note: "our note", isSameAsNow: true },
  ]);
  expect(JSON.stringify(forToken)).not.toMatch(/team\/b|their note|"ada"|a test/);
});

it("names the snapshots that it can't read, and their changes go to the next step", async () => {
  await fixture.write({ "gap/a": "1" });
  await fixture.take();
  await fixture.write({ "gap/b": "1" });
  const damaged = await fixture.take();
  await fixture.write({ "gap/c": "1" });
  const next = await fixture.take();
  await fixture.snapkeep.runtime.summarize();
  const archive = fixture.snapkeep.archivePath(damaged);
  writeFileSync(archive.replace(/snap$/, "contents"), "damaged");
  rmSync(archive);
  const { rows } = await fixture.readLog({ folder: "gap/" });
  expect(rows.slice(0, 2)).toMatchObject([
    { id: next, counts: { added: 2 } },
    { type: "unread", count: 1 },
  ]);
});

it.each([
  ["an error", { kind: "answer-at-once", status: 500, text: "server-7 is sad" }],
  ["a denied list", { kind: "answer-at-once", status: 403, text: "Permission denied by server-7" }],
  [
    "a filtered list",
    { kind: "change-response-headers", set: { "X-Consul-Results-Filtered-By-ACLs": "true" } },
  ],
] as const)("doesn't take %s for deleted keys or for the same folder", async (_, fault) => {
  await fixture.write({ "down/a": "1" });
  await fixture.take();
  const token = await fixture.createFolderToken("down/");
  await fixture.proxy.use(fault, { path: /^\/v1\/kv\/down/ });
  const log = await fixture.readLog({ folder: "down/" }, token);
  expect(log.now).toMatchObject({ keys: [], problem: expect.stringContaining("audit log") });
  expect(JSON.stringify(log)).not.toContain("server-7");
  expect(
    (await fixture.snapkeep.auditRows()).findLast(({ action }) => action === "folder.log")?.outcome,
  ).toBe("failed");
});
