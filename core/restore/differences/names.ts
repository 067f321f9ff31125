// What the page and the server both have to know about a list of differences, without zod: the browser imports it.

/** The first and the last ID of each run of consecutive items. */
type ItemRanges = readonly (readonly [number, number])[];

export function* listItemIds(ranges: ItemRanges): Generator<number> {
  for (const [first, last] of ranges) for (let id = first; id <= last; id += 1) yield id;
}

/** A set of item IDs. ID n is bit `n % 8` of byte `n / 8`, counted from the lowest bit. */
export type ItemBitmap = Uint8Array;

export const hasItem = (bitmap: ItemBitmap, id: number): boolean =>
  ((bitmap[id >> 3] ?? 0) & (1 << (id & 7))) !== 0;

/** A copy of the set, with these IDs added or removed. */
export function setItems(bitmap: ItemBitmap, ids: readonly number[], isMember: boolean): ItemBitmap {
  const copy = new Uint8Array(ids.reduce((bytes, id) => Math.max(bytes, (id >> 3) + 1), bitmap.length));
  copy.set(bitmap);
  for (const id of ids) {
    const others = (copy[id >> 3] ?? 0) & ~(1 << (id & 7));
    copy[id >> 3] = others | (Number(isMember) << (id & 7));
  }
  return copy;
}

export const createItemBitmap = (ids: readonly number[]): ItemBitmap => setItems(new Uint8Array(), ids, true);

/** In base64url, without padding. */
export const encodeItemBitmap = (bitmap: ItemBitmap): string =>
  btoa(bitmap.reduce((bytes, byte) => bytes + String.fromCharCode(byte), ""))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");

/** @throws DOMException if the text isn't base64 or base64url. */
export const decodeItemBitmap = (text: string): ItemBitmap =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
