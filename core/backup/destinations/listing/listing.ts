import type { DeletionService } from "#core/backup/deletion/index.ts";
import { type Driver, isNoResponse } from "#core/engine/storage/index.ts";
import { formatFullMessage, toAppError } from "#core/kernel/errors.ts";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { isCopyName } from "../copying/object-name.ts";
import { countUnencrypted } from "../encryption/unencrypted.ts";
import type { CopyStore, DestinationRecord } from "../store.ts";
import type { ListingTimes } from "./listing-times.ts";
import { type DestinationListing, type ReconcileDeps, reconcileDestination } from "./reconcile.ts";
import { createUnknownFiles, type UnknownFileDeps } from "./unknown-files.ts";

const faultsMax = 5;
/** When to read the remaining files after a folder has stopped responding. */
const retryMs = 10 * minuteMs;
const breakForCopiesEveryMs = 15_000;
/** Longer than any upload, including those of other installations. The lock of a test has ended by then. */
const leftoverMs = 25 * hourMs;

/** After encryption was turned on, waiting copies come first, and a new backup of the database takes about this long. */
const unencryptedReplacementMs = 2 * minuteMs;

export type ListingDeps = ReconcileDeps &
  UnknownFileDeps & {
    store: Pick<CopyStore, "noteUnencrypted" | "readUnencryptedFiles">;
    listingTimes: ListingTimes;
    deletion: Pick<DeletionService, "removeLeftovers">;
  };

/** Lists a destination when that is due, reads its unknown files, and removes what a killed process left there. */
export function createListing(deps: ListingDeps) {
  const { store, foundStore, listingTimes, deletion, clock, log } = deps;
  const unknownFiles = createUnknownFiles(deps);

  /** @returns the first error, or null. */
  async function importUnknownFiles(
    destination: DestinationRecord,
    driver: Driver,
    { unknown, removed }: DestinationListing,
    runBetweenFiles: () => Promise<unknown>,
  ): Promise<string | null> {
    const faults: string[] = [];
    let dueMs = 0;
    for (const file of unknown.filter(({ isArchived }) => !isArchived)) {
      if (faults.length === faultsMax) break;
      if (clock.monotonicMs() >= dueMs) {
        await runBetweenFiles();
        dueMs = clock.monotonicMs() + breakForCopiesEveryMs;
      }
      await unknownFiles.importFileInTurn(destination, driver, file).catch((error: unknown) => {
        driver.signal.throwIfAborted();
        if (isNoResponse(error)) {
          listingTimes.scheduleEarlier(destination.id, retryMs);
          throw error;
        }
        faults.push(`${file.name}: ${formatFullMessage(toAppError(error))}`);
      });
    }
    await foundStore.removeRows(removed);
    await unknownFiles.removeOrMarkLostSnapshots();
    const archivedFile = unknown.find(({ isArchived }) => isArchived);
    return (
      faults[0] ??
      (archivedFile ? `${archivedFile.name} is in an archive storage class, so it can't be read.` : null)
    );
  }

  async function removeUnfinishedUploads({ name }: DestinationRecord, driver: Driver): Promise<void> {
    try {
      const before = new Date(clock.nowMs() - leftoverMs);
      const count = await deletion.removeLeftovers(driver, { isOwn: isCopyName, before });
      if (count > 0) log.info({ destination: name, count }, "unfinished uploads removed");
    } catch (error) {
      driver.signal.throwIfAborted();
      log.warn(
        { destination: name, reason: toAppError(error).userMessage },
        "unfinished uploads could not be removed",
      );
    }
  }

  async function noteUnencrypted(
    { id }: DestinationRecord,
    { unencrypted }: DestinationListing,
  ): Promise<void> {
    const before = await store.readUnencryptedFiles(id);
    if (before === null && unencrypted.length === 0) return;
    await store.noteUnencrypted(id, countUnencrypted(unencrypted, before !== null));
    if (unencrypted.length > 0)
      listingTimes.scheduleEarlier(id, before === null ? unencryptedReplacementMs : hourMs);
  }

  return {
    dropLost: unknownFiles.removeOrMarkLostSnapshots,
    /** @param runBetweenFiles runs again and again while unknown files are read, so that new copies don't wait for a long import. */
    async reconcileIfDue(
      destination: DestinationRecord,
      driver: Driver,
      runBetweenFiles: () => Promise<unknown>,
    ): Promise<void> {
      if (!listingTimes.isDue(destination)) return;
      listingTimes.noteListingStarted(destination);
      const listing = await reconcileDestination(deps, destination, driver).catch((error: unknown) => {
        driver.signal.throwIfAborted();
        return toAppError(error);
      });
      if (listing === null) return listingTimes.markOutdated(destination.id);
      const hasFailed = listing instanceof Error;
      listingTimes.noteListingEnded(destination, hasFailed ? listing.userMessage : null);
      // The destination shows that itself, and only while it is true.
      if (isNoResponse(listing)) throw listing;
      if (!hasFailed) {
        listingTimes.noteSkipped(destination, listing.skipped);
        await noteUnencrypted(destination, listing);
      }
      const faultText = hasFailed
        ? formatFullMessage(listing)
        : await importUnknownFiles(destination, driver, listing, runBetweenFiles);
      if (faultText !== null)
        log.warn({ destination: destination.name, text: faultText }, "destination could not be scanned");
      await foundStore.noteSearch(destination, new Date(clock.nowMs()), faultText);
      if (!hasFailed) await removeUnfinishedUploads(destination, driver);
    },
  };
}
