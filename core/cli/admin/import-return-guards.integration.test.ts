import { writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { loadSharedHoldFinder } from "#core/backup/retention/holds.ts";
import { createOutdatedDatabaseGuard } from "#core/backup/retention/old-database.ts";
import { createRetentionStore } from "#core/backup/retention/store.ts";
import { isFoundCopy } from "#core/backup/snapshots/index.ts";
import { createSnapshotStore } from "#core/backup/snapshots/store.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { runInProcess } from "#testing/command-in-process.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import {
  type DeletionFixture,
  dc1,
  prepareDeletionFixtures,
  type SnapshotChange,
} from "#testing/fixtures/deletion-fixture.ts";
import { withRetention } from "#testing/fixtures/retention-fixture.ts";
import { databaseUrlOf, isOnPostgresql } from "#testing/test-records.ts";

const newFixture = prepareDeletionFixtures();
const id = "s-000000000001";
const server = { Suffrage: 0, ID: "server-1", Address: "127.0.0.1:8300" };
const metaOf = (...Servers: object[]) => ({ Configuration: { Servers } });
const takenWith = (change: Partial<typeof server> = {}): SnapshotChange => ({
  takenAt: new Date("2020-01-01"),
  tokenAccessorId: "accessor",
  metaJson: JSON.stringify(metaOf({ ...server, ...change })),
});
type Story = { older?: SnapshotChange; other?: SnapshotChange; from?: string; flags?: string[] };

/** Imports an archive that is newer than the history. Its datacenter has got a second server since. */
async function importNewer({ older, other, from = "archives", flags = [] }: Story) {
  const fixture = await newFixture();
  const { db, folder } = fixture;
  const times = { createdAt: new Date(), updatedAt: new Date() };
  await db.prisma.cluster.create({
    data: { id: dc1.clusterId, name: "prod", source: "console", addressesJson: "[]", ...times },
  });
  await fixture.addSnapshots({ older: { ...takenWith(), ...older }, ...(other && { other }) });
  const file = path.join(folder, from, `${id}.snap`);
  writeFileSync(file, writeArchive({ meta: metaOf({ ...server, ID: "server-2" }, server) }));
  const dataFolder = path.dirname(folder);
  const runImport = (ownFlags = flags) =>
    runInProcess(dataFolder, ["import", file, ...ownFlags], {
      SNAPKEEP_SECRET: "a key for tests, and for nothing else",
      SNAPKEEP_ARCHIVES: path.join(folder, "archives"),
      ...(isOnPostgresql && { SNAPKEEP_DATABASE_URL: databaseUrlOf(dataFolder) }),
    });
  const result = await runImport();
  expect(result).toMatchObject({ code: 0 });
  const row = await db.prisma.snapshot.findUniqueOrThrow({ where: { id } });
  return { ...fixture, row, result, runImport, store: createSnapshotStore(db) };
}

it.each<[string, Story, string | null, boolean]>([
  ["one datacenter has one of its servers", {}, dc1.clusterId, true],
  ["none has", { older: takenWith({ ID: "server-9" }) }, null, false],
  ["the server had another raft address", { older: takenWith({ Address: "127.0.0.2:8300" }) }, null, false],
  ["two datacenters have it", { other: { ...takenWith(), clusterId: "clone" } }, null, false],
  ["only an upload has it", { older: { mode: "file" } }, null, false],
  ["that datacenter has another name", { older: { datacenter: "dc2" } }, null, false],
  ["that cluster was removed", { older: { clusterId: "removed" } }, null, false],
  ["it is in another folder", { from: "copies" }, null, false],
  ["the user names its cluster", { flags: ["--cluster", "prod"] }, dc1.clusterId, false],
  ["the user names an unknown cluster", { flags: ["--cluster", "imported"] }, null, false],
])("labels and offers an archive if %s", async (_, story, clusterId, isOffered) => {
  const { row, store } = await importNewer(story);
  const suggested = (await store.findLatestSuggested([dc1], new Date())).get(toScopeKey(dc1));
  expect([row.clusterId, isFoundCopy(row), suggested?.id === id]).toEqual([clusterId, isOffered, isOffered]);
});

const isHeld = async ({ db }: DeletionFixture) => (await createRetentionStore(db).readOldDatabase()) !== null;
const named = ["--cluster", "prod"];

it.each<[boolean, string, Story]>([
  [true, "returns to its datacenter", {}],
  [true, "gets the named cluster", { flags: named }],
  [false, "gets no cluster", { older: takenWith({ ID: "server-9" }) }],
  [false, "gets only a name", { flags: ["--cluster", "unknown"] }],
  [false, "comes from another folder", { from: "copies", flags: named }],
])("earlier snapshots are held (%s) if a new archive %s", async (expected, _, story) => {
  expect(await isHeld(await importNewer(story))).toBe(expected);
});

type SecondImport = { isTaken?: boolean; from?: string; flags?: string[]; change?: SnapshotChange };

it.each<[string, SecondImport, string | null, boolean]>([
  ["its servers are known by now", { isTaken: true }, dc1.clusterId, true],
  [
    "they are, and another cluster is named",
    { isTaken: true, flags: ["--cluster", "b"] },
    dc1.clusterId,
    true,
  ],
  ["only its cluster is named", { flags: named }, dc1.clusterId, false],
  [
    "it is in another folder, and its cluster is named",
    { from: "copies", flags: named },
    dc1.clusterId,
    false,
  ],
  ["it is in another folder", { isTaken: true, from: "copies" }, null, false],
  ["nothing more is known", {}, null, false],
  ["the named cluster doesn't exist", { flags: ["--cluster", "unknown"] }, null, false],
  ["it has a cluster", { isTaken: true, flags: named, change: { clusterId: "b" } }, "b", false],
])("a second import labels an archive and its copy if %s", async (_, story, clusterId, isOffered) => {
  const { isTaken = false, from = "archives", flags = [], change = {} } = story;
  const fixture = await importNewer({ older: takenWith({ ID: "server-9" }), from });
  await withRetention(fixture).addCluster("b");
  await fixture.addDestinations({ a: {} });
  await fixture.addCopies({ [`${id}@a`]: { clusterId: change.clusterId ?? null } });
  await fixture.setSnapshot(id, change);
  if (isTaken) await fixture.setSnapshot("older", takenWith());
  const { code, out } = await fixture.runImport(flags);
  const row = (await fixture.store.find(id)) ?? expect.unreachable();
  const copy = await fixture.copy(`${id}@a`);
  expect([code, row.clusterId, copy.clusterId, isFoundCopy(row)]).toEqual([
    0,
    clusterId,
    clusterId,
    isOffered,
  ]);
  const isAssigned = clusterId === dc1.clusterId;
  expect(out.includes("now assigned to prod/dc1")).toBe(isAssigned);
  expect([await isHeld(fixture), row.pinned]).toEqual([
    isAssigned && from === "archives",
    isAssigned && from !== "archives",
  ]);
});

it("a returned archive displaces nothing, and is held until it is released", async () => {
  const { db, clock, row, store } = await importNewer({});
  expect(row).toMatchObject({ clusterName: "prod", tokenAccessorId: "accessor" });
  expect((await store.findLatestGood([dc1], new Date())).get(toScopeKey(dc1))?.id).toBe("older");
  const kept =
    (await store.listKeptSnapshots(dc1)).find((snapshot) => snapshot.id === id) ?? expect.unreachable();
  expect(kept.isUpload).toBe(true);

  const oldDatabase = createOutdatedDatabaseGuard({
    store: createRetentionStore(db),
    clock,
    log: createLogger("silent"),
  });
  const holds = async () =>
    (await loadSharedHoldFinder(dc1, null, { oldDatabase, loadLossHoldFinder: async () => () => null }))(
      kept,
    );
  expect(await holds()).toEqual(["old database"]);
  await oldDatabase.releaseKeptSnapshots(db.prisma);
  expect(await holds()).toEqual([]);
});

it("says if an archive hasn't returned to a datacenter", async () => {
  const { result } = await importNewer({ older: takenWith({ ID: "server-9" }) });
  expect(result.errors).toContain("The datacenter of 1 archive is unknown");
  expect(result.errors).toMatch(new RegExp(`Without a datacenter:\\n  .*${id}\\.snap\\n$`));
});

it.each([
  ["skips", "the local archive of a found copy", {}, 2],
  ["adds", "the file of a found copy that has no local archive", { awayAt: new Date() }, 3],
  ["adds", "a file that only has the name of a found copy", { archiveSha256: "another" }, 3],
])("%s %s", async (_, __, change, snapshotCount) => {
  const { db, runImport } = await importNewer({});
  await db.prisma.snapshot.update({ where: { id }, data: { foundIn: "a", ...change } });
  expect(await runImport()).toMatchObject({ code: 0, errors: "" });
  expect(await db.prisma.snapshot.count()).toBe(snapshotCount);
});
