import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import {
  type ContentsIndex,
  type IndexedKvEntry,
  ignoreDamagedIndex,
  openContentsIndex,
  parseKeyId,
  shortenLongKey,
} from "#core/engine/archive/contents-index/index.ts";
import {
  ArchiveFormatError,
  decodeStateRecord,
  isKvRecord,
  type KvRecord,
  type OtherRecord,
  readStateRanges,
} from "#core/engine/archive/index.ts";
import { runArchiveJobInThread } from "#core/engine/archive/thread/index.ts";
import { AppError } from "#core/kernel/errors.ts";

/** The maximum size of a record to show. No Consul writes larger ones. */
const readBytesMax = 64 * 1024 * 1024;

const indexCreations = new Map<string, Promise<void>>();

/**
 * Opens the index of an archive's contents. Creates it from the archive if it is missing, damaged or belongs to another
 * archive.
 * @param isOutdated create it again in any case
 * @throws AppError `archive_invalid` if the archive no longer verifies, `not_found`, `storage_failed`.
 */
export async function openOrCreateContentsIndex(
  archive: StoredArchive,
  fingerprintKey: string,
  { signal, isOutdated = false }: { signal?: AbortSignal; isOutdated?: boolean } = {},
): Promise<ContentsIndex> {
  const openIfIntact = () => openStoredContentsIndex(archive).catch(ignoreDamagedIndex);
  const storedIndex = isOutdated ? null : await openIfIntact();
  if (storedIndex !== null) return storedIndex;
  // Parallel calls for the same index share its creation. If the first caller was stopped, the next one takes over.
  for (
    let creation = indexCreations.get(archive.id);
    creation !== undefined;
    creation = indexCreations.get(archive.id)
  ) {
    await creation.catch(() => undefined);
    const shared = await openIfIntact();
    if (shared !== null) return shared;
  }
  const work = createIndex(archive, fingerprintKey, signal).finally(() => indexCreations.delete(archive.id));
  indexCreations.set(archive.id, work);
  await work;
  const createdIndex = await openStoredContentsIndex(archive);
  if (createdIndex === null) throw new Error("the index that was just made is not there");
  return createdIndex;
}

/** The directory at the end usually fits into this, so that the file is read once instead of three times. */
const endBytes = 32 * 1024;

/** The stored index, or null if there is none. @throws ContentsIndexError */
export async function openStoredContentsIndex(
  { id, store, stateSha256 }: StoredArchive,
  cacheBytes = 8 * 1024 * 1024,
): Promise<ContentsIndex | null> {
  const facts = await store.stat(id, "contents");
  if (facts === null) return null;
  const readFile = (offset: number, length: number) =>
    store.read(id, { start: offset, end: offset + length - 1 }, "contents");
  const endAt = Math.max(0, facts.bytes - endBytes);
  const end = await readFile(endAt, facts.bytes - endAt);
  const read = async (offset: number, length: number): Promise<Uint8Array> =>
    offset < endAt ? readFile(offset, length) : end.subarray(offset - endAt, offset - endAt + length);
  return await openContentsIndex({ bytes: facts.bytes, read }, { stateSha256, cacheBytes });
}

async function createIndex(
  archive: StoredArchive,
  fingerprintKey: string,
  signal?: AbortSignal,
): Promise<void> {
  const { id, store } = archive;
  const writer = await store.create(id, "contents");
  try {
    const { report, isIndexed, indexFault } = await runArchiveJobInThread(
      { kind: "verify", index: { fingerprintKey } },
      [() => store.open(id)],
      { signal, onOutput: (bytes) => writer.write(bytes) },
    );
    if (!report.ok) throw await recordArchiveDamage(archive, report.findings[0]?.text);
    if (!isIndexed) throw createNotIndexedError(indexFault);
    await writer.commit();
  } catch (error) {
    await writer.abort();
    throw error;
  }
}

type RecordPosition = { readonly offset: number; readonly bytes: number };

/** Reads the value of a key out of the archive. Null for nil. */
export async function readArchivedValue(
  archive: StoredArchive,
  entry: IndexedKvEntry,
): Promise<Uint8Array | null> {
  const [record] = await readArchivedKeys(archive, [entry]);
  return record?.value ?? null;
}

/** Reads keys with their values in one pass through the archive, without redaction. The result has the same order. */
export async function readArchivedKeys(
  archive: StoredArchive,
  keys: readonly (RecordPosition & { readonly keyId: string })[],
): Promise<KvRecord[]> {
  const records = await readRecords(archive, keys);
  const expectedRecords = keys
    .map(({ keyId }, at) => {
      const record = records[at];
      return record && isKvRecord(record) && parseKeyId(keyId).key.equals(shortenLongKey(record.key))
        ? record
        : null;
    })
    .filter((record) => record !== null);
  if (expectedRecords.length === keys.length) return expectedRecords;
  throw await recordArchiveDamage(archive, "another key was expected at this offset");
}

/** Reads any record except keys from the archive, without redaction. */
export async function readArchivedRecord(
  archive: StoredArchive,
  position: RecordPosition,
): Promise<OtherRecord> {
  const [record] = await readRecords(archive, [position]);
  if (record === undefined || isKvRecord(record))
    throw await recordArchiveDamage(archive, "the index names a key at this offset");
  return record;
}

async function readRecords(archive: StoredArchive, positions: readonly RecordPosition[]) {
  if (positions.length === 0) return [];
  if (positions.some(({ bytes }) => bytes > readBytesMax)) {
    throw new AppError("too_large", "This record is too large to display.");
  }
  try {
    const buffers = await readStateRanges(await archive.store.open(archive.id), positions);
    return buffers.map((bytes) => decodeStateRecord(bytes));
  } catch (error) {
    throw error instanceof ArchiveFormatError ? await recordArchiveDamage(archive, error.message) : error;
  }
}

/** Lets the history show the damage that a reader has found. @returns the error for the reader */
export async function recordArchiveDamage(
  { recheck }: Pick<StoredArchive, "recheck">,
  text = "It failed verification.",
): Promise<AppError> {
  await recheck?.();
  return new AppError("archive_invalid", `The stored archive has changed since it was verified: ${text}`);
}

const createNotIndexedError = (fault: string | null): AppError =>
  new AppError(
    "too_large",
    `The contents can't be listed. ${fault} The archive is intact, and can be downloaded and restored.`,
  );
