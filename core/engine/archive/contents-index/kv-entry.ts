import type { IndexedKvEntry, KvNumbers } from "./contract.ts";
import { createDamagedIndexError } from "./errors.ts";
import { toKeyName } from "./key-bytes.ts";
import { keepLastPerNamespace } from "./key-namespaces.ts";
import type { KvCursor, KvSequence } from "./kv-sequence.ts";
import { pageItemsMax } from "./limits.ts";

/** Copies each field, because two spreads take ten times as long, which matters for a million keys. */
export function toKvEntry(key: Uint8Array, numbers: KvNumbers): IndexedKvEntry {
  const { keyId, text, isUtf8 } = toKeyName(key);
  return {
    keyId,
    text,
    isUtf8,
    valueBytes: numbers.valueBytes,
    valueIsNil: numbers.valueIsNil,
    flags: numbers.flags,
    lockIndex: numbers.lockIndex,
    session: numbers.session,
    namespace: numbers.namespace,
    partition: numbers.partition,
    createIndex: numbers.createIndex,
    modifyIndex: numbers.modifyIndex,
    offset: numbers.offset,
    bytes: numbers.bytes,
  };
}

/** The last of several records with the same key, which is what a restore leaves. */
export async function readLastKvEntry(
  keys: KvSequence,
  from: KvCursor,
  to: KvCursor,
): Promise<IndexedKvEntry> {
  let remainingKeys = to.keysBefore - from.keysBefore;
  for await (const { block, start, end } of keys.slices(from)) {
    const count = end - start;
    if (count >= remainingKeys) {
      const index = start + remainingKeys - 1;
      return toKvEntry(block.key(index), block.numbers(index));
    }
    remainingKeys -= count;
  }
  throw createDamagedIndexError("it ends before its last key");
}

/** A key, once for each partition and namespace that has it. */
export async function readEntryPerNamespace(
  keys: KvSequence,
  from: KvCursor,
  to: KvCursor,
): Promise<IndexedKvEntry[]> {
  const entries = keepLastPerNamespace(await readEntriesBetween(keys, from, to));
  return entries.length > 1 ? entries : [await readLastKvEntry(keys, from, to)];
}

/** The records between two positions, at most 1,000. */
async function readEntriesBetween(keys: KvSequence, from: KvCursor, to: KvCursor): Promise<IndexedKvEntry[]> {
  const entries: IndexedKvEntry[] = [];
  const count = Math.min(to.keysBefore - from.keysBefore, pageItemsMax);
  for await (const { block, start, end } of keys.slices(from)) {
    for (let i = start; i < end && entries.length < count; i += 1) {
      entries.push(toKvEntry(block.key(i), block.numbers(i)));
    }
    if (entries.length >= count) break;
  }
  return entries;
}
