import type { Driver } from "#core/engine/storage/index.ts";

/**
 * Finds what is left of a deleted object whose version Snapkeep doesn't know: its database was restored, or the bucket
 * got its versions later. Listing versions needs a permission that older keys lack, so a failure means "none".
 */
export async function findHiddenVersion(driver: Driver, name: string): Promise<string | null> {
  try {
    for await (const object of driver.versions?.listHidden(name) ?? [])
      if (object.name === name) return object.version;
  } catch {
    driver.signal.throwIfAborted();
  }
  return null;
}
