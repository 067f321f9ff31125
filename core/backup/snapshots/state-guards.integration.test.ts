import { createHash } from "node:crypto";
import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { expect, it } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { ago, inTurn, type SnapshotChange, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { classifyStaleness } from "./storing/outcomes.ts";

type Fixture = Awaited<ReturnType<typeof openFixture>>;
const newFixture = prepareRetentionFixtures();
const archive = writeArchive();
const checksumOf = (bytes: Buffer) => createHash("sha256").update(bytes).digest("hex");

/** The snapshot `s` has a real archive. `other` shows that the folder is the right one. */
async function openFixture() {
  const fixture = await newFixture();
  await fixture.addSnapshots({
    s: { archiveBytes: archive.length, archiveSha256: checksumOf(archive) },
    other: {},
  });
  writeFileSync(fixture.archiveFile("s"), archive);
  const state = async () =>
    (await fixture.db.prisma.snapshot.findUnique({ where: { id: "s" } }))?.state ?? "deleted";
  return { ...fixture, state };
}

const nothing = () => null;
const set =
  (change: SnapshotChange): Step<Fixture> =>
  (r) =>
    r.setSnapshot("s", change);
const write =
  (bytes: Buffer): Step<Fixture> =>
  (r) =>
    writeFileSync(r.archiveFile("s"), bytes);
const cut = write(archive.subarray(0, -20));
const removeFile: Step<Fixture> = (r) => rmSync(r.archiveFile("s"));
const unmount: Step<Fixture> = ({ folder }) => {
  renameSync(path.join(folder, "archives"), path.join(folder, "unmounted"));
  mkdirSync(path.join(folder, "archives"));
};
const open: Step<Fixture> = (r) => r.snapshots.refreshArchiveState("s");
const verify: Step<Fixture> = (r) => r.snapshots.recheckArchive("s");
const restart: Step<Fixture> = (r) => r.snapshots.cleanUpAfterCrash();
const remove: Step<Fixture> = (r) => refusal(r.snapshots.remove("s"));
const loseCopies: Step<Fixture> = (r) => r.snapshots.markUnavailable("s", "No copy is left.");
const repairWith =
  (bytes: Buffer): Step<Fixture> =>
  (r) => {
    r.snapshots.setCopyReader((_id, put) => put(Readable.from([bytes]), "nas"));
    return refusal(r.snapshots.repairArchive("s"));
  };
const download: Step<Fixture> = (r) => r.snapshots.prepareDownload("s");
const withCopy: Step<Fixture> = async (r) => {
  await r.addDestinations({ a: {} });
  await r.addCopies({ "s@a": {} });
  r.snapshots.setCopyReader((_id, put) => put(Readable.from([archive]), "a"));
};
const taking = set({ state: "taking" });
const deleting = set({ state: "deleting" });

it.each<[string, string, Step<Fixture>[]]>([
  ["verified", "its archive is intact", [open, verify]],
  ["corrupt", "its archive is shorter", [cut, open]],
  ["corrupt", "its archive is missing", [removeFile, open]],
  ["corrupt", "its archive is missing at its regular check", [removeFile, verify]],
  [
    "corrupt",
    "all archives are missing in the marked folder",
    [restart, removeFile, (r) => rmSync(r.archiveFile("other")), (r) => r.pass(minuteMs), open],
  ],
  ["verified", "the disk is unmounted", [unmount, open]],
  ["corrupt", "another valid archive has its name", [write(writeArchive({ gzipLevel: 0 })), verify]],
  ["corrupt", "its archive is damaged, and it has no checksum", [set({ archiveSha256: null }), cut, verify]],
  ["verified", "its archive is back", [removeFile, open, write(archive), open]],
  [
    "stale",
    "its stale archive is back",
    [set({ knownLeader: false }), removeFile, open, write(archive), open],
  ],
  [
    "corrupt",
    "other bytes of the same size are back",
    [removeFile, open, write(Buffer.alloc(archive.length)), open],
  ],
  ["verified", "a copy repairs it", [cut, open, repairWith(archive)]],
  ["verified", "a wrong copy is offered for it", [repairWith(Buffer.from("other"))]],
  ["corrupt", "its only copies are lost", [set({ awayAt: ago(0) }), loseCopies]],
  [
    "verified",
    "its only copies are lost, and its archive is put back",
    [set({ awayAt: ago(0) }), removeFile, loseCopies, write(archive), download],
  ],
  ["verified", "it only has copies, and its archive is put back", [set({ awayAt: ago(0) }), download]],
  ["verified", "it is damaged, has a copy, and is about to be downloaded", [withCopy, cut, download]],
  ["verified", "its copies are lost, but it is local", [loseCopies]],
  ["verified", "a crash has left its whole archive", [taking, restart]],
  ["failed", "a crash has left a part of it", [taking, cut, restart]],
  ["failed", "a crash has left no archive", [taking, removeFile, restart]],
  ["taking", "the disk is unmounted after a crash", [taking, unmount, restart]],
  ["deleted", "a crash has interrupted its deletion", [deleting, restart]],
  ["deleting", "the disk is unmounted after an interrupted deletion", [deleting, unmount, restart]],
  ["deleted", "a user deletes it", [remove]],
  ["verified", "a user deletes it while it is pinned", [set({ pinned: true }), remove]],
  [
    "verified",
    "it is pinned during its deletion",
    [(r) => r.snapshots.addChangeGuard(() => r.setSnapshot("s", { pinned: true }).then(nothing)), remove],
  ],
  [
    "verified",
    "a user deletes it while it is in use",
    [(r) => r.snapshots.addChangeGuard(async () => "It is in use."), remove],
  ],
  ["verified", "a user deletes it just after the disk was unmounted", [restart, unmount, remove]],
  [
    "verified",
    "a user deletes it while another disk is mounted",
    [restart, unmount, (r) => r.local.writeMark("other"), remove],
  ],
  ["taking", "a user deletes it while it is taken", [taking, remove]],
])("a snapshot is %s if %s", async (state, _, steps) => {
  const fixture = await openFixture();
  await fixture.db.prisma.setting.deleteMany({ where: { key: "archives.mark" } });
  await inTurn(...steps)(fixture);
  expect(await fixture.state()).toBe(state);
  expect(await fixture.snapshots.get("other")).toMatchObject({ state: "verified" });
});

it.each<[string, boolean, boolean, Step<Fixture>]>([
  ["pinning a good snapshot", true, true, nothing],
  ["pinning one that is being deleted", false, true, deleting],
  [
    "unpinning one that is in use",
    false,
    false,
    (r) => r.snapshots.addChangeGuard(async () => "It is in use."),
  ],
])("%s works: %s", async (_, works, pinned, change) => {
  const fixture = await openFixture();
  await change(fixture);
  expect(await refusal(fixture.snapshots.setPinned("s", pinned, null, fixture.db.prisma))).toMatch(
    works ? /^ok$/ : /^conflict/,
  );
});

it.each<[string, string, SnapshotChange]>([
  ["verified", "as recent as allowed", {}],
  ["stale", "that is older", { lastContactMs: 1_001 }],
  ["stale", "from a follower that is behind", { behindIndex: 422 }],
  ["stale", "without its age", { lastContactMs: null }],
  ["stale", "without a limit", { maxStaleMs: null, lastContactMs: 0 }],
  ["stale", "without a leader", { knownLeader: false }],
  ["stale", "that says nothing about a leader", { knownLeader: null }],
  ["verified", "in consistent mode", { mode: "consistent", lastContactMs: null }],
])("a snapshot is %s after a response %s", async (state, _, change) => {
  const fixture = await openFixture();
  const row = await fixture.setSnapshot("s", {
    mode: "stale",
    knownLeader: true,
    lastContactMs: 1_000,
    maxStaleMs: 1_000,
    ...change,
  });
  expect(classifyStaleness(row)).toBe(state);
});

it.each<[string, string[], Step<Fixture>]>([
  ["stays", ["other", "s"], nothing],
  [
    "is removed if its snapshot was deleted meanwhile",
    ["other"],
    (r) => r.db.prisma.snapshot.delete({ where: { id: "s" } }),
  ],
])("an archive that is downloaded from a copy %s", async (_, archives, meanwhile) => {
  const fixture = await openFixture();
  await inTurn(set({ awayAt: ago(0) }), removeFile)(fixture);
  fixture.snapshots.setCopyReader(async (_id, put) => {
    await put(Readable.from([archive]), "disk");
    await meanwhile(fixture);
  });
  await fixture.snapshots.downloadArchiveIfRemote("s");
  expect(await fixture.archives()).toEqual(archives);
});

it("a local archive that is in use isn't removed in favour of its copy", async () => {
  const { snapshots } = await openFixture();
  snapshots.addChangeGuard(async () => "It is in use.");
  expect(await refusal(snapshots.removeLocalArchive({ id: "s@a", snapshotId: "s" }))).toMatch("in use");
});
