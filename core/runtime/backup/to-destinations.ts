import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { mkdir, rm, stat } from "node:fs/promises";
import path from "node:path";
import type { CopyStore, createOwnership, createPlaces } from "#core/copies/index.ts";
import type { Database, DatabaseImages } from "#core/db/index.ts";
import { backupPrefix, type Deletion, readBack } from "#core/deletion/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import type { Env } from "#core/kernel/env.ts";
import { AppError, fullText, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { CopyPlace, Listed } from "#core/storage/index.ts";
import { anchorsName, heldFolders, wholeFilesOf } from "./held.ts";
import { type HeldFile, packPart } from "./pack-part.ts";
import { heldObject, newSeries, outdatedSeries, partName, seriesIn } from "./series.ts";
import { type BackupState, createBackupStates } from "./state.ts";

const checkEveryMs = 15_000;
/** A destination gets a part at most this often. */
const everyMs = 10 * 60_000;
/**
 * A restore reads every part of a series. The outdated data in them is limited to a multiple of the database's size.
 */
const partsMost = 500;
const changesMost = 3;
const changesLeast = 20_000_000;
/** Files that were deleted here may be needed to restore an older series. */
const heldDays = 30;

type Destination = Awaited<ReturnType<CopyStore["destinations"]>>[number];
/** The backup in a destination so far. */
type Written = {
  series: string;
  /** A change of the location or its keys starts a new series. */
  location: string;
  parts: number;
  sums: Buffer[];
  firstBytes: number;
  laterBytes: number;
  objects: Set<string>;
  /** Older backups that are to be deleted, as soon as no other instance can be using the location. */
  outdated: string[];
};
/**
 * Backs up Snapkeep's own database to every destination, so that it survives the loss of this host: first the whole
 * database, then changed blocks, and each archived audit file once.
 */
export function createDestinationBackups(deps: {
  db: Database;
  env: Env;
  images: DatabaseImages;
  dataFolder: string;
  version: string;
  destinations: CopyStore["destinations"];
  places: ReturnType<typeof createPlaces>;
  ownership: Pick<ReturnType<typeof createOwnership>, "mayBeRehearsal" | "mayDelete" | "whyHeld">;
  deletion: Pick<Deletion, "removeBackup">;
  clock: Clock;
  log: Logger;
  /** How often to check whether a backup is due; only for tests. */
  backupsEveryMs?: number | undefined;
}) {
  const { images, dataFolder, places, ownership, clock, log } = deps;
  const folder = path.join(dataFolder, "backups");
  const stopping = new AbortController();
  const written = new Map<string, Written>();
  const dueMs = new Map<string, number>();
  const states = createBackupStates(deps);
  const sumsOfFiles = new Map<string, string>();

  /** Files beside the database that never change. Their checksums are calculated once. */
  async function heldFiles(): Promise<HeldFile[]> {
    const found: HeldFile[] = [];
    for (const held of heldFolders) {
      for (const file of await wholeFilesOf(path.join(dataFolder, held))) {
        const name = `${held}/${file}`;
        if (name === anchorsName) continue;
        const facts = await stat(path.join(dataFolder, name)).catch(() => null);
        if (facts === null) continue;
        const key = `${name} ${facts.size} ${facts.mtimeMs}`;
        const sha256 = sumsOfFiles.get(key) ?? (await sumOf(path.join(dataFolder, name)));
        sumsOfFiles.set(key, sha256);
        found.push({ name, sha256 });
      }
    }
    return found;
  }

  /** Uploads a file and reads it back. */
  async function send(place: CopyPlace, objectName: string, file: string): Promise<number> {
    const { size } = await stat(file);
    const sha256 = await sumOf(file);
    const { version } = await place.put(objectName, createReadStream(file), { bytes: size, lock: "none" });
    if ((await readBack(place, { objectName, sha256, version })) !== "good")
      throw new AppError({
        code: "storage_failed",
        userMessage: "The backup of the database doesn't match what was written.",
      });
    return size;
  }

  async function listed(place: CopyPlace): Promise<Listed[]> {
    const found: Listed[] = [];
    for await (const one of place.list()) if (one.name.startsWith(backupPrefix)) found.push(one);
    return found;
  }

  /** Starts a new series. */
  async function begin(place: CopyPlace, destination: Destination, isSealed: boolean): Promise<Written> {
    const there = await listed(place);
    const series = seriesIn(there);
    // After encryption was turned on, deletes unencrypted backups, because they contain the same secrets.
    const inClear = isSealed ? series.filter((one) => !one.isSealed) : [];
    const old = new Set(
      [...outdatedSeries(series), ...inClear].flatMap(({ parts }) => parts.map(({ name }) => name)),
    );
    const before = new Date(clock.nowMs() - heldDays * 86_400_000);
    const here = new Set((await heldFiles()).map((held) => heldObject(held, isSealed)));
    const outdated = there.filter(({ name, changedAt }) => {
      const isFile = name.startsWith(`${backupPrefix}files/`);
      // The audit log is kept for good.
      const isOver =
        isFile && !name.startsWith(`${backupPrefix}files/audit/`) && changedAt < before && !here.has(name);
      return old.has(name) || isOver;
    });
    return {
      series: newSeries(new Date(clock.nowMs())),
      location: locationOf(destination),
      parts: 0,
      sums: [],
      firstBytes: 0,
      laterBytes: 0,
      objects: new Set(there.map(({ name }) => name)),
      outdated: outdated.map(({ name }) => name),
    };
  }

  async function removeOutdated(place: CopyPlace, destination: Destination, target: Written): Promise<void> {
    for (const name of target.outdated.splice(0)) {
      target.objects.delete(name);
      await deps.deletion.removeBackup(place, name).catch((error: unknown) => {
        // A bucket that locks everything doesn't allow this.
        log.debug({ destination: destination.name, name, err: error }, "old backup could not be removed");
      });
    }
  }

  /** @returns whether the location could be used. */
  async function backUp(destination: Destination): Promise<boolean> {
    const isSealed = places.isSealed(destination);
    const place = await places.open(destination, stopping.signal);
    const file = path.join(folder, `${destination.id}.tar.gz`);
    const isHeld = async () => (await ownership.whyHeld(destination, place, { atOnce: true })) !== null;
    try {
      // An unmounted location would fill the disk below it, and look like a destination with other contents.
      if ((await isHeld()) || ownership.mayBeRehearsal(destination)) return false;
      let known = written.get(destination.id) ?? null;
      const isGoingOn = known !== null && !isOver(known) && known.location === locationOf(destination);
      // A user or a lifecycle rule may have deleted the parts that the next one needs.
      if (known === null || !isGoingOn || !(await isThere(place, partName(known.series, 0, isSealed))))
        known = await begin(place, destination, isSealed);
      const target = known;
      if (ownership.mayDelete(destination)) await removeOutdated(place, destination, target);
      const files = await heldFiles();
      for (const held of files) {
        const name = heldObject(held, isSealed);
        if (target.objects.has(name)) continue;
        await send(place, name, path.join(dataFolder, held.name));
        target.objects.add(name);
      }
      await mkdir(folder, { recursive: true, mode: 0o700 });
      const before = target.parts === 0 ? null : target.sums;
      const sums = await images.read((image) =>
        packPart({ ...deps, file, image, files, before, isSealed, signal: stopping.signal }),
      );
      if (sums !== null) {
        const bytes = await send(place, partName(target.series, target.parts, isSealed), file);
        if (target.parts === 0) target.firstBytes = bytes;
        else target.laterBytes += bytes;
        target.parts += 1;
        target.sums = sums;
      }
      // If the disk was unmounted meanwhile, this part is missing on it, and later parts couldn't be restored.
      if (destination.kind === "folder" && (await isHeld())) {
        written.delete(destination.id);
        return false;
      }
      written.set(destination.id, target);
      return true;
    } finally {
      place.close();
      await rm(file, { force: true });
    }
  }

  async function runRound(): Promise<void> {
    const all = await deps.destinations();
    for (const destination of all) {
      const { id, name, enabled, heldFor } = destination;
      if (!enabled || heldFor !== null) continue;
      if (stopping.signal.aborted || clock.monotonicMs() < (dueMs.get(id) ?? 0)) continue;
      try {
        if (!(await backUp(destination))) continue;
        dueMs.set(id, clock.monotonicMs() + everyMs);
        await states.noteDone(id, new Date(clock.nowMs()));
      } catch (error) {
        if (stopping.signal.aborted) return;
        // If objects can't be overwritten, the next series uses other names.
        if (toAppError(error).code === "conflict") written.delete(id);
        dueMs.set(id, clock.monotonicMs() + everyMs);
        states.noteFault(id, toAppError(error).userMessage);
        log.warn(
          { destination: name, reason: fullText(toAppError(error)) },
          "Snapkeep's database could not be backed up",
        );
      }
    }
  }

  const rounds = createRounds(runRound, {
    everyMs: deps.backupsEveryMs ?? checkEveryMs,
    log,
    failure: "Snapkeep's database could not be backed up",
  });

  return {
    /** Backs up now if a backup is due. Runs every 15 seconds. */
    runRound,
    /** Makes the next check back up again immediately; only for tests. */
    soon: () => dueMs.clear(),
    stateOf: (destination: Destination): Promise<BackupState | null> => states.stateOf(destination),
    /** For alerts: the destinations of the database, and the state of their backups. */
    async states() {
      const all = (await deps.destinations()).filter(({ enabled, heldFor }) => enabled && heldFor === null);
      return Promise.all(
        all.map(async (one) => ({ id: one.id, name: one.name, ...(await states.stateOf(one)) })),
      );
    },
    async start(): Promise<void> {
      await rm(folder, { recursive: true, force: true });
      rounds.start();
    },
    async stop(): Promise<void> {
      stopping.abort();
      await rounds.stop();
    },
  };
}

/** For databases that Snapkeep doesn't back up. */
export const noBackups: ReturnType<typeof createDestinationBackups> = {
  runRound: async () => undefined,
  soon: () => undefined,
  stateOf: async () => null,
  states: async () => [],
  start: async () => undefined,
  stop: async () => undefined,
};

async function isThere(place: CopyPlace, name: string): Promise<boolean> {
  const source = await place.open(name);
  source?.destroy();
  return source !== null;
}

const locationOf = ({ sealedConfig, sealedKeys }: Destination): string => `${sealedConfig} ${sealedKeys}`;
const isOver = ({ parts, firstBytes, laterBytes }: Written): boolean =>
  parts >= partsMost || laterBytes > Math.max(changesLeast, changesMost * firstBytes);

async function sumOf(file: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file, { highWaterMark: 1024 * 1024 }))
    hash.update(chunk as Buffer);
  return hash.digest("hex");
}
