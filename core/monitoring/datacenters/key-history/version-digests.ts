import { createHash } from "node:crypto";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { type ContentsService, readArchivedValue } from "#core/inspect/contents/index.ts";
import { setRecentlyUsed } from "#core/kernel/collections/recently-used.ts";

export type VersionDigestDeps = {
  contents: Pick<ContentsService, "openForSinglePass">;
  snapshots: Pick<SnapshotService, "findStoredArchiveUnchecked">;
};

const digestsMax = 1_000;

export const hashKeyVersion = (value: Uint8Array, flags: string | bigint): string =>
  createHash("sha256").update(`${flags} `).update(value).digest("base64");

/**
 * Reads the checksum of a key's value and flags in a snapshot. An open page asks again and again, and each value means
 * unpacking its archive, so the checksums stay in memory. An archive is never downloaded for this.
 */
export function createVersionDigestReader({ contents, snapshots }: VersionDigestDeps) {
  const digests = new Map<string, Promise<string | null>>();

  async function hashArchivedKeyVersion(snapshotId: string, name: string): Promise<string | null> {
    const entry = await (await contents.openForSinglePass(snapshotId, null))?.kv.find(name);
    if (!entry) return null;
    const value = await readArchivedValue(await snapshots.findStoredArchiveUnchecked(snapshotId), entry);
    return hashKeyVersion(value ?? new Uint8Array(), entry.flags);
  }

  /** @returns null if the archive isn't on the archive disk, or can't be read. */
  return async function readDigest(snapshotId: string, name: string): Promise<string | null> {
    const cacheKey = `${snapshotId} ${name}`;
    const reading = digests.get(cacheKey) ?? hashArchivedKeyVersion(snapshotId, name).catch(() => null);
    setRecentlyUsed(digests, cacheKey, reading, digestsMax);
    const digest = await reading;
    if (digest === null) digests.delete(cacheKey);
    return digest;
  };
}
