import { isBackupFolder } from "#core/backup/destinations/index.ts";
import type { HiddenObject, ListedObject, RemovableDriver } from "#core/engine/storage/index.ts";
import { toAppError } from "#core/kernel/errors.ts";

export type DestinationContents = {
  /** Opens a deleted object by its name, too. */
  opened: RemovableDriver;
  /** Includes the deleted objects. */
  listed: readonly ListedObject[];
  hidden: ReadonlyMap<string, HiddenObject>;
  /** Why the deleted objects are unknown, or null. */
  hiddenFault: string | null;
};

/**
 * Shows a bucket with versions as it was before someone deleted names in it, and changes nothing there. Snapkeep itself
 * deletes versions, so what it has removed doesn't return.
 */
export async function listWithDeletedObjects(driver: RemovableDriver): Promise<DestinationContents> {
  const visible = await Array.fromAsync(driver.list("", (folder) => !isBackupFolder(folder)));
  const hidden = new Map<string, HiddenObject>();
  let hiddenFault: string | null = null;
  try {
    for await (const object of driver.versions?.listHidden("") ?? []) hidden.set(object.name, object);
  } catch (error) {
    hiddenFault = `Snapkeep couldn't look for deleted backups, which needs s3:ListBucketVersions. ${toAppError(error).userMessage}`;
  }
  return {
    opened: { ...driver, open: (name, version) => driver.open(name, version ?? hidden.get(name)?.version) },
    listed: [...visible.filter(({ name }) => !hidden.has(name)), ...hidden.values()],
    hidden,
    hiddenFault,
  };
}
