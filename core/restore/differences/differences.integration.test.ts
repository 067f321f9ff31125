import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { restoreActions } from "#core/platform/audit/names.ts";
import { aclWords } from "#testing/consul/consul-acls.ts";
import { holdLock } from "#testing/consul/rebuilt-cluster.ts";
import { type ConsulTarget, callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import {
  deleteTree,
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  readTree,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { administrator, clusterId, userWith } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { DifferenceSelection } from "./contract.ts";
import { listItemIds } from "./names.ts";

const keyCount = 260;
const dc = { clusterId, datacenter: "dc1" };
let fixture: PartialRestoreFixture;

const writeEntry = (target: ConsulTarget, Name: string, Protocol: string) =>
  callConsul(target, "PUT", "/v1/config", { Kind: "service-defaults", Name, Protocol });
const readEntries = () => callConsul(fixture.target, "GET", "/v1/config/service-defaults");
const readValues = async () => [
  ...new Set([...(await readTree(fixture.target, "shop/config/")).values()].map(({ value }) => `${value}`)),
];

async function deploy(target: ConsulTarget, value: string, protocol: string): Promise<void> {
  await writeKeys(
    target,
    Array.from({ length: keyCount }, (_, n) => ({ key: `shop/config/${n}`, value })),
  );
  await writeKey(target, "safe/logical/1", value);
  await writeEntry(target, "shop", protocol);
}

async function compare(live = dc) {
  const { execute } = fixture.snapkeep();
  const ref = await execute("comparisons.start", { a: { snapshotId: fixture.snapshotId }, b: live });
  await waitFor("the comparison", async () => (await execute("comparisons.get", ref)).summary);
  const plan = async (selection: DifferenceSelection = {}, caller = administrator) =>
    fixture.settled(
      (await execute("recoveries.planDifferences", { ...ref, ...dc, ...selection }, caller)).id,
    );
  return { ...(await execute("comparisons.restorable", ref)), ...ref, plan };
}

beforeAll(async () => {
  let issuedId = "";
  fixture = await openPartialRestoreFixture(async (target) => {
    await deploy(target, "good", "http");
    for (const key of ["safe/core/keyring", "shop/größe", "shop/owner"]) await writeKey(target, key, "old");
    await holdLock(target, "dc1-server-1", "shop/leader");
    issuedId = (await aclWords(target).token([], [], { Description: "_nomad_si web" })).AccessorID;
  });
  const { target } = fixture;
  await deploy(target, "bad", "tcp");
  for (const key of ["shop/größe", "shop/leader"]) await deleteTree(target, key);
  for (const key of ["new/a", "new/b", "new/c", "second/core/keyring"]) await writeKey(target, key, "new");
  await writeEntry(target, "added", "grpc");
  await aclWords(target).remove(`token/${issuedId}`);
});
afterAll(() => fixture?.close());

it("the outline has every difference once, and its rows have the IDs that a plan takes", async () => {
  const { execute } = fixture.snapkeep();
  const { id, groups } = await compare();
  const request = { id, by: "restore" as const };
  const { folders, total } = await execute("comparisons.outline", request);
  expect(folders.reduce((sum, { count }) => sum + count, 0)).toBe(total);
  expect((await execute("comparisons.outline", { id })).total).toBe(total);
  for (const group of groups) {
    expect(folders.find(({ groupId }) => groupId === group.id)).toMatchObject({
      title: group.title,
      count: group.removed + group.changed + group.added,
      itemIds: [...listItemIds(group.itemRanges)],
    });
  }
  expect(folders.find(({ reason }) => reason === "locks")?.rows).toMatchObject([{ label: "shop/leader" }]);

  const folder = folders.find(({ title }) => title === "shop/config/");
  const rest = { ...request, folder: folder?.id ?? "", from: folder?.rows.length };
  const rows = [...(folder?.rows ?? []), ...(await execute("comparisons.folderRows", rest)).rows];
  expect(new Set(rows.map(({ label }) => label)).size).toBe(keyCount);
  expect(rows.map(({ itemId }) => itemId)).toEqual(folder?.itemIds);
  expect(rows.slice(0, 100).map(({ itemId, label }) => ({ id: itemId, label }))).toEqual(
    groups[folder?.groupId ?? -1]?.items.map((item) => ({ id: item.id, label: item.label })),
  );

  const filtered = await execute("comparisons.outline", { ...request, pattern: "shop/config/99" });
  expect(filtered).toMatchObject({
    total,
    folders: [{ id: folder?.id, size: keyCount, count: 1, itemIds: [rows.at(-1)?.itemId] }],
  });
});

it("a search that starts no key looks inside the names, if it is asked to", async () => {
  const { execute } = fixture.snapkeep();
  const { id } = await compare();
  const search = async (pattern: string, keyMatch?: "auto") => {
    const { folders } = await execute("comparisons.outline", { id, pattern, keyMatch });
    return folders.flatMap(({ rows }) => rows.map(({ label }) => label));
  };
  expect(await search("größe")).toEqual([]);
  expect(await search("größe", "auto")).toEqual(["shop/größe"]);
  expect(await search("gr?ße", "auto")).toEqual([]);
  // Several other keys have an n inside their name.
  expect((await search("n", "auto")).filter((name) => /^(new|shop|second)\//.test(name))).toEqual([
    "new/a",
    "new/b",
    "new/c",
  ]);
  // A record that has the text doesn't keep the keys from being found.
  expect(await search("/a", "auto")).toEqual(
    expect.arrayContaining(["new/a", expect.stringContaining("added")]),
  );

  // The config entry shop isn't in the folder shop/, so that the folder's export would lack it.
  const shop = await execute("comparisons.outline", { id, pattern: "shop", keyMatch: "auto" });
  expect(shop.keyFolder).toBeUndefined();
  expect(shop.search?.kinds.map(({ kind }) => kind)).toEqual(["kv", "config-entry"]);

  const request = { id, pattern: "config/1" };
  const { folders, keyMatch } = await execute("comparisons.outline", { ...request, keyMatch: "auto" });
  const { rows } = await execute("comparisons.folderRows", {
    ...request,
    keyMatch,
    folder: folders[0]?.id ?? "",
  });
  expect(rows).toHaveLength(111);
});

it("restores exactly the listed differences in one plan, and undoes them", async () => {
  const { groups, leftOut, plan } = await compare();
  expect(groups.filter(({ action }) => action === "restore")).toMatchObject([
    { title: "shop/config/", changed: keyCount },
    { title: "shop/", removed: 1, items: [{ label: "shop/größe" }] },
    { title: "Config entries", changed: 1 },
  ]);
  expect(Object.fromEntries(leftOut.map(({ reason, count }) => [reason, count]))).toMatchObject({
    locks: 1,
    vault: 2,
    issuedTokens: 1,
  });
  await writeKey(fixture.target, "shop/owner", "later");

  const { id } = await plan();
  expect(await fixture.apply(id)).toMatchObject({
    state: "applied",
    warnings: [],
    counts: { create: 1, update: keyCount + 1, delete: 0 },
  });
  expect(await readValues()).toEqual(["good"]);
  expect(await readEntries()).toMatchObject([{ Name: "added" }, { Protocol: "http" }]);
  const others = ["shop/owner", "new/a", "safe/logical/1", "shop/leader"];
  expect(await Promise.all(others.map((key) => readKey(fixture.target, key)))).toEqual([
    "later",
    "new",
    "bad",
    null,
  ]);
  for (const q of ["shop/config/", "service-defaults/shop"]) {
    const { rows } = await fixture.snapkeep().execute("audit.list", { q, action: restoreActions });
    expect(rows[0], q).toMatchObject({ actorName: "ada", targetId: id });
  }

  expect(await fixture.undo(id)).toMatchObject({ state: "undone" });
  expect(await readValues()).toEqual(["bad"]);
});

it("doesn't compare with a change of another datacenter, which the caller may not see", async () => {
  const snapkeep = fixture.snapkeep();
  const archive = readFileSync(new URL("../../../testing/consul-snapshots/1.8.7/full.snap", import.meta.url));
  const changedIn = await uploadArchive(snapkeep, archive, { clusterId: null, datacenter: null });
  await snapkeep.waitForSnapshot(changedIn);
  const { id } = await compare();
  await expect(snapkeep.execute("comparisons.restorable", { id, changedIn })).rejects.toMatchObject({
    code: "not_found",
  });
  await expect(
    snapkeep.execute("comparisons.restorable", { id, changedIn, view: "undo" }),
  ).rejects.toMatchObject({ code: "not_found" });
  await expect(
    snapkeep.execute("comparisons.outline", { id, changedIn, by: "restore" }),
  ).rejects.toMatchObject({
    code: "not_found",
  });
});

it("deletes additions on request, and neither that nor its undo overwrites a later write", async () => {
  const { groups, plan } = await compare();
  const { id } = await plan({ groups: groups.filter(({ added }) => added > 0).map((group) => group.id) });
  await writeKey(fixture.target, "new/b", "later");
  expect(await fixture.apply(id)).toMatchObject({
    state: "partial",
    counts: { delete: 4, applied: 3 },
    outcomeText: expect.stringContaining("3 of 4 restored or deleted."),
    missing: { names: ["new/b"] },
  });
  expect([...(await readTree(fixture.target, "new/")).keys()]).toEqual(["new/b"]);
  expect(await readEntries()).toMatchObject([{ Name: "shop" }]);

  await writeKey(fixture.target, "new/c", "later");
  expect(await fixture.undo(id)).toMatchObject({ counts: { undone: 2, undoConflict: 1 } });
  expect(await readKey(fixture.target, "new/a")).toBe("new");
  expect(await readKey(fixture.target, "new/c")).toBe("later");
  expect(await readEntries()).toMatchObject([{ Name: "added", Protocol: "grpc" }, { Name: "shop" }]);
});

it("skips and names what has changed while the list was open", async () => {
  const { target } = fixture;
  const { groups, plan } = await compare();
  for (const key of ["shop/config/1", "shop/größe", "new/a"]) await writeKey(target, key, "hotfix");
  await writeKey(target, "shop/config/2", "good");
  await deleteTree(target, "shop/config/259");
  for (const name of ["shop", "added"]) await writeEntry(target, name, "http2");

  const { id, notes, missing, counts } = await plan({ groups: groups.map((group) => group.id) });
  expect(missing.names.toSorted()).toEqual([
    "Config entry service-defaults/added",
    "Config entry service-defaults/shop",
    "new/a",
    "shop/config/1",
    "shop/config/259",
    "shop/größe",
  ]);
  expect(notes).toContainEqual(expect.stringContaining("changed after the comparison"));
  expect(counts).toMatchObject({ create: 0, unchanged: 1 });
  expect(await fixture.apply(id)).toMatchObject({ state: "partial" });
  const keys = ["shop/config/0", "shop/config/1", "shop/config/259", "shop/größe", "new/a", "new/b"];
  expect(await Promise.all(keys.map((key) => readKey(target, key)))).toEqual([
    "good",
    "hotfix",
    null,
    "hotfix",
    "hotfix",
    null,
  ]);
  expect(await readEntries()).toMatchObject([{ Protocol: "http2" }, { Protocol: "http2" }]);
  await fixture.undo(id);
  await deleteTree(target, "shop/größe");
});

it("leaves out keys that have become locks since the comparison", async () => {
  const { groups, plan } = await compare();
  const locks = ["shop/größe", "new/a"];
  for (const key of locks) await holdLock(fixture.target, "dc1-server-1", key);
  const items = groups.flatMap((group) => group.items).filter(({ label }) => locks.includes(label));
  expect(await plan({ items: items.map(({ id }) => id) })).toMatchObject({
    counts: { create: 0, update: 0, delete: 0 },
    missing: { names: ["new/a"] },
  });
});

it("a comparison with another cluster deletes nothing, and a plan needs the permission for both", async () => {
  const { execute } = fixture.snapkeep();
  const { httpAddress, token } = fixture.target;
  const { id } = await execute("clusters.create", { name: randomUUID(), addresses: [httpAddress], token });
  const other = { ...dc, clusterId: id };
  const { groups, plan } = await compare(other);
  const additions = groups.filter(({ action }) => action === "delete").map((group) => group.id);
  await expect(plan({ groups: additions })).rejects.toThrow("must be from the target datacenter");
  const restorer = userWith("restorer", dc);
  await expect(plan({}, restorer)).rejects.toThrow(/comparison/i);
  const grants = [...restorer.grants, { role: "viewer", ...other }];
  await expect(plan({}, { ...restorer, grants })).rejects.toMatchObject({ code: "forbidden" });
});

it("the audit log and the timeline say what a plan wrote, and a search for a record's name finds its restore", async () => {
  const { execute } = fixture.snapkeep();
  await writeEntry(fixture.target, "shop", "http2");
  const { groups, plan } = await compare();
  const entries = groups.find(({ title, action }) => title === "Config entries" && action === "restore");
  const { id } = await plan({ groups: [entries?.id ?? -1] });
  await fixture.apply(id);
  const toText = (parts: readonly { text: string }[] = []) => parts.map(({ text }) => text).join("");
  const { rows } = await execute("audit.list", { q: "restored service-defaults/shop", outcome: "ok" });
  expect(rows[0]?.targetId).toBe(id);
  expect(toText(rows[0]?.sentence)).toMatch(/^ada restored 1 config entry in .*dc1/);
  const timeline = await execute("datacenters.timeline", dc);
  expect(toText(timeline.rows.find((row) => row.id === id)?.title)).toBe("ada restored 1 config entry");
});
