import { mkdirSync, readdirSync, rmSync } from "node:fs";
import { expect, it } from "vitest";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { prepareCopyFixtures } from "#testing/fixtures/copy-fixture.ts";
import { refusal } from "#testing/refusal.ts";

const newFixture = prepareCopyFixtures();

function emptyFolder(folder: string): void {
  rmSync(folder, { recursive: true });
  mkdirSync(folder);
}

it("the test of a destination fails in the wrong location, and writes nothing there", async () => {
  const { snapkeep, id, disk, take } = await newFixture();
  await take();
  await snapkeep.execute("copies.test", { id });
  emptyFolder(disk);
  expect(await refusal(snapkeep.execute("copies.test", { id }))).toBe(
    "conflict: The folder is empty. Is the disk mounted? Nothing was written.",
  );
  expect(readdirSync(disk)).toEqual([]);
  await snapkeep.execute("copies.confirmDestination", { id });
  await snapkeep.execute("copies.test", { id });
});

it("an emptied destination has no backup of the database until the next round writes one", async () => {
  const { snapkeep, id, disk, take, pass, destination } = await newFixture();
  const readBackupTime = async () => (await destination())?.backup?.lastAt;
  await take();
  await snapkeep.runtime.backUp();
  expect(await readBackupTime()).toEqual(expect.any(String));
  emptyFolder(disk);
  await snapkeep.execute("copies.confirmDestination", { id });
  await pass(minuteMs);
  expect(await readBackupTime()).toBeNull();
  await snapkeep.runtime.backUp();
  expect(await readBackupTime()).toEqual(expect.any(String));
});

it("the host only counts its own archives, and a download says that the only copy is gone", async () => {
  const { snapkeep, disk, take, pass, isLocal } = await newFixture({ giveUpDays: 0 });
  const [first = ""] = await take(3);
  for (const ms of [minuteMs, hourMs, hourMs]) await pass(ms);
  expect(isLocal(first)).toBe(false);
  expect(await snapkeep.execute("snapshots.status", {})).toMatchObject({ storedCount: 3, localCount: 1 });
  emptyFolder(disk);
  expect(await refusal(snapkeep.execute("snapshots.download", { id: first }))).toMatch(
    /^storage_failed: Can't download the archive/,
  );
});
