import path from "node:path";
import { backupPrefix, type DeletionService } from "#core/backup/deletion/index.ts";
import type { createDrivers, createOwnership, DestinationRecord } from "#core/backup/destinations/index.ts";
import { isDatabaseRecipient } from "#core/backup/destinations/names.ts";
import type { OldDatabase } from "#core/backup/retention/index.ts";
import { computeKeyMark, type Database } from "#core/engine/db/index.ts";
import type { Driver, ListedObject } from "#core/engine/storage/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { containsConsulValues, createBackupFileLister } from "./backup-files.ts";
import { isLastPartKnown, noteLastPart } from "./last-part.ts";
import { isOwnSeries, type OwnSeries } from "./owner.ts";
import { createSeriesId, formatSeriesOwner, toFileObjectName } from "./series.ts";
import { type ExpectedBackupContents, selectUnwantedObjects } from "./unwanted.ts";
import {
  isSeriesComplete,
  isSeriesFull,
  uploadFilesAndNextPart,
  type WritingDeps,
  type WrittenSeries,
} from "./write-series.ts";

export type InDestinationDeps = WritingDeps & {
  db: Database;
  drivers: Pick<ReturnType<typeof createDrivers>, "computeRecoveryKitId" | "isEncrypted">;
  ownership: Pick<
    ReturnType<typeof createOwnership>,
    "mayBelongToOriginalInstance" | "mayDelete" | "refreshHoldReason"
  >;
  deletion: Pick<DeletionService, "removeDatabaseBackupFile">;
  oldDatabase: Pick<OldDatabase, "ruleOutMove">;
  log: Logger;
};
type Visit = { destination: DestinationRecord; driver: Driver; owner: OwnSeries };

/** Brings the backups in one destination up to date. @param folder where parts are packed. */
export function createDestinationBackupWriter(deps: InDestinationDeps, folder: string) {
  const { drivers, ownership, clock, log } = deps;
  const listBackupFiles = createBackupFileLister(deps.dataFolder);
  const writtenSeries = new Map<string, WrittenSeries & { terms: string }>();

  /** A series has one location, recovery kit and instance key. A change of them starts a new one. */
  const toSeriesSettingsKey = (destination: DestinationRecord): string =>
    [
      destination.sealedConfig,
      drivers.computeRecoveryKitId(destination),
      isDatabaseRecipient(destination),
      computeKeyMark(deps.box),
    ].join();

  /** An unmounted location would fill the disk below it, and look like a destination with other contents. */
  const checkOnHold = async ({ destination, driver }: Visit): Promise<boolean> =>
    (await ownership.refreshHoldReason(destination, driver, { atOnce: true })) !== null;

  async function planBackupContents({ destination, owner }: Visit) {
    const isEncrypted = drivers.isEncrypted(destination);
    const getsValues =
      isEncrypted && isDatabaseRecipient(destination) && destination.databaseChoice !== "inherited";
    const kit = drivers.computeRecoveryKitId(destination);
    const localFiles = await listBackupFiles();
    const files = localFiles
      .filter(({ name }) => getsValues || !containsConsulValues(name))
      .map((file) => (kit === null ? file : { ...file, kit }));
    const expectedContents: Omit<ExpectedBackupContents, "current"> = {
      getsValues,
      local: localFiles,
      nowMs: clock.nowMs(),
      gets: !isDatabaseRecipient(destination) ? "nothing" : isEncrypted ? "encrypted" : "plain",
      isOwn: (series) => isOwnSeries(series, owner, destination),
      needed: new Set(files.map((file) => toFileObjectName(file, isEncrypted))),
    };
    return { isEncrypted, files, expectedContents };
  }

  async function removeUnwanted(
    { destination, driver }: Visit,
    listed: readonly ListedObject[],
    expectedContents: ExpectedBackupContents,
  ) {
    if (!ownership.mayDelete(destination)) return;
    for (const name of selectUnwantedObjects(listed, expectedContents))
      await deps.deletion.removeDatabaseBackupFile(driver, name).catch((error: unknown) => {
        driver.signal.throwIfAborted();
        // A bucket that locks everything doesn't allow this.
        log.debug({ destination: destination.name, name, err: error }, "old backup could not be removed");
      });
  }

  function continueOrStartSeries(
    { destination, owner }: Visit,
    listed: readonly ListedObject[],
    isEncrypted: boolean,
  ) {
    const terms = `${toSeriesSettingsKey(destination)} ${formatSeriesOwner(owner)}`;
    const currentSeries = writtenSeries.get(destination.id);
    if (currentSeries?.terms === terms && !isSeriesFull(currentSeries)) {
      if (isSeriesComplete(currentSeries, listed)) return currentSeries;
      log.warn(
        { destination: destination.name },
        "a part of the database's backup is gone; starting a new one",
      );
    }
    return {
      series: createSeriesId(new Date(clock.nowMs()), owner),
      isEncrypted,
      parts: [],
      sums: null,
      contentsMark: null,
      terms,
    };
  }

  return {
    toSeriesSettingsKey,
    /** The next backup starts a new series. */
    forget: (id: string): unknown => writtenSeries.delete(id),

    /** @returns whether the location could be used. */
    async backUp(visit: Visit): Promise<boolean> {
      const { destination, driver } = visit;
      if ((await checkOnHold(visit)) || ownership.mayBelongToOriginalInstance(destination)) return false;
      const { isEncrypted, files, expectedContents } = await planBackupContents(visit);
      const listed = await listBackupObjects(driver);
      if (!(await isLastPartKnown(deps.db, destination.id, listed)))
        await deps.oldDatabase.ruleOutMove(destination.id);
      const before = continueOrStartSeries(visit, listed, isEncrypted);
      const isNew = before.parts.length === 0;
      // Deleting comes first, because a full disk gets no space otherwise.
      await removeUnwanted(visit, listed, { ...expectedContents, current: isNew ? null : before.series });
      const file = path.join(folder, `${destination.id}.tar.gz`);
      const after = await uploadFilesAndNextPart(deps, before, { driver, listed, files, file });
      // If the disk was unmounted meanwhile, this part is missing on it, and later parts couldn't be restored.
      if (destination.kind === "folder" && (await checkOnHold(visit))) {
        writtenSeries.delete(destination.id);
        return false;
      }
      writtenSeries.set(destination.id, { ...after, terms: before.terms });
      await noteLastPart(deps.db, destination.id, after);
      if (isNew)
        await removeUnwanted(visit, await listBackupObjects(driver), {
          ...expectedContents,
          current: after.series,
        });
      return true;
    },

    /** Deletes the backups. @returns whether the location could be used. @throws AppError if some stay. */
    async deleteOwnBackups(visit: Visit): Promise<boolean> {
      const { destination, driver } = visit;
      if ((await checkOnHold(visit)) || !ownership.mayDelete(destination)) return false;
      const { expectedContents } = await planBackupContents(visit);
      await removeUnwanted(visit, await listBackupObjects(driver), { ...expectedContents, current: null });
      const { length } = await listBackupObjects(driver);
      if (length === 0) return !(await checkOnHold(visit));
      throw createConflictError(
        `Snapkeep can't delete ${formatCountWithNoun(length, "file")} in ${backupPrefix}. It only deletes its own backups, and no locked files. Delete the rest manually.`,
      );
    },
  };
}

async function listBackupObjects(driver: Driver): Promise<ListedObject[]> {
  const backupObjects: ListedObject[] = [];
  for await (const object of driver.list(backupPrefix.slice(0, -1)))
    if (object.name.startsWith(backupPrefix)) backupObjects.push(object);
  return backupObjects;
}
