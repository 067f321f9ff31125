import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { dayMs, hourMs, minuteMs } from "#core/kernel/durations.ts";
import { type CopyRoom, copyDataFolder, prepareCopyRooms, rebootHost } from "#testing/copy-room.ts";
import type { TestRuntime } from "#testing/runtime.ts";
import { copyTestDatabase, openTestDatabase } from "#testing/test-records.ts";
import { markerName } from "./marker.ts";

const newRoom = prepareCopyRooms();

/** Starts a test instance, which deletes all snapshots but the latest, and wants their copies deleted at once. */
async function startTest(room: CopyRoom, dataFolder: string): Promise<TestRuntime> {
  const test = await room.startOther(dataFolder);
  await test.execute("copies.saveDestination", { id: room.id, name: "disk", outliveDays: 0, giveUpDays: 0 });
  for (const { id } of (await test.listRows()).slice(1)) await test.execute("snapshots.delete", { id });
  return test;
}

describe("a test instance on a copy of the data deletes none of production's only copies", () => {
  async function production() {
    const room = await newRoom({ giveUpDays: 0 });
    const ids = await room.take(3);
    expect(ids.map(room.isLocal)).toEqual([false, false, true]);
    return { room, ids, copy: path.join(room.folder, "test") };
  }

  it.each(["goes on running", "reboots"])("and gives way to production, which %s", async (how) => {
    const { room, ids, copy } = await production();
    copyDataFolder(room.dataFolder, copy);
    const test = await startTest(room, copy);
    if (how === "reboots") await room.restart(() => rebootHost(room.dataFolder));
    for (let look = 0; look < 10; look += 1) await room.pass(9 * minuteMs, test, room.snapkeep);

    expect(await room.destination(test)).toMatchObject({ hold: { reason: "outdated" } });
    await expect(test.execute("retention.release", {})).rejects.toThrow("Another instance is using disk");
    expect(await room.alerts()).toEqual([]);
    expect(room.onDisk()).toEqual(ids);
  });

  it("if both start at once, and its marker overwrites production's", async () => {
    const { room, ids, copy } = await production();
    const marker = path.join(room.disk, markerName);
    const read = readFileSync(marker);
    await room.restart(() => copyDataFolder(room.dataFolder, copy));
    // The test instance has read the marker before production wrote its own.
    writeFileSync(marker, read);
    const test = await startTest(room, copy);
    for (const ms of [2 * hourMs, 11 * minuteMs, 11 * minuteMs]) await room.pass(ms, test);
    expect(room.onDisk()).toEqual(ids);

    const [next] = await room.take();
    await room.pass(minuteMs, test);
    expect(room.onDisk()).toEqual([...ids, next]);
    expect(await room.destination(test)).toMatchObject({ hold: { reason: "outdated" } });
  });

  it("while production is off, which copies again without a click", async () => {
    const { room, ids, copy } = await production();
    await room.restart(async () => {
      copyDataFolder(room.dataFolder, copy);
      const test = await startTest(room, copy);
      for (const ms of [hourMs, dayMs, hourMs]) await room.pass(ms, test);
      await test.stop();
      rebootHost(room.dataFolder);
    });
    expect(room.onDisk()).toEqual(ids);
    const [next] = await room.take();
    expect(room.onDisk()).toEqual([...ids, next]);
  });
});

describe("an older database that is put back", () => {
  it.each([
    ["its data folder", false],
    ["the marker, if the whole disk went back", true],
  ])("is noticed by %s, and keeps what it may have forgotten until a release", async (_, isWholeDisk) => {
    const room = await newRoom({ outliveDays: 0 });
    await room.snapkeep.execute("retention.save", { clusterId: "c-environment", last: 1 });
    const [pinned = ""] = await room.take();
    const saved = path.join(room.folder, "saved");
    const starts = path.join(room.dataFolder, "starts");
    let counted = "";
    await room.restart(() => {
      copyTestDatabase(room.dataFolder, saved);
      counted = readFileSync(starts, "utf8");
    });
    await room.snapkeep.execute("snapshots.pin", { id: pinned, pinned: true });
    await room.restart(() => {
      copyTestDatabase(saved, room.dataFolder);
      if (isWholeDisk) writeFileSync(starts, counted);
      else writeFileSync(path.join(room.disk, markerName), "");
    });

    const [, latest] = await room.take(2);
    for (const ms of [2 * hourMs, hourMs]) await room.pass(ms);
    expect(await room.alerts()).toEqual([
      expect.stringMatching(/^1 earlier snapshot is kept from retention/),
    ]);
    await room.snapkeep.execute("copies.confirmDestination", { id: room.id });
    for (const ms of [hourMs, hourMs]) await room.pass(ms);
    expect((await room.snapkeep.listRows()).map(({ id }) => id)).toEqual([latest, pinned]);
    expect(room.onDisk()).toEqual([pinned, latest]);

    await room.snapkeep.execute("retention.release", {});
    for (const ms of [hourMs, hourMs]) await room.pass(ms);
    expect(room.onDisk()).toEqual([latest]);
    expect(await room.alerts()).toEqual([]);
  });
});

it("a host that is rolled back by hours notices it by the newer copies, once", async () => {
  const room = await newRoom();
  const [, newer = ""] = await room.take(2);
  // The database as it was before the last snapshot. Its marker and its count of starts still match.
  await room.restart(async () => {
    const db = await openTestDatabase(room.dataFolder);
    await db.prisma.snapshot.delete({ where: { id: newer } });
    await db.prisma.copy.deleteMany({ where: { snapshotId: newer } });
    await db.close();
    rmSync(room.snapkeep.archivePath(newer));
  });
  expect(await room.alerts()).toContainEqual(expect.stringContaining("newer than Snapkeep's database"));
  await room.snapkeep.execute("retention.release", {});
  await room.pass(dayMs);
  expect(await room.alerts()).toEqual([expect.stringMatching(/^1 unknown snapshot was found/)]);
  await expect(room.snapkeep.execute("copies.removeDestination", { id: room.id })).rejects.toThrow(
    "stored only at this destination",
  );
});

it("after a reboot, Snapkeep copies and backs up at once, and deletes a quarter of an hour later", async () => {
  const room = await newRoom({ giveUpDays: 0 });
  const [first = ""] = await room.take();
  await room.restart(() => rebootHost(room.dataFolder));
  const [next] = await room.take();
  await room.snapkeep.runtime.backUp();
  expect(room.onDisk()).toEqual([first, next]);
  // Snapkeep doesn't back up PostgreSQL.
  expect((await room.destination())?.backup?.lastAt).not.toBeNull();
  expect(room.isLocal(first)).toBe(true);
  await room.pass(15 * minuteMs);
  expect(room.isLocal(first)).toBe(false);
  expect(await room.alerts()).toEqual([]);
});
