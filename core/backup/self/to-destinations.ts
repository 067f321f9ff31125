import { rm } from "node:fs/promises";
import path from "node:path";
import type { CopyStore, createDrivers, DestinationRecord } from "#core/backup/destinations/index.ts";
import {
  awaitsEncryption,
  destinationPatienceMs,
  isDatabaseRecipient,
} from "#core/backup/destinations/names.ts";
import type { OldDatabase } from "#core/backup/retention/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import { createOneJobPerKey } from "#core/kernel/concurrency/one-job-per-key.ts";
import { waitAtMost } from "#core/kernel/concurrency/wait-at-most.ts";
import { formatFullMessage, toAppError } from "#core/kernel/errors.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { createJobQueue } from "#core/platform/jobs/index.ts";
import { readOrCreateSeriesOwner } from "./owner.ts";
import type { createBackupStates } from "./state.ts";
import { createDestinationBackupWriter, type InDestinationDeps } from "./update-destination.ts";

const checkEveryMs = 15_000;
/** A destination gets a part at most this often. */
const everyMs = 10 * 60_000;
/** A backup that takes longer may hang, so alerts no longer wait for its end. */
const hangingAfterMs = 5 * 60_000;

type Deps = InDestinationDeps & {
  db: Database;
  store: Pick<CopyStore, "listDestinations" | "readOrCreateInstallationId">;
  drivers: ReturnType<typeof createDrivers>;
  backupStates: ReturnType<typeof createBackupStates>;
  oldDatabase: Pick<OldDatabase, "readOpenFinding">;
  /** How often to check whether a backup is due; only for tests. */
  backupsEveryMs?: number;
};

/**
 * Backs up Snapkeep's own database to the destinations that get it, so that it survives the loss of this host: first
 * the whole database, then changed blocks, and each archived audit file once.
 */
export function createDestinationBackups(deps: Deps) {
  const { store, drivers, backupStates: states, clock, log, db, oldDatabase } = deps;
  const folder = path.join(deps.dataFolder, "backups");
  const destinationJobs = createOneJobPerKey();
  const turns = createJobQueue(1);
  const runExclusively = <T>(work: () => Promise<T>) =>
    turns.run({ system: "database", signal: rounds.signal }, work);
  const backupWriter = createDestinationBackupWriter(
    {
      ...deps,
      images: {
        ...deps.images,
        read: (work, signal) => runExclusively(() => deps.images.read(work, signal)),
      },
    },
    folder,
  );
  const lastTries = new Map<string, { terms: string; atMs: number }>();
  /** By destination: when its running backup began, on the monotonic clock, and when its last check ended. */
  const beganMs = new Map<string, number>();
  const endedAtMs = new Map<string, number>();

  async function isDue(destination: DestinationRecord): Promise<boolean> {
    const { id, enabled, heldFor, databaseChoice } = destination;
    if (!enabled || heldFor !== null || awaitsEncryption(destination)) return false;
    const mustClear = databaseChoice === "refused" && (await states.readDatabaseUse(destination)) === "left";
    if (!isDatabaseRecipient(destination) && !mustClear) return false;
    const last = lastTries.get(id);
    if (last?.terms !== backupWriter.toSeriesSettingsKey(destination)) return true;
    if (clock.monotonicMs() - last.atMs >= everyMs) return true;
    // The last try has succeeded, but its backup is gone.
    const { lastAt, fault } = await states.readBackupState(destination);
    return lastAt === null && fault === null;
  }

  async function hasBackups(): Promise<boolean> {
    const times = await Promise.all(
      (await store.listDestinations()).map(({ id }) => states.readLastBackupTime(id)),
    );
    return times.some((at) => at !== null);
  }

  /** @returns whether the location could be used. */
  async function writeOrClearDatabaseBackup(destination: DestinationRecord): Promise<boolean> {
    const owner = await runExclusively(() => readOrCreateSeriesOwner({ store, oldDatabase, db, hasBackups }));
    const driver = await drivers.open(destination, rounds.signal);
    const getsDatabase = isDatabaseRecipient(destination);
    const work = getsDatabase ? backupWriter.backUp : backupWriter.deleteOwnBackups;
    if (!(await work({ destination, driver, owner }).finally(() => driver.close()))) return false;
    await (getsDatabase
      ? states.noteBackupSucceeded(destination, new Date(clock.nowMs()))
      : states.forget(destination.id));
    return true;
  }

  /** The age of the last backup when Snapkeep last had the chance to write one. null: it had none since its start. */
  async function readBackupAgeMs({ id, updatedAt }: DestinationRecord): Promise<number | null> {
    const isStuck = clock.monotonicMs() - (beganMs.get(id) ?? Number.POSITIVE_INFINITY) > hangingAfterMs;
    const atMs = isStuck ? clock.nowMs() : endedAtMs.get(id);
    return atMs === undefined
      ? null
      : atMs - new Date((await states.readLastBackupTime(id)) ?? updatedAt).getTime();
  }

  async function backUpOrClearIfDue(destination: DestinationRecord, terms: string): Promise<void> {
    const { id, name } = destination;
    beganMs.set(id, clock.monotonicMs());
    try {
      if (!(await isDue(destination)) || !(await writeOrClearDatabaseBackup(destination))) return;
    } catch (error) {
      if (rounds.signal.aborted) return;
      // If objects can't be overwritten, the next series uses other names.
      if (toAppError(error).code === "conflict") backupWriter.forget(id);
      states.noteFault(destination, toAppError(error).userMessage);
      log.warn(
        { destination: name, reason: formatFullMessage(toAppError(error)) },
        "Snapkeep's database could not be backed up",
      );
    } finally {
      beganMs.delete(id);
      endedAtMs.set(id, clock.nowMs());
    }
    lastTries.set(id, { terms, atMs: clock.monotonicMs() });
  }

  async function backUpToAllDestinations(): Promise<void> {
    for (const destination of await store.listDestinations()) {
      if (rounds.signal.aborted || destinationJobs.isBusy(destination.id)) continue;
      const terms = backupWriter.toSeriesSettingsKey(destination);
      const update = destinationJobs.startUnlessBusy(destination.id, () =>
        backUpOrClearIfDue(destination, terms),
      );
      // Usually one at a time, because each backup in progress has a file on this host.
      await waitAtMost(update, destinationPatienceMs);
    }
  }

  /** Resolves when the parts that a killed process was packing are gone. */
  let leftoversRemoved = Promise.resolve();
  const rounds = createRounds(() => leftoversRemoved.then(backUpToAllDestinations), {
    name: "database backups",
    everyMs: deps.backupsEveryMs ?? checkEveryMs,
    log,
    failure: "Snapkeep's database could not be backed up",
  });

  return {
    /** Backs up now if a backup is due. Runs every 15 seconds. */
    runRound: () => backUpToAllDestinations().then(destinationJobs.idle),
    readBackupStatus: states.readBackupStatus,
    /** For alerts: the destinations of the database, and the state of their backups. */
    async listBackupStates() {
      const activeDestinations = (await store.listDestinations()).filter(
        (destination) =>
          destination.enabled &&
          destination.heldFor === null &&
          !awaitsEncryption(destination) &&
          isDatabaseRecipient(destination),
      );
      return Promise.all(
        activeDestinations.map(async (destination) => ({
          id: destination.id,
          name: destination.name,
          ageMs: await readBackupAgeMs(destination),
          ...(await states.readBackupState(destination)),
        })),
      );
    },
    /** For alerts: whether each destination gets the database. */
    listDatabaseUses: async () =>
      Promise.all((await store.listDestinations()).map(states.readDatabaseUseSummary)),
    start(): void {
      leftoversRemoved = rm(folder, { recursive: true, force: true }).catch((error: unknown) =>
        log.warn({ err: error }, "unfinished backups could not be removed"),
      );
      rounds.start();
    },
    async stop(): Promise<void> {
      await rounds.stop();
      await destinationJobs.idle();
    },
  };
}

/** For databases that Snapkeep doesn't back up. */
export const noDestinationBackups: ReturnType<typeof createDestinationBackups> = {
  runRound: async () => undefined,
  readBackupStatus: async () => ({ backup: null, databaseUse: "none" }),
  listBackupStates: async () => [],
  listDatabaseUses: async () => [],
  start: () => undefined,
  stop: async () => undefined,
};
