import { createHash } from "node:crypto";
import {
  indexFooterBytes,
  isFooterWithoutValueFingerprints,
} from "#core/engine/archive/contents-index/index.ts";
import type { VerifyReport } from "#core/engine/archive/contract.ts";
import { runArchiveJobInThread } from "#core/engine/archive/thread/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";

/** A stored archive, with the digest that its index must have. */
export type StoredArchive = {
  id: string;
  store: ArchiveStore;
  stateSha256: string;
  /** Verifies it and saves the result. A reader that finds damage calls this. An archive outside of the history has none. */
  recheck?: () => Promise<void>;
};

/** The archive of a snapshot in the history, with the checksum that its whole file had when it was verified. */
export type ListedArchive = StoredArchive & { archiveSha256: string | null };

/** Reads the stored archive once more, from the first byte to the last, and decodes every record. */
export async function verifyStoredArchive(
  archive: StoredArchive,
  signal: AbortSignal,
): Promise<VerifyReport> {
  return (await verifyArchiveAndIndex(archive, { signal })).report;
}

/**
 * Also checks whether the stored index matches the archive: it has to equal a new one in its own format.
 * @returns `isIndexed` null: there is no index, or the check wasn't requested.
 */
export async function verifyArchiveAndIndex(
  archive: StoredArchive,
  options: { signal: AbortSignal; fingerprintKey?: string },
): Promise<{ report: VerifyReport; isIndexed: boolean | null }> {
  const { signal, fingerprintKey } = options;
  const indexHash = createHash("sha256");
  const index =
    fingerprintKey === undefined
      ? {}
      : {
          index: { fingerprintKey, omitsValueFingerprints: await hasIndexWithoutValueFingerprints(archive) },
        };
  const { report } = await runArchiveJobInThread(
    { kind: "verify", ...index },
    [() => archive.store.open(archive.id)],
    {
      signal,
      onOutput: (bytes) => void indexHash.update(bytes),
    },
  );
  const storedDigest = fingerprintKey === undefined ? null : await hashStoredIndex(archive);
  return { report, isIndexed: storedDigest === null ? null : storedDigest === indexHash.digest("hex") };
}

async function hasIndexWithoutValueFingerprints({ id, store }: StoredArchive): Promise<boolean> {
  const bytes = (await store.stat(id, "contents"))?.bytes ?? 0;
  if (bytes < indexFooterBytes) return false;
  const footer = await store.read(id, { start: bytes - indexFooterBytes, end: bytes - 1 }, "contents");
  return isFooterWithoutValueFingerprints(Buffer.from(footer));
}

async function hashStoredIndex({ id, store }: StoredArchive): Promise<string | null> {
  if ((await store.stat(id, "contents")) === null) return null;
  const hash = createHash("sha256");
  for await (const chunk of await store.open(id, undefined, "contents")) hash.update(chunk);
  return hash.digest("hex");
}
