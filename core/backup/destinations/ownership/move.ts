import { type Driver, isNoResponse } from "#core/engine/storage/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { parseCopyName } from "../copying/object-name.ts";
import type { Drivers } from "../drivers.ts";
import type { CopyStore, DestinationRecord } from "../store.ts";

/** Short, because the user waits. */
const listMs = 60_000;

export const describeArchivesOnlyThere = (count: number): string =>
  `The ${count === 1 ? "archive of one snapshot is" : `archives of ${count} snapshots are`} stored only at this destination.`;

type MoveDeps = { store: Pick<CopyStore, "listArchivesOnlyThere">; drivers: Pick<Drivers, "open"> };

/** @throws AppError `conflict` if a new address would leave archives behind. */
export async function assertNothingLeftBehind(
  deps: MoveDeps,
  before: DestinationRecord,
  after: DestinationRecord,
): Promise<void> {
  const names = await listArchivesLeftBehind(deps, before, after);
  if (names.length > 0)
    throw createConflictError(
      `${describeArchivesOnlyThere(names.length)} The new location doesn't have them yet, such as ${names[0]}.`,
    );
}

/** The same as snapshot IDs. A location that can't be listed has none of the archives. */
export async function listSnapshotsLeftBehind(
  deps: MoveDeps,
  before: DestinationRecord,
  after: DestinationRecord,
  movedIds: readonly string[],
): Promise<string[]> {
  const names = await listArchivesLeftBehind(deps, before, after, movedIds).catch(() =>
    deps.store.listArchivesOnlyThere(before.id, movedIds),
  );
  return names.map((name) => parseCopyName(name)?.snapshotId ?? name);
}

/** Checks a new address before it is saved. A replica can lack a few archives if the old location has lost them, too. */
async function listArchivesLeftBehind(
  { store, drivers }: MoveDeps,
  before: DestinationRecord,
  after: DestinationRecord,
  movedIds: readonly string[] = [],
): Promise<string[]> {
  const names = await store.listArchivesOnlyThere(before.id, movedIds);
  if (names.length === 0) return [];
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
  if (missingNames.size === 0 || missingNames.size === names.length) return [...missingNames];
  const missingAtOldLocation = await listMissingObjects(before).catch((error: unknown) => {
    if (isNoResponse(error)) throw error;
    return missingNames;
  });
  return [...missingNames].filter((name) => !missingAtOldLocation.has(name));
}
