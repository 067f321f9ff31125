import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { type DeletionService, testObjectPrefix } from "#core/backup/deletion/index.ts";
import type { Driver } from "#core/engine/storage/contract.ts";
import { encryptedSuffix } from "#core/engine/storage/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import { assertReadsBack } from "./transfer.ts";

/** Short, because the user waits for the result of a test. */
export const destinationTestMs = 60_000;
const pauseMs = 500;

/**
 * Tests all operations of a copy with a small file, and deletes it, also after a failure.
 * @param listingMs how long a listing can lag. By default, that leaves time to delete the file.
 * @throws AppError with what the destination doesn't allow.
 */
export async function testDriver(
  deletion: Pick<DeletionService, "verifyAndRememberCopy" | "removeTestObject">,
  driver: Driver,
  { isEncrypted, listingMs = destinationTestMs / 2 }: { isEncrypted: boolean; listingMs?: number },
): Promise<void> {
  const content = Buffer.from(`Snapkeep destination test, ${new Date().toISOString()}\n`);
  const objectName = `${testObjectPrefix}${process.pid}-${Date.now()}${isEncrypted ? encryptedSuffix : ""}`;
  const copy = {
    id: objectName,
    snapshotId: "",
    objectName,
    bytes: BigInt(content.length),
    sha256: hash("sha256", content),
  };
  await driver.check?.();
  const stored = await driver.put(objectName, Readable.from([content]), {
    bytes: content.length,
    lock: "day",
  });
  try {
    await assertReadsBack(deletion, driver, copy, stored);
    await assertListed(driver, objectName, listingMs);
  } catch (error) {
    // The first failure explains more.
    await deletion.removeTestObject(driver, objectName, stored).catch(() => undefined);
    throw error;
  }
  await deletion.removeTestObject(driver, objectName, stored);
}

/** A restore finds its files in a listing, which can fail, hang or stay empty where everything else works. */
async function assertListed(driver: Driver, objectName: string, listingMs: number): Promise<void> {
  const ended = new AbortController();
  const { signal } = ended;
  const isListed = await Promise.race([
    waitUntilListed(driver, objectName, signal),
    sleep(listingMs, false, { signal }),
  ]).finally(() => ended.abort());
  if (isListed) return;
  throw new AppError(
    "storage_failed",
    `Snapkeep wrote and read a test file, but no listing showed it within ${listingMs / 1_000} s. Restoring Snapkeep from this destination needs that listing. Check the location, and any gateway or cache in front of it.`,
  );
}

async function waitUntilListed(driver: Driver, objectName: string, signal: AbortSignal): Promise<true> {
  for (;;) {
    for await (const { name } of driver.list(objectName)) if (name === objectName) return true;
    await sleep(pauseMs, undefined, { signal });
  }
}
