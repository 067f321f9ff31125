import type { Readable } from "node:stream";
import type { CopyCondition, DeletionService } from "#core/backup/deletion/index.ts";
import type { Driver, PutOptions, StoredObject } from "#core/engine/storage/contract.ts";
import { encryptedSuffix } from "#core/engine/storage/index.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import type { CopyRecord } from "../store.ts";

type CopyToWrite = Pick<CopyRecord, "id" | "snapshotId" | "objectName" | "sha256" | "bytes">;

/** Writes a copy and reads it back. @throws AppError if the data differs. */
export async function writeAndVerifyCopy(
  { verifyAndRememberCopy }: Pick<DeletionService, "verifyAndRememberCopy">,
  driver: Driver,
  copy: CopyToWrite,
  source: Readable,
  options: Omit<PutOptions, "bytes"> = {},
): Promise<StoredObject> {
  const stored = await driver
    .put(copy.objectName, source, { bytes: Number(copy.bytes), ...options })
    .catch(async (error: unknown) => {
      // An earlier attempt wrote it without a result, and objects can't be overwritten there.
      const isLocked = isAppError(error, "conflict");
      if (isLocked && (await verifyAndRememberCopy(driver, { ...copy, version: null })) === "good")
        return { version: null, lockedUntil: null };
      throw error;
    });
  await assertReadsBack({ verifyAndRememberCopy }, driver, copy, stored);
  return stored;
}

/** @throws AppError if the stored object is missing or differs. */
export async function assertReadsBack(
  { verifyAndRememberCopy }: Pick<DeletionService, "verifyAndRememberCopy">,
  driver: Driver,
  copy: CopyToWrite,
  stored: StoredObject,
): Promise<void> {
  const condition: CopyCondition = await verifyAndRememberCopy(driver, { ...copy, version: stored.version });
  if (condition === "good") return;
  if (condition === "gone" || condition === "hidden")
    throw new AppError("storage_failed", "The file was missing right after it was written.");
  throw new AppError("storage_failed", "The copy doesn't match the archive.", { reason: "copy_differs" });
}

/** Removes the objects that a new copy replaces. */
export async function removeReplacedObjects(
  deletion: Pick<DeletionService, "removeReplacedVersion" | "removeUnencryptedObject">,
  driver: Driver,
  { id, objectName, sha256, version }: Pick<CopyRecord, "id" | "objectName" | "sha256" | "version">,
  stored: StoredObject,
): Promise<void> {
  // The unencrypted copy from before encryption was enabled.
  if (objectName.endsWith(encryptedSuffix))
    await deletion.removeUnencryptedObject(driver, id, {
      objectName: objectName.slice(0, -encryptedSuffix.length),
      sha256,
    });
  // A damaged or hidden version, which a bucket with versions keeps. If it is locked, it stays without causing problems.
  if (version !== null && version !== stored.version)
    await deletion.removeReplacedVersion(driver, id, { objectName, version }).catch(() => undefined);
}
