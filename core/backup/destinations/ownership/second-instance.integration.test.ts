import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import {
  type CopyFixture,
  copyDataFolder,
  prepareCopyFixtures,
  rebootHost,
} from "#testing/fixtures/copy-fixture.ts";
import type { TestRuntime } from "#testing/runtime.ts";
import { copyTestDatabase, openTestDatabase } from "#testing/test-records.ts";
import { markerName } from "./marker.ts";

const newFixture = prepareCopyFixtures();

/** Starts a test instance, which deletes all snapshots but the latest, and wants their copies deleted at once. */
async function startTest(fixture: CopyFixture, dataFolder: string): Promise<TestRuntime> {
  const test = await fixture.startOther(dataFolder);
  await test.execute("copies.saveDestination", {
    id: fixture.id,
    name: "disk",
    outliveDays: 0,
    giveUpDays: 0,
  });
  for (const { id } of (await test.listRows()).slice(1)) await test.execute("snapshots.delete", { id });
  return test;
}

describe("a test instance on a copy of the data deletes none of production's only copies", () => {
  async function production() {
    const fixture = await newFixture({ giveUpDays: 0 });
    const ids = await fixture.take(3);
    expect(ids.map(fixture.isLocal)).toEqual([false, false, true]);
    return { fixture, ids, copy: path.join(fixture.folder, "test") };
  }

  it.each(["goes on running", "reboots"])("and gives way to production, which %s", async (how) => {
    const { fixture, ids, copy } = await production();
    copyDataFolder(fixture.dataFolder, copy);
    const test = await startTest(fixture, copy);
    if (how === "reboots") await fixture.restart(() => rebootHost(fixture.dataFolder));
    for (let look = 0; look < 10; look += 1) await fixture.pass(9 * minuteMs, test, fixture.snapkeep);

    expect(await fixture.destination(test)).toMatchObject({ hold: { reason: "outdated" } });
    await expect(test.execute("retention.release", {})).rejects.toThrow("Another instance is using disk");
    expect(await fixture.alerts()).toEqual([]);
    expect(fixture.onDisk()).toEqual(ids);
  });

  it("if both start at once, and its marker overwrites production's", async () => {
    const { fixture, ids, copy } = await production();
    const marker = path.join(fixture.disk, markerName);
    const read = readFileSync(marker);
    await fixture.restart(() => copyDataFolder(fixture.dataFolder, copy));
    // The test instance has read the marker before production wrote its own.
    writeFileSync(marker, read);
    const test = await startTest(fixture, copy);
    for (const ms of [2 * hourMs, 11 * minuteMs, 11 * minuteMs]) await fixture.pass(ms, test);
    expect(fixture.onDisk()).toEqual(ids);

    const [next] = await fixture.take();
    await fixture.pass(minuteMs, test);
    expect(fixture.onDisk()).toEqual([...ids, next]);
    expect(await fixture.destination(test)).toMatchObject({ hold: { reason: "outdated" } });
  });

  it("while production is off, which resumes copying automatically", async () => {
    const { fixture, ids, copy } = await production();
    await fixture.restart(async () => {
      copyDataFolder(fixture.dataFolder, copy);
      const test = await startTest(fixture, copy);
      for (const ms of [hourMs, dayMs, hourMs]) await fixture.pass(ms, test);
      await test.stop();
      rebootHost(fixture.dataFolder);
    });
    expect(fixture.onDisk()).toEqual(ids);
    const [next] = await fixture.take();
    expect(fixture.onDisk()).toEqual([...ids, next]);
  });
});

describe("an older database that is put back", () => {
  it.each([
    ["its data folder", false],
    ["the marker, if the whole disk went back", true],
  ])("is noticed by %s, and keeps what it may have forgotten until a release", async (_, isWholeDisk) => {
    const fixture = await newFixture({ outliveDays: 0 });
    await fixture.snapkeep.execute("retention.save", { clusterId: "c-environment", last: 1, leastDays: 0 });
    const [pinned = ""] = await fixture.take();
    const saved = path.join(fixture.folder, "saved");
    const starts = path.join(fixture.dataFolder, "starts");
    let counted = "";
    await fixture.restart(() => {
      copyTestDatabase(fixture.dataFolder, saved);
      counted = readFileSync(starts, "utf8");
    });
    await fixture.snapkeep.execute("snapshots.pin", { id: pinned, pinned: true });
    await fixture.restart(() => {
      copyTestDatabase(saved, fixture.dataFolder);
      if (isWholeDisk) writeFileSync(starts, counted);
      else writeFileSync(path.join(fixture.disk, markerName), "");
    });

    const [, latest] = await fixture.take(2);
    for (const ms of [2 * hourMs, hourMs]) await fixture.pass(ms);
    expect(await fixture.alerts()).toEqual([
      expect.stringMatching(/^1 earlier snapshot is exempt from retention/),
    ]);
    await fixture.snapkeep.execute("copies.confirmDestination", { id: fixture.id });
    for (const ms of [hourMs, hourMs]) await fixture.pass(ms);
    expect((await fixture.snapkeep.listRows()).map(({ id }) => id)).toEqual([latest, pinned]);
    expect(fixture.onDisk()).toEqual([pinned, latest]);

    await fixture.snapkeep.execute("retention.release", {});
    for (const ms of [hourMs, hourMs]) await fixture.pass(ms);
    expect(fixture.onDisk()).toEqual([latest]);
    expect(await fixture.alerts()).toEqual([]);
    const { alarms } = await fixture.snapkeep.execute("alerts.list", {});
    expect(alarms.map(({ detail }) => detail).join()).toMatch(/\w released the snapshots/);
  });
});

it("a host that is rolled back by hours notices it by the newer copies, once", async () => {
  const fixture = await newFixture();
  const [, newer = ""] = await fixture.take(2);
  // The database as it was before the last snapshot. Its marker and its count of starts still match.
  await fixture.restart(async () => {
    const db = await openTestDatabase(fixture.dataFolder);
    await db.prisma.snapshot.delete({ where: { id: newer } });
    await db.prisma.copy.deleteMany({ where: { snapshotId: newer } });
    await db.close();
    rmSync(fixture.snapkeep.archivePath(newer));
  });
  expect(await fixture.alerts()).toContainEqual(expect.stringContaining("newer than Snapkeep's database"));
  await fixture.snapkeep.execute("retention.release", {});
  await fixture.pass(dayMs);
  expect(await fixture.alerts()).toEqual([expect.stringMatching(/^1 unknown snapshot was found/)]);
  await expect(fixture.snapkeep.execute("copies.removeDestination", { id: fixture.id })).rejects.toThrow(
    "stored only at this destination",
  );
});

it("after a reboot, Snapkeep copies and backs up at once, and deletes a quarter of an hour later", async () => {
  const fixture = await newFixture({ giveUpDays: 0 });
  const [first = ""] = await fixture.take();
  await fixture.restart(() => rebootHost(fixture.dataFolder));
  const [next] = await fixture.take();
  await fixture.snapkeep.runtime.backUp();
  expect(fixture.onDisk()).toEqual([first, next]);
  // Snapkeep doesn't back up PostgreSQL.
  expect((await fixture.destination())?.backup?.lastAt).not.toBeNull();
  expect(fixture.isLocal(first)).toBe(true);
  await fixture.pass(15 * minuteMs);
  expect(fixture.isLocal(first)).toBe(false);
  expect(await fixture.alerts()).toEqual([]);
});
