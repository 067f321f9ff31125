import { cpSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { dayMs, hourMs, minuteMs } from "#core/kernel/durations.ts";
import { type CopyRoom, prepareCopyRooms } from "#testing/copy-room.ts";
import { copyTestDatabase } from "#testing/test-records.ts";
import { markerName } from "./marker.ts";

const newRoom = prepareCopyRooms();

function fileOf({ disk }: CopyRoom, id = "", root = disk): string {
  const names = readdirSync(root, { recursive: true, encoding: "utf8" });
  return path.join(root, names.find((name) => name.includes(id)) ?? "none");
}
const statesOf = async ({ snapkeep }: CopyRoom) =>
  (await snapkeep.listRows()).map(({ state }) => state).reverse();
const moveTo = ({ snapkeep, id }: CopyRoom, folder: string) =>
  snapkeep.execute("copies.saveDestination", {
    id,
    name: "disk",
    giveUpDays: 0,
    config: { kind: "folder", path: folder },
  });

async function download(room: CopyRoom, id = ""): Promise<void> {
  await room.snapkeep.execute("snapshots.fetch", { id });
  await expect.poll(async () => (await room.snapkeep.snapshotRow(id))?.awayAt).toBeNull();
}

describe("a known copy", () => {
  it("that is deleted there is written again within a day", async () => {
    const room = await newRoom();
    const ids = await room.take(2);
    rmSync(fileOf(room, ids[0]));
    await room.pass(hourMs);
    expect(room.onDisk()).toEqual([ids[1]]);
    await room.pass(dayMs);
    expect(room.onDisk()).toEqual(ids);
  });

  it("is missing when its destination goes back in time, and good again when it returns", async () => {
    const room = await newRoom({ giveUpDays: 0 });
    await room.take();
    const [earlier, later] = [`${room.disk}.earlier`, `${room.disk}.later`];
    cpSync(room.disk, earlier, { recursive: true });
    await room.restart();
    const [, latest] = await room.take(2);
    renameSync(room.disk, later);
    renameSync(earlier, room.disk);
    await room.pass(10 * minuteMs);
    expect(await statesOf(room)).toEqual(["verified", "corrupt", "verified"]);
    expect(room.onDisk()).toEqual([expect.any(String), latest]);
    expect(await room.alerts()).toEqual([expect.stringContaining("missing or damaged")]);

    rmSync(room.disk, { recursive: true });
    renameSync(later, room.disk);
    for (const ms of [10 * minuteMs, minuteMs]) await room.pass(ms);
    expect(await statesOf(room)).toEqual(["verified", "verified", "verified"]);
    expect(await room.alerts()).toEqual([]);
  });

  it("can be downloaded right after a confirmation, and keeps its destination from being removed", async () => {
    const room = await newRoom({ giveUpDays: 0 });
    const [first] = await room.take(3);
    await room.snapkeep.execute("copies.confirmDestination", { id: room.id });
    await download(room, first);
    await expect(room.snapkeep.execute("copies.removeDestination", { id: room.id })).rejects.toThrow(
      "stored only at this destination",
    );
  });

  it("that only waits for its turn raises no alert", async () => {
    const room = await newRoom({ enabled: false });
    await room.take();
    await room.pass(3 * dayMs);
    await room.snapkeep.execute("copies.saveDestination", { id: room.id, name: "disk" });
    // The copy is planned, but can't be written yet.
    renameSync(room.disk, `${room.disk}.aside`);
    await room.pass(minuteMs);
    expect(await room.destination()).toMatchObject({ counts: { waiting: 1 } });
    expect(await room.alerts()).toEqual([]);
  });
});

describe("a copy that only the destination's own rules keep", () => {
  async function roomWithOne() {
    const room = await newRoom({ rules: { last: 5 } });
    const [left = ""] = await room.take(2);
    await room.snapkeep.execute("snapshots.delete", { id: left });
    await room.pass(minuteMs);
    return { room, left };
  }

  it("can still be brought back after a mistyped path was corrected", async () => {
    const { room, left } = await roomWithOne();
    mkdirSync(`${room.disk}.typo`);
    for (const folder of [`${room.disk}.typo`, room.disk]) {
      await moveTo(room, folder);
      await room.pass(20 * minuteMs);
    }
    const { rows } = await room.snapkeep.execute("copies.list", { snapshotId: left });
    expect(rows).toMatchObject([{ state: "good", leftAt: expect.any(String) }]);
    const { snapshotId } = await room.snapkeep.execute("copies.bringBack", { id: rows[0]?.id ?? "" });
    expect(await room.snapkeep.snapshotRow(snapshotId)).toMatchObject({ state: "verified" });
  });

  it("is reported for a week when it is lost", async () => {
    const { room, left } = await roomWithOne();
    rmSync(fileOf(room, left));
    for (let day = 0; day < 7; day += 1) await room.pass(dayMs);
    expect(await room.alerts()).toEqual([expect.stringContaining("missing or damaged")]);
    await room.pass(dayMs);
    expect(await room.alerts()).toEqual([]);
  });
});

describe("a location", () => {
  it("that is disabled stops counting when its checks are late, and an alert says what is only there", async () => {
    const room = await newRoom({ giveUpDays: 0 });
    await room.take(2);
    const enable = (enabled: boolean) =>
      room.snapkeep.execute("copies.saveDestination", { id: room.id, name: "disk", giveUpDays: 0, enabled });
    await enable(false);
    await room.pass(32 * dayMs);
    expect(await room.destination()).toMatchObject({ counts: { good: 0 } });
    expect(await room.alerts()).toEqual([
      expect.stringMatching(/^1 archive is stored only in disk, which is disabled/),
    ]);
    await enable(true);
    await room.pass(minuteMs);
    expect(await room.destination()).toMatchObject({ hold: null, counts: { good: 2 } });
  });

  it("whose marker can't be written is still listed and read", async () => {
    const room = await newRoom();
    const [first] = await room.take(2);
    await room.restart(() => {
      mkdirSync(path.join(room.disk, `${markerName}.partial`));
      rmSync(fileOf(room, first));
    });
    for (const ms of [dayMs, dayMs]) await room.pass(ms);
    expect(await room.destination()).toMatchObject({ hold: null, counts: { good: 1, waiting: 1 } });
    expect(await room.alerts()).toEqual([expect.stringContaining("Copies to disk have failed since")]);
  });

  it("without its marker is still used if a known copy reads back", async () => {
    const room = await newRoom();
    const marker = path.join(room.disk, markerName);
    const [first] = await room.take();
    rmSync(marker);
    const [next] = await room.take();
    expect(room.onDisk()).toEqual([first, next]);
    expect(existsSync(marker)).toBe(true);
    expect(await room.alerts()).toEqual([]);
  });

  it("that can't be read for a day stops counting, and resumes automatically", async () => {
    const room = await newRoom();
    await room.take();
    renameSync(room.disk, `${room.disk}.aside`);
    await room.pass(minuteMs);
    expect(await room.alerts()).toEqual([]);
    await room.pass(dayMs + minuteMs);
    expect(await room.destination()).toMatchObject({ hold: { reason: "unreachable" }, counts: { good: 0 } });
    expect(await room.alerts()).toEqual([
      expect.stringMatching(/have failed since .* Check that it is mounted/),
    ]);
    renameSync(`${room.disk}.aside`, room.disk);
    await room.pass(minuteMs);
    expect(await room.destination()).toMatchObject({ hold: null, counts: { good: 1 } });
    expect(await room.alerts()).toEqual([]);
  });

  it("can be changed to a replica, once that lacks nothing that the old one still has", async () => {
    const room = await newRoom({ giveUpDays: 0 });
    const [first, second] = await room.take(3);
    const replica = `${room.disk}.replica`;
    cpSync(room.disk, replica, { recursive: true });
    rmSync(fileOf(room, second, replica));
    await expect(moveTo(room, replica)).rejects.toThrow(
      new RegExp(`doesn't have them yet, such as .*${second}`),
    );
    rmSync(room.disk, { recursive: true });
    await moveTo(room, replica);
    await download(room, first);
    await room.pass(minuteMs);
    expect(await statesOf(room)).toEqual(["verified", "corrupt", "verified"]);
    expect(await room.destination()).toMatchObject({ hold: null, counts: { good: 2, bad: 1 } });
  });

  it("in the settings file never keeps Snapkeep from starting, and is on hold if it is the wrong one", async () => {
    const room = await newRoom({ giveUpDays: 0 });
    await room.take(2);
    const file = path.join(room.folder, "settings.json");
    async function startWith(folder: string) {
      const destinations = [{ name: "disk", giveUpDays: 0, config: { kind: "folder", path: folder } }];
      writeFileSync(file, JSON.stringify({ destinations }));
      await room.restart(undefined, { SNAPKEEP_SETTINGS: file });
      return room.destination();
    }
    const replica = `${room.disk}.replica`;
    mkdirSync(replica);
    expect(await startWith(replica)).toMatchObject({ hold: { reason: "missing" } });
    cpSync(room.disk, replica, { recursive: true });
    expect(await startWith(replica)).toMatchObject({ hold: null, counts: { good: 2 } });
    expect(await room.alerts()).toEqual([]);
  });

  it("that two destinations come to share loses no archive, although both have just read it", async () => {
    const room = await newRoom({ giveUpDays: 0 });
    const config = { kind: "folder", path: room.disk } as const;
    const { id } = await room.snapkeep.execute("copies.saveDestination", {
      name: "same",
      rules: { last: 1 },
      config,
    });
    const ids = await room.take(3);
    const held = (await room.snapkeep.execute("copies.destinations", {})).destinations.filter(
      ({ hold }) => hold,
    );
    expect(held).toMatchObject([{ hold: { reason: "shared" } }]);
    await room.snapkeep.execute("copies.saveDestination", {
      id: room.id,
      name: "disk",
      giveUpDays: 0,
      enabled: false,
    });
    await room.snapkeep.execute("copies.confirmDestination", { id });
    for (const ms of [minuteMs, hourMs, hourMs]) await room.pass(ms);
    const kept = ids.filter((one) => room.isLocal(one) || room.onDisk().includes(one));
    expect(kept).toEqual(ids);
  });
});

describe("a file with one of Snapkeep's names and without a row", () => {
  it("joins the history under its ID, and no rule touches it until it is accepted", async () => {
    const room = await newRoom();
    const ids = await room.take(2);
    await room.snapkeep.execute("copies.saveDestination", { id: room.id, name: "disk", enabled: false });
    const other = await room.startOther();
    const config = { kind: "folder", path: room.disk } as const;
    const { id } = await other.execute("copies.saveDestination", { name: "lost", outliveDays: 0, config });
    await other.execute("retention.save", { clusterId: "c-environment", last: 1 });
    await room.pass(minuteMs, other);
    expect(await other.listRows()).toEqual([]);
    await other.execute("copies.confirmDestination", { id });
    const own = (await other.take()).id;
    for (const ms of [minuteMs, hourMs, hourMs]) await room.pass(ms, other);
    expect(await other.listRows()).toMatchObject(
      [own, ids[1], ids[0]].map((id) => ({
        id,
        state: "verified",
        clusterId: "c-environment",
        datacenter: "dc1",
      })),
    );
    expect(await room.alerts(other)).toEqual([
      expect.stringMatching(/^2 unknown snapshots were found in lost/),
    ]);

    await other.execute("copies.accept", { id });
    for (const ms of [hourMs, hourMs]) await room.pass(ms, other);
    expect(room.onDisk()).toEqual([own]);
    expect(await room.alerts(other)).toEqual([]);
  });

  it("replaces the missing archive of its snapshot", async () => {
    const room = await newRoom();
    await room.take();
    await room.snapkeep.execute("copies.saveDestination", { id: room.id, name: "disk", enabled: false });
    const [id = ""] = await room.take();
    const saved = path.join(room.folder, "saved");
    await room.restart(() => copyTestDatabase(room.dataFolder, saved));
    const enable = () => room.snapkeep.execute("copies.saveDestination", { id: room.id, name: "disk" });
    await enable();
    await room.pass(minuteMs);
    await room.restart(() => {
      copyTestDatabase(saved, room.dataFolder);
      rmSync(room.snapkeep.archivePath(id));
    });
    await expect.poll(() => statesOf(room)).toEqual(["verified", "corrupt"]);
    await enable();
    for (const ms of [minuteMs, minuteMs]) await room.pass(ms);
    expect(await statesOf(room)).toEqual(["verified", "verified"]);
    expect(await room.destination()).toMatchObject({ unaccepted: 0, counts: { good: 2 } });
  });

  it("doesn't come back if its snapshot was deleted on purpose", async () => {
    const room = await newRoom({ outliveDays: 0, adopts: true });
    const [deleted = "", kept] = await room.take(2);
    const file = fileOf(room, deleted);
    cpSync(file, `${room.disk}.saved`);
    await room.snapkeep.execute("snapshots.delete", { id: deleted });
    await room.pass(hourMs);
    expect(room.onDisk()).toEqual([kept]);
    cpSync(`${room.disk}.saved`, file);
    await room.pass(dayMs);
    expect(await room.snapkeep.listRows()).toMatchObject([{ id: kept }]);
    expect(await room.alerts()).toEqual([]);
  });
});
