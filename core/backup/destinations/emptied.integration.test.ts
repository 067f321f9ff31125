import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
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

it("encrypting a destination keeps the only copy of an archive that was deleted unnoticed", async () => {
  const { snapkeep, id, disk, take, pass, onDisk } = await newFixture();
  const [first = "", second] = await take(2);
  const original = readFileSync(snapkeep.archivePath(first));
  rmSync(snapkeep.archivePath(first));
  const encryption = await identityToRecipient(await generateX25519Identity());
  await snapkeep.execute("copies.saveDestination", { id, encryption });
  for (const ms of [minuteMs, 2 * hourMs, 2 * hourMs]) await pass(ms);
  expect(readFileSync(snapkeep.archivePath(first))).toEqual(original);
  expect(onDisk()).toEqual([first, second]);
  expect(
    readdirSync(disk, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".snap")),
  ).toEqual([]);
});

it("a vanished destination shows its error, and serves a missing archive as soon as it is back", async () => {
  const { snapkeep, disk, take, pass, isLocal, destination } = await newFixture();
  const [first = ""] = await take(2);
  renameSync(disk, `${disk}-unmounted`);
  rmSync(snapkeep.archivePath(first));
  expect(await refusal(snapkeep.execute("snapshots.download", { id: first }))).toMatch(/Can't download/);
  await pass(minuteMs);
  expect((await destination())?.fault).toEqual(expect.any(String));

  renameSync(`${disk}-unmounted`, disk);
  await snapkeep.execute("snapshots.download", { id: first });
  await expect.poll(() => isLocal(first)).toBe(true);
  await pass(minuteMs);
  expect([
    (await destination())?.fault,
    (await snapkeep.execute("snapshots.get", { id: first })).state,
  ]).toEqual([null, "verified"]);
});

it.each(["copies.test", "copies.saveDestination"] as const)(
  "%s makes the waiting copies due",
  async (operation) => {
    const { snapkeep, id, disk, take, pass, onDisk } = await newFixture();
    await take();
    renameSync(disk, `${disk}-unmounted`);
    await take();
    for (const ms of [hourMs, hourMs, hourMs]) await pass(ms);
    const isDue = async () =>
      (await snapkeep.execute("copies.coverage", {})).troubles.every(
        ({ nextTryAt }) => Date.parse(nextTryAt ?? "") < Date.now() + 3 * hourMs + 3 * minuteMs,
      );
    expect(await isDue()).toBe(false);
    renameSync(`${disk}-unmounted`, disk);
    await snapkeep.execute(operation, { id });
    expect(await isDue()).toBe(true);
    await pass(0);
    expect(onDisk()).toHaveLength(2);
  },
);

it("a read that finds an archive damaged records that, and the host no longer counts it", async () => {
  const { snapkeep, take } = await newFixture();
  const [id = ""] = await take();
  const file = snapkeep.archivePath(id);
  writeFileSync(file, readFileSync(file).fill(0xff, 10, 18));
  expect(
    await refusal(snapkeep.execute("contents.value", { id, keyId: btoa("k").replaceAll("=", "") })),
  ).toMatch(/^archive_invalid/);
  expect((await snapkeep.execute("snapshots.get", { id })).state).toBe("corrupt");
  expect(await snapkeep.execute("snapshots.status", {})).toMatchObject({ localCount: 0 });
});
