import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import Sqlite from "better-sqlite3";
import { expect, it } from "vitest";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import {
  check,
  counts,
  first,
  prepareLossFixture,
  remove,
  snapkeep,
  startAgain,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { clusterId } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";

prepareLossFixture();

const patience = { timeout: 30_000 };

/** Snapkeep loses its archives, and 20 keys are deleted meanwhile. @returns the file of the first snapshot's copy */
async function loseArchives(wasSearched = true): Promise<string> {
  const disk = folderWith({});
  await snapkeep.execute("copies.saveDestination", {
    encryption: "none",
    name: "nas",
    config: { kind: "folder", path: disk },
  });
  await snapkeep.runtime.copy();
  const archive = snapkeep.archivePath(first);
  await startAgain({}, () => {
    for (const file of [archive, archive.replace(/snap$/, "contents")]) rmSync(file);
    const database = new Sqlite(path.join(snapkeep.dataFolder, "snapkeep.db"));
    database.exec(`UPDATE "Snapshot" SET "awayAt" = "takenAt"`);
    if (!wasSearched) database.exec(`DELETE FROM "LossReport"`);
    database.close();
  });
  await remove("payments/limits/");
  const names = readdirSync(disk, { recursive: true, encoding: "utf8" });
  return path.join(disk, names.find((name) => name.endsWith(`${first}.snap`)) ?? "");
}

async function uncheckedRows() {
  const { rows } = await snapkeep.execute("datacenters.timeline", { clusterId, datacenter: "dc1" });
  return rows.filter(({ kind }) => kind === "unchecked");
}

/** The summary is written again in the round after the search. */
const expectAllChecked = () =>
  expect.poll(() => snapkeep.runtime.summarize().then(uncheckedRows), patience).toEqual([]);

it.each([true, false])(
  "finds what was deleted while the earlier snapshot was only in a destination (searched before: %s)",
  async (wasSearched) => {
    await loseArchives(wasSearched);
    await take();
    await expect
      .poll(async () => (await stored()).losses, patience)
      .toMatchObject([{ count: 20, snapshot: { snapshotId: first } }]);
    await expectAllChecked();
  },
);

it("finds it, too, if the archive was downloaded before the search needed it", async () => {
  await loseArchives();
  await snapkeep.runtime.copy();
  await expect.poll(() => snapkeep.archiveFiles(), patience).toEqual([`${first}.snap`]);
  await take();
  await expect.poll(async () => (await stored()).losses, patience).toMatchObject([{ count: 20 }]);
  await expectAllChecked();
});

it("says that the period wasn't checked if no copy is readable, and goes on", async () => {
  rmSync(await loseArchives());
  await take();
  await remove("payments/routes/eu/");
  await take();
  await expect.poll(async () => (await stored()).losses, patience).toMatchObject([{ count: 30 }]);
  expect(await uncheckedRows()).toMatchObject([{ tone: "warning" }]);

  await snapkeep.execute("snapshots.delete", { id: first });
  await take(2 * hourMs);
  expect(await uncheckedRows()).toHaveLength(1);
});

it("says the same if the earlier snapshot is known to be missing", async () => {
  await askRecords(snapkeep.dataFolder, `UPDATE "Snapshot" SET "state" = 'corrupt' RETURNING "id"`);
  await take();
  expect(await uncheckedRows()).toHaveLength(1);
});

it("waits ten minutes for a slow destination, but the deletion check doesn't", async () => {
  const copy = await loseArchives();
  const bytes = readFileSync(copy);
  // Opening a pipe blocks until it has a writer.
  rmSync(copy);
  execFileSync("mkfifo", [copy]);
  await take();
  try {
    await remove("payments/routes/eu/");
    expect(await counts()).toEqual([30]);
    await take(minuteMs);
    expect((await check(minuteMs)).losses).toMatchObject([{ missingIn: null }]);
    expect((await check(7 * minuteMs)).losses).toMatchObject([{ count: 30, missingIn: expect.anything() }]);
    expect(await uncheckedRows()).toHaveLength(1);
  } finally {
    await writeFile(copy, bytes);
  }
});
