import type { CopyReader } from "#core/backup/snapshots/index.ts";
import type { Driver } from "#core/engine/storage/index.ts";
import { defer } from "#core/kernel/disposal.ts";
import { AppError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Drivers } from "../drivers.ts";
import type { CopyRecord, CopyStore, DestinationRecord } from "../store.ts";

/** @param exceptId the copy that is about to be replaced. */
export type OtherCopiesReader = (...args: [...Parameters<CopyReader>, exceptId?: string]) => Promise<void>;

const rankByState = ({ state }: CopyRecord): number =>
  state === "good" ? 0 : state === "waiting" || state === "copying" ? 1 : 2;

/**
 * Reads an archive from the first complete copy: good ones first, then unchecked ones, then bad ones, which may have been
 * repaired. The caller compares the checksum in any case.
 */
export function createCopyReader(deps: {
  store: CopyStore;
  drivers: Pick<Drivers, "open">;
  signal: AbortSignal;
  log: Logger;
  /** Saves the state of a copy that could not be read. */
  checkCopy: (destination: DestinationRecord, driver: Driver, copy: CopyRecord) => Promise<void>;
}): OtherCopiesReader {
  const { store, drivers, signal, log, checkCopy } = deps;
  return async (snapshotId, put, exceptId) => {
    const faults: string[] = [];
    const copies = (await store.listBySnapshot(snapshotId)).filter(
      ({ id, state, copiedAt }) => id !== exceptId && state !== "expired" && copiedAt !== null,
    );
    for (const copy of copies.sort((a, b) => rankByState(a) - rankByState(b))) {
      const destination = await store.findDestination(copy.destinationId);
      if (destination === null) continue;
      const { name } = destination;
      let driver: Driver | null = null;
      using _driver = defer(() => driver?.close());
      try {
        driver = await drivers.open(destination, signal);
        const source = await driver.open(copy.objectName, copy.version);
        if (source === null) faults.push(`It is missing from ${name}.`);
        else {
          await put(source, name).finally(() => source.destroy());
          log.info({ snapshotId, destination: name }, "archive downloaded from a copy");
          return;
        }
      } catch (error) {
        log.warn(
          { err: error, snapshotId, destination: name },
          "archive could not be downloaded from a copy",
        );
        faults.push(`${name}: ${toAppError(error).userMessage}`);
      }
      try {
        if (driver !== null && copy.state === "good") await checkCopy(destination, driver, copy);
      } catch (error) {
        log.warn({ err: error, snapshotId, destination: name }, "copy could not be checked");
      }
    }
    const reasons = faults.length === 0 ? "There is no intact copy." : faults.join(" ");
    throw new AppError("storage_failed", `Can't download the archive. ${reasons}`);
  };
}
