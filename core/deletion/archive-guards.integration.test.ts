import { existsSync, rmSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { dayMs } from "#core/kernel/durations.ts";
import {
  ago,
  type DeletionRoom,
  prepareDeletionRooms,
  type SnapshotChange,
} from "../../testing/deletion-room.ts";
import { refusal } from "../../testing/refusal.ts";

type Row = [string, (room: DeletionRoom) => unknown];
const newRoom = prepareDeletionRooms();
const rowsOf = async ({ db }: DeletionRoom, where: { awayAt?: null } = {}) =>
  (await db.prisma.snapshot.findMany({ where, orderBy: { id: "asc" } })).map(({ id }) => id);

describe("a local archive with a copy that was read", () => {
  async function leave(change: Row[1]) {
    const room = await newRoom();
    await room.addSnapshots({ s: {}, t: {} });
    await room.addDestinations({ a: {}, b: {} });
    await room.addCopies({ "s@a": {}, "s@b": {} });
    writeFileSync(room.archiveFile("s", "contents"), "its index");
    await room.read("s@a");
    await change(room);
    const isDone = await room.deletion.leaveTo({ id: "s@a", snapshotId: "s" });
    return { room, isDone };
  }
  const found = (foundIn: string | null) => async (r: DeletionRoom) => {
    await r.setCopy("s@a", { isFound: true });
    await r.setSnapshot("s", { foundIn });
  };
  const encrypted = (later: string | null) => async (r: DeletionRoom) => {
    await r.setDestination("a", { sealedKeys: "keys" });
    await r.read("s@a");
    await r.setDestination("a", { sealedKeys: later });
  };
  const readAgain = (fault: Row[1]) => async (r: DeletionRoom) => {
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
    const { room, isDone } = await leave(change);
    expect(await room.archives()).toEqual(["t"]);
    expect(await rowsOf(room)).toEqual(["s", "t"]);
    expect(await rowsOf(room, { awayAt: null })).toEqual(["t"]);
    expect(existsSync(room.archiveFile("s", "contents"))).toBe(true);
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
    const { room, isDone } = await leave(change);
    expect(await room.archives()).toEqual(["s", "t"]);
    expect(await rowsOf(room, { awayAt: null })).toContain("t");
    expect(isDone).toBe(false);
  });
});

describe("the deletion of a snapshot", () => {
  async function roomWith(s: SnapshotChange | null) {
    const room = await newRoom();
    await room.addSnapshots({ ...(s === null ? {} : { s }), t: { state: "deleting" }, u: {} });
    for (const suffix of ["snap", "contents"]) writeFileSync(room.archiveFile("s", suffix), "bytes");
    return room;
  }

  it("removes its archive, its index and its row, and nothing else", async () => {
    const room = await roomWith({ state: "deleting" });
    await room.deletion.removeSnapshot("s");
    expect(await room.archives()).toEqual(["t", "u"]);
    expect(await rowsOf(room)).toEqual(["t", "u"]);
    expect(existsSync(room.archiveFile("s", "contents"))).toBe(false);
    expect(await room.db.prisma.deletion.findMany()).toEqual([{ id: "s", at: ago(0) }]);
  });

  it.each<SnapshotChange | null>([
    { state: "verified" },
    { state: "stale" },
    { state: "corrupt" },
    { state: "taking" },
    null,
  ])("removes no archive if nobody has started it, and the row is %o", async (row) => {
    const room = await roomWith(row);
    expect(await refusal(room.deletion.removeSnapshot("s"))).toMatch(/^conflict/);
    expect(await room.archives()).toContain("s");
  });

  it("keeps the row if the archive can't be removed, so that the next start finishes it", async () => {
    const room = await roomWith({ state: "deleting" });
    room.disk.remove = () => Promise.reject(new Error("read-only"));
    await expect(room.deletion.removeSnapshot("s")).rejects.toThrow("read-only");
    expect(await rowsOf(room)).toContain("s");
  });

  it("keeps a row that is listed again in the meantime", async () => {
    const room = await roomWith({ state: "deleting" });
    room.disk.remove = async () => void (await room.setSnapshot("s", { state: "verified" }));
    await room.deletion.removeSnapshot("s");
    expect(await rowsOf(room)).toContain("s");
    expect(await room.db.prisma.deletion.count()).toBe(0);
  });

  it.each<[SnapshotChange | null, boolean]>([
    [null, false],
    [{ state: "failed" }, false],
    [{ state: "verified" }, true],
    [{ state: "stale" }, true],
    [{ state: "corrupt" }, true],
  ])("as a leftover, with the row %o, keeps the archive: %s", async (row, stays) => {
    const room = await roomWith(row);
    expect((await refusal(room.deletion.removeStray("s"))) !== "ok").toBe(stays);
    expect((await room.archives()).includes("s")).toBe(stays);
  });
});

it.each<[string, { deletedMs: number | null; row?: SnapshotChange }, boolean]>([
  ["is removed if its snapshot was deleted on another host", { deletedMs: 1 }, false],
  ["stays if its snapshot wasn't deleted", { deletedMs: null }, true],
  ["stays if it was put back after the deletion", { deletedMs: 0 }, true],
  ["stays if its snapshot is in the history again", { deletedMs: 1, row: {} }, true],
])("an archive that this host finds %s", async (_, { deletedMs, row }, stays) => {
  const room = await newRoom();
  await room.addSnapshots(row === undefined ? {} : { s: row });
  writeFileSync(room.archiveFile("s"), "bytes");
  room.disk.stat = async () => ({ bytes: 5, changedAtMs: ago(0).getTime() });
  if (deletedMs !== null) await room.db.prisma.deletion.create({ data: { id: "s", at: ago(-deletedMs) } });
  expect([await room.deletion.removeDeleted(), await room.archives()]).toEqual(
    stays ? [[], ["s"]] : [["s"], []],
  );
});

it("other code gets archives and destinations without the functions that delete", async () => {
  const room = await newRoom();
  await room.addDestinations({ a: {} });
  const driver = await room.open("a", (whole) => ({ ...whole, endTrial: (name) => whole.remove(name) }));
  expect(room.deletion.archives).not.toHaveProperty("remove");
  for (const name of ["remove", "endTrial", "tidyUp"]) expect(driver).not.toHaveProperty(name);
});
