import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll } from "vitest";
import type { Prisma } from "#core/engine/db/generated/client.ts";
import type { Database } from "#core/engine/db/index.ts";
import { createDeletion } from "#core/backup/deletion/index.ts";
import { dayMs, minuteMs } from "#core/kernel/durations.ts";
import { createFolderDriver } from "#core/engine/storage/folder-driver.ts";
import type { RemovableDriver, RemovableStore } from "#core/engine/storage/index.ts";
import { createLocalStore } from "#core/engine/storage/local/index.ts";
import { makeTempFolder } from "./leftovers.ts";
import { isOnPostgresql, openTestDatabase } from "./test-records.ts";

export type DeletionFixture = ReturnType<typeof createFixture>;
export type SnapshotChange = Partial<Prisma.SnapshotCreateManyInput>;
export type CopyChange = Partial<Prisma.CopyCreateManyInput>;
export type DestinationChange = Partial<Prisma.DestinationCreateManyInput>;

const startMs = Date.parse("2026-12-19T12:30:00Z");
/** A time before the one at which each test starts. */
export const ago = (ms: number): Date => new Date(startMs - ms);
export const daysAgo = (days: number): Date => ago(days * dayMs);
/** All archives and copies have these bytes. */
export const content = Buffer.from("an archive");
export const sha256 = createHash("sha256").update(content).digest("hex");
export const dc1 = { clusterId: "c", datacenter: "dc1" };

/**
 * Opens one database for a test file.
 * @returns a function that empties it, and returns a room with a new clock and empty folders.
 */
export function prepareDeletionFixtures(): () => Promise<DeletionFixture> {
  let db: Database;
  let folder: string;
  beforeAll(async () => {
    folder = makeTempFolder("snapkeep-deletion-");
    db = await openTestDatabase(folder);
    // No test here cuts the power, so none has to wait for the disk.
    if (!isOnPostgresql) await db.prisma.$queryRawUnsafe("PRAGMA synchronous = OFF");
  });
  afterAll(() => db.close());
  return async () => {
    await db.transaction(async (tx) => {
      for (const table of [
        "Copy",
        "Deletion",
        "Destination",
        "Snapshot",
        "Retention",
        "RetentionRun",
        "Cluster",
      ])
        await tx.$executeRawUnsafe(`DELETE FROM "${table}"`);
      await tx.setting.deleteMany({ where: { key: "database.old" } });
    });
    const files = path.join(folder, "files");
    rmSync(files, { recursive: true, force: true });
    for (const name of ["archives", "copies"]) mkdirSync(path.join(files, name), { recursive: true });
    return createFixture(db, files);
  };
}

/** The copy of the snapshot `s` in the destination `a` has the ID `s@a`, which is also the name of its file. */
function createFixture(db: Database, folder: string) {
  const { prisma } = db;
  let [passedMs, wrongMs] = [0, 0];
  const clock = {
    nowMs: () => startMs + passedMs + wrongMs,
    seenMs: () => startMs + passedMs,
    monotonicMs: () => passedMs,
  };
  const local = createLocalStore(path.join(folder, "archives"));
  /** Tests replace these to let something happen at the moment of a call. */
  const disk: Pick<RemovableStore, "stat" | "open" | "remove" | "freeBytes"> = {
    ...local,
    freeBytes: async () => null,
  };
  const archives: RemovableStore = {
    ...local,
    stat: (...given) => disk.stat(...given),
    open: (...given) => disk.open(...given),
    remove: (...given) => disk.remove(...given),
    freeBytes: () => disk.freeBytes(),
  };
  const deletion = createDeletion({ db, archives, clock });
  const stopping = new AbortController();
  const archiveFile = (id: string, suffix = "snap") => path.join(folder, "archives", `${id}.${suffix}`);
  const copyFile = (id: string) => path.join(folder, "copies", id.replace(/.*@/, ""), id);
  const copy = (id: string) => prisma.copy.findUniqueOrThrow({ where: { id } });
  const destination = (id: string) => prisma.destination.findUniqueOrThrow({ where: { id } });

  /** Opens a destination with its current settings. */
  async function open(id: string, around = (driver: RemovableDriver) => driver) {
    const driver = createFolderDriver(path.join(folder, "copies", id), stopping.signal);
    return deletion.guardDriver(around(driver), await destination(id));
  }

  return {
    db,
    folder,
    clock,
    local,
    disk,
    deletion,
    archiveFile,
    copyFile,
    copy,
    destination,
    open,
    stop: () => stopping.abort(),
    pass(ms: number): void {
      passedMs += ms;
    },
    /** Makes the wall clock wrong by this much. */
    setClock(ms: number): void {
      wrongMs = ms;
    },

    /** Adds good snapshots of dc1, with their archives. */
    async addSnapshots(rows: Record<string, SnapshotChange>): Promise<void> {
      const data = Object.entries(rows).map(([id, change]) => toSnapshot(id, change));
      await prisma.snapshot.createMany({ data });
      for (const { id, state, awayAt } of data)
        if (!awayAt && state !== "failed") writeFileSync(archiveFile(id), content);
    },
    async addDestinations(rows: Record<string, DestinationChange>): Promise<void> {
      const data = Object.entries(rows).map(([id, change]) => toDestination(id, change));
      await prisma.destination.createMany({ data });
      for (const { id } of data) mkdirSync(path.join(folder, "copies", id));
    },
    /** Adds good copies, with their files. */
    async addCopies(rows: Record<string, CopyChange>): Promise<void> {
      const data = Object.entries(rows).map(([id, change]) => toCopy(id, change));
      await prisma.copy.createMany({ data });
      for (const { id, copiedAt } of data) if (copiedAt !== null) writeFileSync(copyFile(id), content);
    },
    setSnapshot: (id: string, data: SnapshotChange) => prisma.snapshot.update({ where: { id }, data }),
    setCopy: (id: string, data: CopyChange) => prisma.copy.update({ where: { id }, data }),
    setDestination: (id: string, data: DestinationChange) =>
      prisma.destination.update({ where: { id }, data }),

    /** Reads a whole copy, as Snapkeep does to verify it. */
    async read(id: string) {
      const found = await copy(id);
      return deletion.readCopy(await open(found.destinationId), found);
    },
    /** Changes the bytes of a file, and its time even where the file system counts in coarse steps. */
    damage(file: string): void {
      const before = statSync(file).ctimeMs;
      do writeFileSync(file, content.toReversed());
      while (statSync(file).ctimeMs === before);
    },
    /** The IDs of the archives on the disk. */
    archives: async () => (await local.list()).sort(),
    /** The names of the files in a destination. */
    filesIn: (id: string) => readdirSync(path.join(folder, "copies", id)).sort(),
  };
}

function toSnapshot(id: string, change: SnapshotChange): Prisma.SnapshotCreateManyInput {
  const { takenAt = daysAgo(30) } = change;
  return {
    id,
    ...dc1,
    clusterName: "prod",
    state: "verified",
    source: "schedule",
    mode: "consistent",
    takenAt,
    startedAt: takenAt,
    seenAt: takenAt,
    byName: "schedule",
    correlationId: id,
    archiveBytes: content.length,
    archiveSha256: sha256,
    ...change,
  };
}

function toDestination(id: string, change: DestinationChange): Prisma.DestinationCreateManyInput {
  const at = daysAgo(400);
  return {
    id,
    name: id,
    kind: "folder",
    sealedConfig: "settings",
    checkDays: 30,
    outliveDays: 30,
    enabled: true,
    byName: "ada",
    since: at,
    createdAt: at,
    updatedAt: at,
    ...change,
  };
}

function toCopy(id: string, change: CopyChange): Prisma.CopyCreateManyInput {
  const [snapshotId = "", destinationId = ""] = id.split("@");
  const { takenAt = daysAgo(30) } = change;
  return {
    id,
    snapshotId,
    destinationId,
    ...dc1,
    clusterName: "prod",
    state: "good",
    objectName: id,
    takenAt,
    copiedAt: takenAt,
    checkedAt: takenAt,
    bytes: content.length,
    sha256,
    ...change,
  };
}

/** One row of a table: what happens to a room before Snapkeep deletes. */
export type Step<Fixture = DeletionFixture> = (fixture: Fixture) => unknown;

export const inTurn =
  <Fixture>(...steps: Step<Fixture>[]): Step<Fixture> =>
  async (fixture) => {
    for (const step of steps) await step(fixture);
  };

/** Rows with the IDs `00`, `01` …, of which each is a minute newer than the one before. */
export const series = (count: number, suffix = ""): Record<string, { takenAt: Date }> =>
  Object.fromEntries(
    Array.from({ length: count }, (_, index) => [
      `${String(index).padStart(2, "0")}${suffix}`,
      { takenAt: ago(100 * dayMs - index * minuteMs) },
    ]),
  );
