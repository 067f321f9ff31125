import type { RemovableDriver } from "#core/engine/storage/index.ts";
import { verifyStoredCopy } from "./read-back.ts";

/**
 * Deletes an object, and the versions of it that then reappear. If the response to an upload is lost, the upload is
 * repeated, and a bucket with versions keeps both. A version only counts as a duplicate if it has the archive's checksum.
 * @param noteDuplicate is called before a duplicate is deleted, which its own lock may prevent.
 */
export async function removeWithDuplicates(
  driver: RemovableDriver,
  { objectName, sha256, version }: { objectName: string; sha256: string; version: string | null },
  noteDuplicate?: (version: string) => Promise<void>,
): Promise<void> {
  await driver.remove(objectName, version);
  const currentVersion = (await driver.versions?.findCurrent(objectName)) ?? null;
  if (currentVersion === null || currentVersion === version) return;
  const candidate = { objectName, sha256, version: currentVersion };
  if ((await verifyStoredCopy(driver, candidate)) !== "good") return;
  await noteDuplicate?.(currentVersion);
  await removeWithDuplicates(driver, candidate, noteDuplicate);
}
