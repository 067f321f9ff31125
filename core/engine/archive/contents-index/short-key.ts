import { hash } from "node:crypto";
import { shortKeyBytesMax } from "./limits.ts";

/** Leaves room for the note. */
const headBytesMax = shortKeyBytesMax - 96;

export const isLongKey = (bytes: number): boolean => bytes > shortKeyBytesMax;

/**
 * The name under which an index lists a key. Consul accepts names of half a megabyte and more, which no page, URL or
 * summary can carry. Such a name keeps its start, and ends with its length and a checksum, so that it stays unique.
 * `findCredentialRule` knows this ending. Never change it: indexes contain it.
 */
export function shortenLongKey(key: Uint8Array): Uint8Array {
  if (!isLongKey(key.length)) return key;
  const checksum = hash("sha256", key).slice(0, 24);
  return Buffer.concat([cutKeyHead(key), Buffer.from(`…[shortened: ${key.length} bytes, ${checksum}]`)]);
}

/** The start that a long key shares with its shortened name, without half a character. */
function cutKeyHead(key: Uint8Array): Uint8Array {
  let end = headBytesMax;
  while (end > headBytesMax - 3 && ((key[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return key.subarray(0, end);
}

/** The bytes that a key and its shortened name certainly share. null: it is too short to be either. */
export const getLongKeyStart = (key: Uint8Array): Uint8Array | null =>
  key.length > headBytesMax ? key.subarray(0, headBytesMax - 3) : null;
