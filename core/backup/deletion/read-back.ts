import { createHash } from "node:crypto";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { Driver } from "#core/engine/storage/index.ts";
import { AppError, isAppError, toErrorMessage } from "#core/kernel/errors.ts";
import { createRedactedRemoteError } from "#core/kernel/text/foreign-text.ts";

/**
 * The result of reading a whole copy. `undecryptable`: it is encrypted, and no known key can decrypt it. `hidden`: it is
 * whole, but its name was deleted or overwritten, so the bucket may soon delete it.
 */
export type CopyCondition = "good" | "hidden" | "damaged" | "gone" | "undecryptable";

/** Reads a copy from its first byte to its last and compares its hash with the archive's. */
export async function verifyStoredCopy(
  driver: Driver,
  { objectName, sha256, version }: { objectName: string; sha256: string; version: string | null },
): Promise<CopyCondition> {
  const source = await driver.open(objectName, version);
  if (source === null) return "gone";
  try {
    if ((await hashStream(source, driver.signal)) !== sha256) return "damaged";
  } catch (error) {
    // All other errors concern the destination, not the copy.
    if (isAppError(error, "archive_invalid")) return "damaged";
    if (isAppError(error, "conflict")) return "undecryptable";
    throw error;
  }
  return version !== null && (await driver.versions?.isHidden(objectName, version)) ? "hidden" : "good";
}

/** @throws AppError if the stream ends early. */
export async function hashStream(source: Readable, signal?: AbortSignal): Promise<string> {
  const hash = createHash("sha256");
  await pipeline(source, hash, signal === undefined ? {} : { signal }).catch((cause: unknown) => {
    if (cause instanceof AppError) throw cause;
    const said = toErrorMessage(cause);
    const failure = { code: "storage_failed", userMessage: "Could not read the whole copy." } as const;
    throw createRedactedRemoteError(failure, { said, secrets: [], cause });
  });
  return hash.digest("hex");
}
