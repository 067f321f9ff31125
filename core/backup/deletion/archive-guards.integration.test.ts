import { existsSync, rmSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  ago,
  type DeletionFixture,
  prepareDeletionFixtures,
  type SnapshotChange,
} from "../../../testing/fixtures/deletion-fixture.ts";
import { refusal } from "../../../testing/refusal.ts";

type Row = [string, (fixture: DeletionFixture) => unknown];
const newFixture = prepareDeletionFixtures();
const rowsOf = async ({ db }: DeletionFixture, where: { awayAt?: null } = {}) =>
  (await db.prisma.snapshot.findMany({ where, orderBy: { id: "asc" } })).map(({ id }) => id);

describe("a local archive with a copy that was read", () => {
  async function leave(change: Row[1]) {
    const fixture = await newFixture();
    await fixture.addSnapshots({ s: {}, t: {} });
    await fixture.addDestinations({ a: {}, b: {} });
    await fixture.addCopies({ "s@a": {}, "s@b": {} });
    writeFileSync(fixture.archiveFile("s", "contents"), "its index");
    await fixture.read("s@a");
    await change(fixture);
    const isDone = await fixture.deletion.removeLocalArchive({ id: "s@a", snapshotId: "s" });
    return { fixture, isDone };
  }
  const found = (foundIn: string | null) => async (r: DeletionFixture) => {
    await r.setCopy("s@a", { isFound: true });
    await r.setSnapshot("s", { foundIn });
  };
  const encrypted = (later: string | null) => async (r: DeletionFixture) => {
    await r.setDestination("a", { sealedKeys: "keys" });
    await r.read("s@a");
    await r.setDestination("a", { sealedKeys: later });
  };
  const readAgain = (fault: Row[1]) => async (r: DeletionFixture) => {
    fault(r);
    await r.read("s@a");
  };

  it.each<Row>([
    ["nothing has changed", () => null],
    ["the snapshot is stale", (r) => r.setSnapshot("s", { state: "stale" })],
    ["the copy was read just under a day ago", (r) => r.pass(dayMs - 1)],
    ["the copy was read again after a day", readAgain((r) => r.pass(dayMs))],
    ["the destination still has the same keys", encrypted("keys")],
    ["it came from this file of another tool", found("a")],
    ["another destination is on hold", (r) => r.setDestination("b", { heldFor: "missing" })],
  ])("is removed, but not its snapshot or index, if %s", async (_, change) => {
    const { fixture, isDone } = await leave(change);
    expect(await fixture.archives()).toEqual(["t"]);
    expect(await rowsOf(fixture)).toEqual(["s", "t"]);
    expect(await rowsOf(fixture, { awayAt: null })).toEqual(["t"]);
    expect(existsSync(fixture.archiveFile("s", "contents"))).toBe(true);
    expect(isDone).toBe(true);
  });

  it.each<Row>([
    ["the copy was read a day ago", (r) => r.pass(dayMs)],
    ["the copy was read a day ago, and the clock was set back", (r) => [r.pass(dayMs), r.setClock(-dayMs)]],
    ["only another copy was read since", (r) => Promise.all([r.pass(dayMs), r.read("s@b")])],
    ["the copy was damaged when it was read again", readAgain((r) => r.damage(r.copyFile("s@a")))],
    ["the copy was missing when it was read again", readAgain((r) => rmSync(r.copyFile("s@a")))],
    ["the copy was marked as damaged since", (r) => r.setCopy("s@a", { state: "damaged" })],
    ["the copy is being deleted", (r) => r.setCopy("s@a", { state: "expired" })],
    ["the copy is being written again", (r) => r.setCopy("s@a", { state: "copying" })],
    ["the copy is no longer listed", (r) => r.db.prisma.copy.delete({ where: { id: "s@a" } })],
    ["the copy belongs to another tool", found(null)],
    ["the copy belongs to another tool, and the archive came from elsewhere", found("b")],
    ["the destination was put on hold since", (r) => r.setDestination("a", { heldFor: "missing" })],
    ["the destination was edited since", (r) => r.setDestination("a", { sealedConfig: "others" })],
    ["the destination was removed since", (r) => r.db.prisma.destination.delete({ where: { id: "a" } })],
    ["the destination got keys since", (r) => r.setDestination("a", { sealedKeys: "keys" })],
    ["the destination's keys were replaced since", encrypted("others")],
    ["the destination's keys were removed since", encrypted(null)],
    ["the snapshot was pinned since", (r) => r.setSnapshot("s", { pinned: true })],
    ["the snapshot is damaged", (r) => r.setSnapshot("s", { state: "corrupt" })],
    ["the snapshot is being deleted", (r) => r.setSnapshot("s", { state: "deleting" })],
    ["it was just downloaded, which isn't saved yet", (r) => r.setSnapshot("s", { awayAt: ago(0) })],
  ])("stays if %s", async (_, change) => {
    const { fixture, isDone } = await leave(change);
    expect(await fixture.archives()).toEqual(["s", "t"]);
    expect(await rowsOf(fixture, { awayAt: null })).toContain("t");
    expect(isDone).toBe(false);
  });
});

describe("the deletion of a snapshot", () => {
  async function fixtureWith(s: SnapshotChange | null) {
    const fixture = await newFixture();
    await fixture.addSnapshots({ ...(s === null ? {} : { s }), t: { state: "deleting" }, u: {} });
    for (const suffix of ["snap", "contents"]) writeFileSync(fixture.archiveFile("s", suffix), "bytes");
    return fixture;
  }

  it("removes its archive, its index and its row, and nothing else", async () => {
    const fixture = await fixtureWith({ state: "deleting" });
    await fixture.deletion.removeSnapshot("s");
    expect(await fixture.archives()).toEqual(["t", "u"]);
    expect(await rowsOf(fixture)).toEqual(["t", "u"]);
    expect(existsSync(fixture.archiveFile("s", "contents"))).toBe(false);
    expect(await fixture.db.prisma.deletion.findMany()).toEqual([
      { id: "s", at: ago(0), isManual: false, isUnloadable: false },
    ]);
  });

  it.each<SnapshotChange | null>([
    { state: "verified" },
    { state: "stale" },
    { state: "corrupt" },
    { state: "taking" },
    null,
  ])("removes no archive if nobody has started it, and the row is %o", async (row) => {
    const fixture = await fixtureWith(row);
    expect(await refusal(fixture.deletion.removeSnapshot("s"))).toMatch(/^conflict/);
    expect(await fixture.archives()).toContain("s");
  });

  it("keeps the row if the archive can't be removed, so that the next start finishes it", async () => {
    const fixture = await fixtureWith({ state: "deleting" });
    fixture.disk.remove = () => Promise.reject(new Error("read-only"));
    await expect(fixture.deletion.removeSnapshot("s")).rejects.toThrow("read-only");
    expect(await rowsOf(fixture)).toContain("s");
  });

  it("keeps a row that is listed again in the meantime", async () => {
    const fixture = await fixtureWith({ state: "deleting" });
    fixture.disk.remove = async () => void (await fixture.setSnapshot("s", { state: "verified" }));
    await fixture.deletion.removeSnapshot("s");
    expect(await rowsOf(fixture)).toContain("s");
    expect(await fixture.db.prisma.deletion.count()).toBe(0);
  });

  it.each<[SnapshotChange | null, boolean]>([
    [null, false],
    [{ state: "failed" }, false],
    [{ state: "verified" }, true],
    [{ state: "stale" }, true],
    [{ state: "corrupt" }, true],
  ])("when cleaning up stray files, with the row %o, keeps the archive: %s", async (row, stays) => {
    const fixture = await fixtureWith(row);
    expect((await refusal(fixture.deletion.removeUnlistedArchive("s"))) !== "ok").toBe(stays);
    expect((await fixture.archives()).includes("s")).toBe(stays);
  });
});

it.each<[string, { deletedMs: number | null; row?: SnapshotChange }, boolean]>([
  ["is removed if its snapshot was deleted on another host", { deletedMs: 1 }, false],
  ["stays if its snapshot wasn't deleted", { deletedMs: null }, true],
  ["stays if it was put back after the deletion", { deletedMs: 0 }, true],
  ["stays if its snapshot is in the history again", { deletedMs: 1, row: {} }, true],
])("an archive that this host finds %s", async (_, { deletedMs, row }, stays) => {
  const fixture = await newFixture();
  await fixture.addSnapshots(row === undefined ? {} : { s: row });
  writeFileSync(fixture.archiveFile("s"), "bytes");
  fixture.disk.stat = async () => ({ bytes: 5, changedAtMs: ago(0).getTime() });
  if (deletedMs !== null) await fixture.db.prisma.deletion.create({ data: { id: "s", at: ago(-deletedMs) } });
  expect([await fixture.deletion.removeArchivesDeletedElsewhere(), await fixture.archives()]).toEqual(
    stays ? [[], ["s"]] : [["s"], []],
  );
});

it("other code gets archives and destinations without the functions that delete", async () => {
  const fixture = await newFixture();
  await fixture.addDestinations({ a: {} });
  const driver = await fixture.open("a", (whole) => ({ ...whole, endTrial: (name) => whole.remove(name) }));
  expect(fixture.deletion.archives).not.toHaveProperty("remove");
  for (const name of ["remove", "endTrial", "tidyUp"]) expect(driver).not.toHaveProperty(name);
});
