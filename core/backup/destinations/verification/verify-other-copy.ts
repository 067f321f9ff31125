import type { Driver } from "#core/engine/storage/index.ts";
import { waitAtMost } from "#core/kernel/concurrency/wait-at-most.ts";
import { AppError } from "#core/kernel/errors.ts";
import { destinationPatienceMs } from "../names.ts";
import type { DestinationOwnership } from "../ownership/ownership.ts";
import type { CopyRecord, CopyStore, DestinationRecord } from "../store.ts";
import type { createCopyChecks } from "./checks.ts";

type Deps = {
  store: Pick<CopyStore, "findDestination">;
  ownership: Pick<DestinationOwnership, "refreshHoldReason">;
  checks: Pick<ReturnType<typeof createCopyChecks>, "verifyBeforeDeletion">;
  withDriver: <T>(destination: DestinationRecord, use: (driver: Driver) => Promise<T>) => Promise<T>;
};

const createNoResponseError = ({ name }: DestinationRecord) =>
  new AppError("storage_failed", `${name} isn't responding.`);

/**
 * Reads the copy that the deletion of another one relies on. New copies wait behind that deletion, so it gives
 * up on a silent destination, and is tried again later.
 */
export function createOtherCopyVerifier({ store, ownership, checks, withDriver }: Deps) {
  const unresponsiveIds = new Set<string>();

  return async (copy: CopyRecord): Promise<void> => {
    const destination = await store.findDestination(copy.destinationId);
    if (destination === null) return;
    if (unresponsiveIds.has(destination.id)) throw createNoResponseError(destination);
    // The marker is read in any case: if two destinations have come to share a location, both rows name one file.
    const holdCheck = withDriver(destination, (driver) =>
      ownership.refreshHoldReason(destination, driver, { atOnce: true }),
    );
    if (!(await waitAtMost(holdCheck, destinationPatienceMs))) {
      unresponsiveIds.add(destination.id);
      void Promise.allSettled([holdCheck]).then(() => unresponsiveIds.delete(destination.id));
      throw createNoResponseError(destination);
    }
    if ((await holdCheck) === null)
      await withDriver(destination, (driver) => checks.verifyBeforeDeletion(destination, driver, copy));
  };
}
