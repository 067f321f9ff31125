import { isLongKey, shortenLongKey } from "../contents-index/short-key.ts";

export type NameSet = ReturnType<typeof createNameSet>;

export const hashBytes = 8;

/** The hash of the name that was read last. Two numbers in variables cost less than a pair for each name. */
let high = 0;
let low = 0;

function hashKeyIntoHighAndLow(bytes: Uint8Array, start: number, end: number): void {
  // Consul lists a long key in full, and an index under its shortened name.
  if (isLongKey(end - start)) {
    const short = shortenLongKey(bytes.subarray(start, end));
    hashKeyIntoHighAndLow(short, 0, short.length);
    return;
  }
  let a = 0x811c9dc5 | 0;
  let b = end - start;
  for (let at = start; at < end; at += 1) {
    const byte = bytes[at] ?? 0;
    a = Math.imul(a ^ byte, 0x9e3779b1);
    a ^= a >>> 15;
    b = Math.imul(b + byte, 0x85ebca6b);
    b ^= b >>> 13;
  }
  high = a;
  // Zero marks an empty slot.
  low = b | 1;
}

/**
 * A set of names in any order, as hashes of 63 bits: 16 MB for a million names, however long they are. If two names had
 * the same hash, a missing one would count as present, never the reverse. Losses store these hashes, so `hash` must
 * never change.
 */
export function createNameSet() {
  let slots = new Int32Array(2 * 16);
  let size = 0;
  let sum = 0;

  /** The slot that has this hash, or the empty one where it belongs. */
  function findSlot(a: number, b: number): number {
    const mask = slots.length - 2;
    let at = (a << 1) & mask;
    while (slots[at + 1] !== 0 && (slots[at] !== a || slots[at + 1] !== b)) at = (at + 2) & mask;
    return at;
  }

  function putHashIfAbsent(a: number, b: number): boolean {
    const at = findSlot(a, b);
    if (slots[at + 1] !== 0) return false;
    slots[at] = a;
    slots[at + 1] = b;
    return true;
  }

  function grow(): void {
    const oldSlots = slots;
    slots = new Int32Array(oldSlots.length * 2);
    for (let at = 0; at < oldSlots.length; at += 2)
      if (oldSlots[at + 1] !== 0) putHashIfAbsent(oldSlots[at] ?? 0, oldSlots[at + 1] ?? 0);
  }

  function addHash(a: number, b: number): boolean {
    if (!putHashIfAbsent(a, b)) return false;
    size += 1;
    sum = (sum + (a >>> 0) * 2 ** 16 + (b >>> 16)) % 2 ** 48;
    if (size * 8 > slots.length * 3) grow();
    return true;
  }

  return {
    /** @returns false if the set had it already */
    add(bytes: Uint8Array, start = 0, end = bytes.length): boolean {
      hashKeyIntoHighAndLow(bytes, start, end);
      return addHash(high, low);
    },
    addHashes(hashes: Buffer): void {
      // They come in the order of another set's slots, and would pile up in a smaller table.
      while (size * 8 + hashes.length > slots.length * 3) grow();
      for (let at = 0; at < hashes.length; at += hashBytes)
        addHash(hashes.readInt32LE(at), hashes.readInt32LE(at + 4));
    },
    /** The names in a form that can be stored. */
    hashes(): Buffer {
      const hashes = Buffer.alloc(size * hashBytes);
      for (let at = 0, to = 0; at < slots.length; at += 2) {
        if (slots[at + 1] === 0) continue;
        to = hashes.writeInt32LE(slots[at] ?? 0, to);
        to = hashes.writeInt32LE(slots[at + 1] ?? 0, to);
      }
      return hashes;
    },
    /** Those of the hashes that the set doesn't have. */
    findMissingHashes(hashes: Buffer): Buffer {
      const missingHashes = Buffer.alloc(hashes.length);
      let to = 0;
      for (let at = 0; at < hashes.length; at += hashBytes) {
        const a = hashes.readInt32LE(at);
        const b = hashes.readInt32LE(at + 4);
        if (slots[findSlot(a, b) + 1] === 0)
          to = missingHashes.writeInt32LE(b, missingHashes.writeInt32LE(a, to));
      }
      return missingHashes.subarray(0, to);
    },
    has(bytes: Uint8Array, start = 0, end = bytes.length): boolean {
      hashKeyIntoHighAndLow(bytes, start, end);
      return slots[findSlot(high, low) + 1] !== 0;
    },
    size: () => size,
    bytes: () => slots.byteLength,
    /** The same for sets with the same names. */
    digest: () => `${size}:${sum}`,
  };
}
