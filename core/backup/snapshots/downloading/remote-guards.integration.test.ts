import { readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { expect, it } from "vitest";
import {
  content,
  daysAgo,
  prepareDeletionFixtures,
  type SnapshotChange,
} from "#testing/fixtures/deletion-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createSnapshotStore } from "../store.ts";
import { createRemoteArchives } from "./remote-archives.ts";

const newFixture = prepareDeletionFixtures();
const earlier = daysAgo(1);
const away = { awayAt: earlier };

/** The snapshot `s` has no file, and a copy with these bytes. */
async function fixtureWith(change: SnapshotChange, copy = content) {
  const fixture = await newFixture();
  await fixture.addSnapshots({ s: change });
  await fixture.local.remove("s");
  const store = createSnapshotStore(fixture.db);
  const { isInTransaction } = fixture.db;
  const remote = createRemoteArchives({ ...fixture, store, archives: fixture.local, isInTransaction });
  remote.setCopyReader((_, put) => put(Readable.from([copy]), "a"));
  return { ...fixture, store, remote };
}

it.each([
  ["is intact", true, content],
  ["has other bytes", false, Buffer.from("other bytes")],
])("a copy that %s replaces the local file: %s", async (_, replaces, copy) => {
  const { remote, store, archiveFile, folder } = await fixtureWith(away, copy);
  const before = Buffer.from("the local file");
  writeFileSync(archiveFile("s"), before);
  await refusal(remote.downloadIfNeeded("s"));
  expect(readFileSync(archiveFile("s"))).toEqual(replaces ? copy : before);
  expect(readdirSync(path.join(folder, "archives"))).toEqual(["s.snap"]);
  expect(await store.find("s")).toMatchObject({ awayAt: replaces ? null : earlier });
});

it.each([
  ["archive", "only exists as a copy", true, away],
  ["archive", "should be here", false, {}],
  ["contents", "only exists as a copy", false, away],
] as const)(
  "the missing %s file of a snapshot that %s is available: %s",
  async (part, _, isAvailable, row) => {
    const { remote, archives } = await fixtureWith(row);
    expect((await remote.archives.stat("s", part)) !== null).toBe(isAvailable);
    await refusal(remote.archives.open("s", undefined, part).then((source) => source.toArray()));
    expect(await archives()).toEqual(isAvailable ? ["s"] : []);
  },
);

it("a local file that can't be opened isn't replaced by a copy", async () => {
  const { remote, archiveFile } = await fixtureWith(away);
  // Even root can't open a link to itself.
  symlinkSync(archiveFile("s"), archiveFile("s"));
  expect(await refusal(remote.archives.open("s"))).toMatch(/^storage_failed/);
});

it.each<[string, SnapshotChange, boolean, SnapshotChange]>([
  ["is here after all", away, true, { awayAt: null, checkedAt: null }],
  ["only has copies", away, false, { awayAt: earlier, checkedAt: earlier }],
  ["was always here", {}, true, { awayAt: null, checkedAt: earlier }],
])("after a crash, the row of an archive that %s is correct", async (_, row, hasFile, expected) => {
  const { remote, store, archiveFile } = await fixtureWith({ ...row, checkedAt: earlier });
  if (hasFile) writeFileSync(archiveFile("s"), content);
  await remote.cleanUpAfterCrash();
  expect(await store.find("s")).toMatchObject(expected);
});

it("a snapshot that is being deleted doesn't become local through a download", async () => {
  const { remote, store } = await fixtureWith({ ...away, state: "deleting" });
  await refusal(remote.downloadIfNeeded("s"));
  expect(await store.find("s")).toMatchObject(away);
});
