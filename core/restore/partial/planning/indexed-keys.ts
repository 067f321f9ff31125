import { createHash } from "node:crypto";
import type { ListedArchive } from "#core/backup/snapshots/index.ts";
import { getIndexFacts } from "#core/engine/archive/changes/index.ts";
import {
  type ContentsIndex,
  createValueFingerprinter,
  getLongKeyStart,
  ignoreDamagedIndex,
  isSameValueFingerprint,
  toKeyName,
  toPrefixRange,
} from "#core/engine/archive/contents-index/index.ts";
import type { Inspection, KvRecord } from "#core/engine/archive/index.ts";
import { openStoredContentsIndex, readArchivedKeys } from "#core/inspect/contents/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { yieldAndFreeChunks } from "#core/kernel/files/free-buffer.ts";
import { latin1ToKey, type PlanChoice } from "../selection/selection.ts";

/** The records stay in memory until all are checked, and each takes five times as long as in a pass over all keys. */
export const indexedKeyLimits = { keys: 5_000, bytes: 8 * 1024 * 1024 };

export type PlanArchive = { archive: ListedArchive; fingerprintKey: string };
/** `records` are in the archive's order. The other fields are about the whole snapshot. */
type IndexedKeys = { records: KvRecord[]; allKeys: number; vaults: string[] };
type KeyPosition = { keyId: string; offset: number; bytes: number; fingerprint: number };

/**
 * Reads the keys that start with a selected name at their offsets in the index, and decodes nothing else. The file's
 * checksum proves that this is the verified archive, and the fingerprints prove that the offsets were right.
 * @returns null if that isn't enough for this plan, or anything doesn't match. The whole archive then decides.
 */
export async function readIndexedKeys(
  source: PlanArchive,
  choice: PlanChoice,
  signal: AbortSignal,
): Promise<IndexedKeys | null> {
  // The keys of a loss are also counted outside of the selection.
  if (choice.hasRecords || choice.keysToFind.length > 0) return null;
  return readAndProveKeys(source, [...choice.prefixes, ...choice.keys], signal)
    .catch(ignoreDamagedIndex)
    .catch(nullIfExpected);
}

async function readAndProveKeys(
  { archive, fingerprintKey }: PlanArchive,
  names: readonly string[],
  signal: AbortSignal,
): Promise<IndexedKeys | null> {
  const index = await openStoredContentsIndex(archive);
  if (index === null) return null;
  const { vaultPaths } = getIndexFacts(index);
  // Enterprise's count of keys includes those of other namespaces.
  const { edition } = index.facts.inspection as unknown as Inspection;
  if (vaultPaths === undefined || edition !== "community") return null;
  const positions = await listKeyPositions(index, names);
  if (positions === null) return null;
  // Without `recheck`: a wrong offset says nothing about the archive.
  const { recheck: _recheck, ...uncheckedArchive } = archive;
  const [records, archiveSha256] = await Promise.all([
    readArchivedKeys(uncheckedArchive, positions),
    hashArchiveFile(archive, signal),
  ]);
  if (archiveSha256 !== archive.archiveSha256) return null;
  const computeFingerprint = createValueFingerprinter(fingerprintKey);
  const hasIndexedValue = (record: KvRecord, at: number): boolean =>
    isSameValueFingerprint(computeFingerprint(record), positions[at]?.fingerprint ?? Number.NaN);
  return records.every(hasIndexedValue)
    ? { records, allKeys: index.count("kv"), vaults: [...vaultPaths] }
    : null;
}

/** A single key also counts as a prefix, because a plan warns of the keys below it. @returns null beyond the limits */
async function listKeyPositions(
  { kv }: ContentsIndex,
  names: readonly string[],
): Promise<KeyPosition[] | null> {
  const positionsByOffset = new Map<number, KeyPosition>();
  let totalBytes = 0;
  for (const name of names.map(latin1ToKey)) {
    for await (const { block, start, end } of kv.slices(toPrefixRange(getLongKeyStart(name) ?? name))) {
      for (let at = start; at < end; at += 1) {
        const { offset, bytes } = block.numbers(at);
        if (positionsByOffset.has(offset)) continue;
        const { keyId } = toKeyName(block.key(at));
        positionsByOffset.set(offset, { keyId, offset, bytes, fingerprint: block.valueFingerprint(at) });
        totalBytes += bytes;
      }
      if (positionsByOffset.size > indexedKeyLimits.keys || totalBytes > indexedKeyLimits.bytes) return null;
    }
  }
  return [...positionsByOffset.values()].sort((position, other) => position.offset - other.offset);
}

async function hashArchiveFile({ id, store }: ListedArchive, signal: AbortSignal): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of yieldAndFreeChunks(await store.open(id))) {
    signal.throwIfAborted();
    hash.update(chunk);
  }
  return hash.digest("hex");
}
