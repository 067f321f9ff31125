import { type Driver, isNoResponse } from "#core/engine/storage/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import type { Drivers } from "../drivers.ts";
import type { CopyStore, DestinationRecord } from "../store.ts";

/** Short, because the user waits. */
const listMs = 60_000;

export const describeArchivesOnlyThere = (count: number): string =>
  `The ${count === 1 ? "archive of one snapshot is" : `archives of ${count} snapshots are`} stored only at this destination.`;

/**
 * Checks a new address before it is saved. A replica that lacks a few archives is accepted if the old location has lost
 * them, too.
 * @throws AppError `conflict` if archives would be left behind.
 */
export async function assertNothingLeftBehind(
  { store, drivers }: { store: Pick<CopyStore, "listArchivesOnlyThere">; drivers: Pick<Drivers, "open"> },
  before: DestinationRecord,
  after: DestinationRecord,
): Promise<void> {
  const names = await store.listArchivesOnlyThere(before.id);
  if (names.length === 0) return;
  async function listMissingObjects(destination: DestinationRecord): Promise<Set<string>> {
    const driver: Driver = await drivers.open(destination, AbortSignal.timeout(listMs));
    const missingNames = new Set(names);
    try {
      const hasNoWantedObject = (folder: string) =>
        !names.some((name) => `${name}/`.startsWith(`${folder}/`));
      for await (const { name } of driver.list("", hasNoWantedObject)) missingNames.delete(name);
      return missingNames;
    } finally {
      driver.close();
    }
  }
  const missingNames = await listMissingObjects(after);
  if (missingNames.size === 0) return;
  if (missingNames.size === names.length)
    throw createConflictError(
      `${describeArchivesOnlyThere(names.length)} The new location doesn't have them.`,
    );
  const missingAtOldLocation = await listMissingObjects(before).catch((error: unknown) => {
    if (isNoResponse(error)) throw error;
    return missingNames;
  });
  const namesLeftBehind = [...missingNames].filter((name) => !missingAtOldLocation.has(name));
  if (namesLeftBehind.length > 0)
    throw createConflictError(
      `${describeArchivesOnlyThere(namesLeftBehind.length)} The new location doesn't have them yet, such as ${namesLeftBehind[0]}.`,
    );
}
