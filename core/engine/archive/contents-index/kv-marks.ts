import type { ByteReader } from "./byte-reader.ts";
import { createDamagedIndexError } from "./errors.ts";
import { entryBit } from "./kv-block-encoder.ts";

/**
 * Columns that show for each key of a block whether it was written again. Columns avoid a million objects for a million
 * keys.
 */
export type KvMarks = {
  readonly createIndexes: Float64Array;
  readonly modifyIndexes: Float64Array;
  /** 1 for a key that holds or held a lock. */
  readonly locks: Uint8Array;
  /**
   * Partition and namespace by position in the block, only for keys that have them. Only Consul Enterprise writes them.
   */
  readonly namespaces: ReadonlyMap<number, string>;
};

/** @throws ContentsIndexError DAMAGED */
export function decodeMarks(from: ByteReader, count: number): KvMarks {
  const createIndexes = new Float64Array(count);
  const modifyIndexes = new Float64Array(count);
  const locks = new Uint8Array(count);
  const namespaces = new Map<number, string>();
  let created = 0;
  for (let i = 0; i < count; i += 1) {
    const mask = from.varint();
    from.varint();
    if (mask & entryBit.apart) from.varint();
    let lockIndex = 0;
    if (mask & entryBit.wide) {
      createIndexes[i] = from.f64();
      modifyIndexes[i] = from.f64();
      lockIndex = from.f64();
    } else {
      created += from.signed();
      createIndexes[i] = created;
      modifyIndexes[i] = created + (mask & entryBit.modified ? from.signed() : 0);
    }
    if (mask & entryBit.lockIndex) lockIndex = from.varint();
    if (mask & entryBit.flags) from.raw(8);
    if (mask & entryBit.session) from.raw(from.varint());
    if (mask & entryBit.scoped) {
      const namespace = from.text(from.left);
      namespaces.set(i, `${from.text(from.left)}/${namespace}`);
    }
    locks[i] = lockIndex > 0 || mask & entryBit.session ? 1 : 0;
  }
  if (from.left !== 0) throw createDamagedIndexError("a block has bytes left over");
  return { createIndexes, modifyIndexes, locks, namespaces };
}
