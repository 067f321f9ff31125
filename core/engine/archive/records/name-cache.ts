/** Longer names don't use the one-byte encoding. */
const nameBytesMax = 31;
const slots = 2048;

type Slot = { readonly bytes: Uint8Array; readonly text: string };

const cache: (Slot | undefined)[] = new Array(slots);

/**
 * Returns a field name in ASCII as a string, or null if it isn't one. The same few hundred names repeat: finding the
 * existing string is several times faster than creating one. Each slot keeps its last name, so the cache stays small.
 */
export function internFieldName(bytes: Buffer, from: number, length: number): string | null {
  if (length === 0 || length > nameBytesMax) {
    return null;
  }
  const middle = bytes[from + (length >> 1)] ?? 0;
  const last = bytes[from + length - 1] ?? 0;
  const slot = (length * 31 + (bytes[from] ?? 0) * 7 + middle * 113 + last * 577) & (slots - 1);
  const cachedEntry = cache[slot];
  if (cachedEntry !== undefined && isSame(bytes, from, length, cachedEntry.bytes)) {
    return cachedEntry.text;
  }
  for (let at = from; at < from + length; at++) {
    if ((bytes[at] ?? 0) >= 0x80) {
      return null;
    }
  }
  const text = bytes.toString("latin1", from, from + length);
  cache[slot] = { bytes: Uint8Array.from(bytes.subarray(from, from + length)), text };
  return text;
}

function isSame(bytes: Buffer, from: number, length: number, cachedBytes: Uint8Array): boolean {
  if (cachedBytes.length !== length) {
    return false;
  }
  for (let at = 0; at < length; at++) {
    if (bytes[from + at] !== cachedBytes[at]) {
      return false;
    }
  }
  return true;
}
