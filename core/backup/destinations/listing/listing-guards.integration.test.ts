import { mkdirSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { expect, it } from "vitest";
import { backupPrefix } from "#core/backup/deletion/index.ts";
import type { Prisma } from "#core/engine/db/generated/client.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { whileUnreadable } from "#testing/faults/folder-faults.ts";
import { content, daysAgo, inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { toWaitingCopyRow } from "../copying/copy-row.ts";
import { queueCopies } from "../copying/queue-copies.ts";
import { writeMarker } from "../ownership/marker.ts";
import { createOwnership } from "../ownership/ownership.ts";
import { createFoundFileStore } from "../queries/found-file-store.ts";
import { reconcileDestination } from "./reconcile.ts";

type Fixture = Awaited<ReturnType<typeof openFixture>>;
const newFixture = prepareRetentionFixtures();
const snapshotId = "s-000000000001";
const copyId = `a/${snapshotId}`;
const nameOf = (id: string, year = 2026) => `prod/dc1/${year}-11-19T12-30-00Z-${id}.snap`;
const name = nameOf(snapshotId);

/** The disk `a` has its marker and one good copy, and Snapkeep has just seen that it is mounted. */
async function openFixture() {
  const fixture = await newFixture();
  await fixture.addDestinations({ a: {} });
  await fixture.addSnapshots({ [snapshotId]: {} });
  const row = toWaitingCopyRow("a", await fixture.snapshots.get(snapshotId), name);
  await fixture.db.prisma.copy.create({ data: { ...row, state: "good", copiedAt: daysAgo(30) } });
  const root = path.join(fixture.folder, "copies", "a");
  const driver = await fixture.open("a");
  const put = (file: string, bytes = content) =>
    driver.put(file, Readable.from([bytes]), { bytes: bytes.length });
  await put(name);
  const deps = {
    ...fixture,
    store: fixture.copies,
    foundStore: createFoundFileStore(fixture.db),
    drivers: { isEncrypted: () => false },
  };
  const ownership = createOwnership({
    ...deps,
    archives: fixture.local,
    home: "here",
    isRehearsal: false,
    onSurprise: () => {},
  });
  await ownership.refreshHoldReason(await fixture.destination("a"), driver, { atOnce: true });
  const list = async () =>
    reconcileDestination({ ...deps, ownership }, await fixture.destination("a"), driver);
  return { ...fixture, root, driver, ownership, put, list };
}

const nothing = () => null;
const removeFile: Step<Fixture> = (r) => rmSync(path.join(r.root, name));
const unmount: Step<Fixture> = ({ root }) => {
  renameSync(root, `${root}-unmounted`);
  mkdirSync(root);
};
const swapDisk = inTurn(unmount, (r) =>
  writeMarker(r.driver, { installation: "other", destination: "a", number: "1" }),
);
const was =
  (state: "gone" | "damaged" | "expired"): Step<Fixture> =>
  (r) =>
    r.setCopy(copyId, { state });
/** A listing only sees the name and the size. Encryption makes a file longer than its archive. */
const encrypted = (extraBytes: number): Step<Fixture> =>
  inTurn(
    removeFile,
    (r) => r.put(`${name}.age`, Buffer.alloc(content.length + extraBytes)),
    (r) => r.setCopy(copyId, { objectName: `${name}.age` }),
  );

it.each<[string, string, Step<Fixture>]>([
  ["good", "its file is there", nothing],
  ["waiting", "its file is missing", removeFile],
  ["waiting", "its file is shorter", (r) => r.put(name, content.subarray(1))],
  ["waiting", "its file is longer", (r) => r.put(name, Buffer.concat([content, content]))],
  ["good", "its encrypted file is there", encrypted(300)],
  ["waiting", "its encrypted file is cut to the size of the archive", encrypted(0)],
  ["waiting", "its encrypted file is shorter than the archive", encrypted(-1)],
  ["waiting", "its file is back", was("gone")],
  ["gone", "its file is still missing", inTurn(was("gone"), removeFile)],
  ["damaged", "its damaged file has the right size", was("damaged")],
  ["expired", "it is being deleted", was("expired")],
  ["waiting", "the database had forgotten it", (r) => r.db.prisma.copy.deleteMany()],
])("after a listing, a copy is %s if %s", async (state, _, change) => {
  const fixture = await openFixture();
  await change(fixture);
  expect(await fixture.list()).toMatchObject({ unknown: [], removed: [] });
  expect(await fixture.copy(copyId)).toMatchObject({ state });
});

it.each<[string, Step<Fixture>]>([
  ["was unmounted", unmount],
  ["was swapped for that of another installation", swapDisk],
])("the listing of a disk that %s is ignored, and nothing is deleted there", async (_, change) => {
  const fixture = await openFixture();
  const destination = await fixture.destination("a");
  expect(fixture.ownership.mayDelete(destination)).toBe(true);
  expect(fixture.ownership.mayBelongToOriginalInstance(destination)).toBe(false);
  await change(fixture);
  expect(await fixture.list()).toBeNull();
  expect(await fixture.copy(copyId)).toMatchObject({ state: "good" });
  expect(fixture.ownership.mayDelete(destination)).toBe(false);
  expect(fixture.ownership.mayBelongToOriginalInstance(destination)).toBe(true);
});

it.each<[string, boolean, Step<Fixture>]>([
  ["nothing has changed", true, nothing],
  ["it was ten minutes ago", false, (r) => r.pass(10 * minuteMs)],
  ["the location was edited", false, (r) => r.setDestination("a", { sealedConfig: "other" })],
  ["the destination is on hold", false, (r) => r.setDestination("a", { heldFor: "missing" })],
])("if %s, the last check of the marker is still valid: %s", async (_, counts, change) => {
  const fixture = await openFixture();
  await change(fixture);
  expect(fixture.ownership.wasRecentlyChecked(await fixture.destination("a"))).toBe(counts);
});

const other = "s-000000000002";

it.each<[string, string, { adopts?: true; isRead?: true; holds?: true }]>([
  ["a copy that this database should know", nameOf(other), { isRead: true, holds: true }],
  ["a copy from before the destination was added", nameOf(other, 2020), { isRead: true }],
  ["an encrypted copy without its key", `${nameOf(other, 2020)}.age`, {}],
  ["another program's file", "backup.snap", {}],
  ["another program's file, if those are wanted", "backup.snap", { adopts: true, isRead: true }],
  ["a backup of the database", `${backupPrefix}part`, { adopts: true }],
  ["an unfinished upload", "backup.snap.partial", { adopts: true }],
  ["a copy of a destination in a subfolder", `inner/${name}`, { adopts: true }],
])(
  "decides whether to read %s, and whether it pauses retention",
  async (_, file, { adopts = false, isRead, holds = false }) => {
    const fixture = await openFixture();
    await fixture.setDestination("a", { adopts });
    await fixture.put(file);
    expect((await fixture.list())?.unknown).toMatchObject(isRead ? [{ name: file }] : []);
    expect((await fixture.oldDatabase.readOpenFinding()) !== null).toBe(holds);
  },
);

it.each([
  ["was rewritten", "backup.snap", []],
  ["was renamed", "other.snap", ["a/file"]],
])("another program's file that %s is read again", async (_, file, removed) => {
  const fixture = await openFixture();
  const data = {
    ...(await fixture.copy(copyId)),
    id: "a/file",
    snapshotId: other,
    objectName: "backup.snap",
    isFound: true,
  };
  await fixture.db.prisma.copy.create({ data });
  await fixture.setDestination("a", { adopts: true });
  await fixture.put(file);
  expect(await fixture.list()).toMatchObject({ removed, unknown: [{ name: file }] });
});

const known =
  (objectName: string, change: object = {}): Step<Fixture> =>
  async (r) => {
    const data = { ...(await r.copy(copyId)), id: "a/file", snapshotId: other, isFound: true };
    await r.db.prisma.copy.create({ data: { ...data, objectName, ...change } });
  };

it.each<[string, string, string[] | null, Step<Fixture>, number?]>([
  ["is a recycle bin", "#recycle", ["#recycle"], nothing],
  ["can be listed, but not entered", "#recycle", ["#recycle"], nothing, 0o400],
  ["is beside the copies", "prod/dc1/@eaDir", ["prod/dc1/@eaDir"], nothing],
  ["only begins like the folder of a copy", "pro", ["pro"], nothing],
  ["only had a file that is no snapshot", "old", ["old"], known("old/a.txt", { state: "expired" })],
  ["belongs to the file system", "lost+found", [], nothing],
  ["belongs to a file system below", "inner/lost+found", [], nothing],
  ["is the root", ".", null, nothing],
  ["has a copy", "prod/dc1", null, nothing],
  ["has a copy further down", "prod", null, nothing],
  ["has a found file", "old", null, known("old/backup.snap")],
  ["has the backups of the database", backupPrefix, null, nothing],
  ["is among the backups of the database", `${backupPrefix}inner`, null, nothing],
])(
  "an unreadable folder that %s (%s) is skipped and named as %j",
  async (...[, inner, skipped, change, mode]) => {
    const fixture = await openFixture();
    const folder = path.join(fixture.root, inner);
    await fixture.put(`${inner}/file`);
    await change(fixture);
    const listing = whileUnreadable({ top: path.dirname(fixture.folder), folder, mode }, fixture.list);
    if (skipped === null) expect(await refusal(listing)).toMatch("permission denied, scandir");
    else expect(await listing).toMatchObject({ skipped });
    expect(await fixture.copy(copyId)).toMatchObject({ state: "good" });
  },
);

it.each([false, true])("a copy is checked at once if it is listed as archived: %s", async (isArchived) => {
  const fixture = await openFixture();
  const { list } = fixture.driver;
  fixture.driver.list = async function* (start) {
    for await (const file of list(start)) yield { ...file, isArchived };
  };
  await fixture.list();
  expect((await fixture.copy(copyId)).nextTryAt).toEqual(isArchived ? daysAgo(0) : null);
});

it("a copy that was found while its snapshot was imported doesn't stop new copies", async () => {
  const fixture = await openFixture();
  await fixture.setCopy(copyId, { isFound: true });
  await fixture.addSnapshots({ newer: {} });
  const deps = { ...fixture, store: fixture.copies, drivers: { isEncrypted: () => false } };
  await queueCopies(deps, {
    ...(await fixture.destination("a")),
    since: new Date(0),
    createdAt: new Date(0),
  });
  expect(await fixture.copies.find(copyId)).toMatchObject({
    state: "good",
    isFound: false,
    objectName: name,
  });
  expect(await fixture.copies.find("a/newer")).toMatchObject({ state: "waiting" });
});

it.each<[string, boolean, Partial<Prisma.LossCreateManyInput>]>([
  ["a critical loss", true, {}],
  ["a warning", true, { level: "warning", currentLevel: "warning", alertedAt: daysAgo(1) }],
  [
    "a warning whose three days are over",
    false,
    { level: "warning", currentLevel: "warning", alertedAt: daysAgo(4) },
  ],
  ["a notice", false, { level: "notice", currentLevel: "notice" }],
  ["a loss that has ended", false, { endedAt: daysAgo(0.5) }],
  ["a loss that was intended", false, { endedAt: daysAgo(0), markedBy: "ada" }],
  ["a loss whose records it still has", false, { snapshotAt: daysAgo(0.1) }],
])("the copy of a snapshot from the time of %s is marked: %s", async (_, isMarked, change) => {
  const fixture = await openFixture();
  await fixture.addSnapshots({ newer: { takenAt: daysAgo(0.1) } });
  await fixture.addLoss({
    currentLevel: "critical",
    startedAt: daysAgo(1),
    snapshotAt: daysAgo(5),
    ...change,
  });
  const deps = { ...fixture, store: fixture.copies, drivers: { isEncrypted: () => false } };
  await queueCopies(deps, {
    ...(await fixture.destination("a")),
    since: new Date(0),
    createdAt: new Date(0),
  });
  const [copy] = await fixture.copies.listBySnapshot("newer");
  expect(copy?.objectName.includes("Z-loss-")).toBe(isMarked);
});
