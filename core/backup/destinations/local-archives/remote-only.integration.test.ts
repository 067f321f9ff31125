import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import { missingArchiveCode } from "#core/backup/snapshots/names.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { writeKey } from "#testing/consul-http.ts";
import { openRestoreFixture, type RestoreFixture } from "#testing/fixtures/restore-fixture.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterId } from "#testing/runtime.ts";

let fixture: RestoreFixture;
let nowMs: number;
let folder: string;
let destinationId: string;

const sha256 = (file: string): string => createHash("sha256").update(readFileSync(file)).digest("hex");
const snapkeep = () => fixture.snapkeep();
const here = (): boolean => existsSync(snapkeep().archivePath(fixture.snapshotId));
const row = () => snapkeep().execute("snapshots.get", { id: fixture.snapshotId });
const untilState = (state: string) =>
  expect
    .poll(async () => {
      await snapkeep().runtime.copy();
      return (await row()).state;
    })
    .toBe(state);
/** The copy of the first snapshot. */
function copyFile(): string {
  const name = readdirSync(folder, { recursive: true }).find((one) =>
    String(one).includes(fixture.snapshotId),
  );
  return path.join(folder, String(name));
}

beforeAll(async () => {
  nowMs = Date.now();
  fixture = await openRestoreFixture((consul) => writeKey(consul.primary.target(), "app/level", "info"), {
    clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() + nowMs },
  });
});
afterAll(() => fixture?.close());

// The first snapshot's archive only exists as a copy, and a newer snapshot is local.
beforeEach(async () => {
  folder = makeTempFolder("snapkeep-away-");
  const saved = {
    encryption: "none",
    name: "second disk",
    giveUpDays: 7,
    config: { kind: "folder" as const, path: folder },
  };
  destinationId = (await snapkeep().execute("copies.saveDestination", saved)).id;
  await snapkeep().execute("copies.copyOlder", { id: destinationId });
  nowMs += 8 * dayMs;
  const newest = await snapkeep().takeIndexed();
  await snapkeep().runtime.copy();
  expect(here()).toBe(false);
  expect(existsSync(snapkeep().archivePath(newest.id))).toBe(true);
});
afterEach(async () => {
  // A destination that no longer allows removing local archives restores all of them, and can be removed then.
  await snapkeep().execute("copies.saveDestination", { id: destinationId, giveUpDays: null });
  await snapkeep().runtime.copy();
  const remove = () => snapkeep().execute("copies.removeDestination", { id: destinationId });
  await expect.poll(() => remove().then(() => "gone", String)).toBe("gone");
  expect(here()).toBe(true);
  removeTempFolder(folder);
});

it("can be browsed without its archive, which is downloaded for a download or a value", async () => {
  const { archiveSha256, awayAt, state } = await row();
  expect({ awayAt, state }).toEqual({ awayAt: new Date(nowMs).toISOString(), state: "verified" });
  const found = await snapkeep().execute("contents.search", { id: fixture.snapshotId, pattern: "kept" });
  expect(found.rows.map(({ text }) => text)).toEqual(["kept"]);
  expect(here()).toBe(false);
  await snapkeep().execute("snapshots.fetch", { id: fixture.snapshotId });
  await expect.poll(async () => (await row()).awayAt).toBeNull();
  expect(sha256(snapkeep().archivePath(fixture.snapshotId))).toBe(archiveSha256);
  const entries = async () =>
    (await snapkeep().auditRows()).flatMap(({ action, outcome }) =>
      action === "snapshot.fetch" ? [outcome] : [],
    );
  await expect.poll(entries).toEqual(["intent", "ok"]);
  await snapkeep().runtime.copy();
  expect(here()).toBe(true);
  nowMs += 2 * dayMs;
  await snapkeep().runtime.copy();
  expect(here()).toBe(false);
});

it("is downloaded for a revert, and never for a folder's log", async () => {
  const input = { clusterId, datacenter: "dc1", folder: "app/" };
  await writeKey(fixture.consul.primary.target(), "app/level", "debug");
  const log = await snapkeep().execute("folders.log", { ...input, values: true });
  expect(log.rows).toContainEqual(expect.objectContaining({ id: fixture.snapshotId }));
  expect(here()).toBe(false);
  const revert = await snapkeep().execute("folders.planRevert", { ...input, to: fixture.snapshotId });
  await expect
    .poll(() => snapkeep().execute("folders.getRevert", revert))
    .toMatchObject({ state: "planned", counts: { update: 1 } });
  await writeKey(fixture.consul.primary.target(), "app/level", "info");
  nowMs += 2 * dayMs;
});

it("survives a restart in any intermediate state", async () => {
  await fixture.startAgain((dataFolder) =>
    writeFileSync(path.join(dataFolder, "archives", `${fixture.snapshotId}.partial`), "half"),
  );
  expect(await row()).toMatchObject({ state: "verified", awayAt: expect.any(String) });
  expect(
    snapkeep()
      .archiveFiles()
      .filter((name) => name.endsWith(".partial")),
  ).toEqual([]);
  const files = readdirSync(path.join(snapkeep().dataFolder, "archives"));
  expect(files).toContain(`${fixture.snapshotId}.contents`);
});

it("keeps its destination from being removed or pointed elsewhere", async () => {
  const other = makeTempFolder("snapkeep-other-");
  const moved = { id: destinationId, name: "second disk", config: { kind: "folder" as const, path: other } };
  await expect(snapkeep().execute("copies.saveDestination", moved)).rejects.toThrow(
    /stored only at this destination/,
  );
  await expect(snapkeep().execute("copies.removeDestination", { id: destinationId })).rejects.toThrow(
    /stored only at this destination\. Turn off “Remove older local archives”/,
  );
  const { removalObstacle } = await snapkeep().execute("copies.soleCopies", { id: destinationId });
  await expect(snapkeep().execute("copies.removeDestination", { id: destinationId })).rejects.toMatchObject({
    userMessage: removalObstacle,
  });
  removeTempFolder(other);
});

it("keeps its destination also if its local archive was deleted unnoticed", async () => {
  const newest = await snapkeep().takeIndexed();
  await snapkeep().runtime.copy();
  const countOnlyThere = async () =>
    Number(
      /of (\d+) snapshots/.exec(
        await refusal(snapkeep().execute("copies.removeDestination", { id: destinationId })),
      )?.[1] ?? 1,
    );
  const countBefore = await countOnlyThere();
  const file = snapkeep().archivePath(newest.id);
  renameSync(file, path.join(folder, "aside"));
  expect(await countOnlyThere()).toBe(countBefore + 1);
  renameSync(path.join(folder, "aside"), file);
});

it("is shown as damaged when its last copy is, also when requested, and as good again with the copy", async () => {
  const file = copyFile();
  renameSync(file, `${file}.aside`);
  writeFileSync(file, "something else");
  await snapkeep().execute("snapshots.fetch", { id: fixture.snapshotId });
  await expect
    .poll(async () => (await row()).fetchFault)
    .toMatch(/second disk: The copy doesn't match the original archive/);
  nowMs += 31 * dayMs;
  // One copy is verified at a time, the one verified longest ago first.
  await untilState("corrupt");
  expect((await row()).failureText).toContain("no copy is intact");
  rmSync(file);
  renameSync(`${file}.aside`, file);
  nowMs += 2 * dayMs;
  await untilState("verified");
});

it("stays missing, not damaged, when it is requested after its last copy is gone", async () => {
  const file = copyFile();
  renameSync(file, `${file}.aside`);
  nowMs += 31 * dayMs;
  await untilState("corrupt");
  await snapkeep().execute("snapshots.archive", { id: fixture.snapshotId });
  expect(await row()).toMatchObject({ state: "corrupt", failureCode: missingArchiveCode });
  renameSync(`${file}.aside`, file);
  nowMs += 2 * dayMs;
  await untilState("verified");
});

// This test is last, because a restore holds its snapshot for a while after its end.
it("is downloaded for a restore, which then runs as usual", async () => {
  await writeKey(fixture.consul.primary.target(), "kept", "changed since");
  const restored = await fixture.restore();
  expect(restored.state).toBe("succeeded");
  expect(await fixture.markIn("kept")).toBe("from the snapshot");
  expect((await row()).awayAt).toBeNull();
});
