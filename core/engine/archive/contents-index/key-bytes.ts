import { isUtf8 } from "node:buffer";
import type { IndexedKeyName } from "./contract.ts";
import { ContentsQueryError } from "./errors.ts";
import { keyBytesMax } from "./limits.ts";
import { shortenLongKey } from "./short-key.ts";

/** A key in a query. A string means its UTF-8. */
export type KeyInput = string | Uint8Array;

export function toKeyBytes(key: KeyInput): Buffer {
  const bytes = typeof key === "string" ? Buffer.from(key, "utf8") : Buffer.from(key);
  if (bytes.length <= keyBytesMax) return bytes;
  throw new ContentsQueryError("key", `A key has at most ${keyBytesMax} bytes.`);
}

/** The bytes of a `keyId`. @throws ContentsQueryError if it is invalid */
export function decodeKvKeyId(keyId: string): Buffer {
  const bytes = Buffer.from(keyId, "base64url");
  if (bytes.length <= keyBytesMax && bytes.toString("base64url") === keyId) return bytes;
  throw new ContentsQueryError("key", "Invalid key ID.");
}

export function toKeyName(key: Uint8Array): IndexedKeyName {
  const bytes = Buffer.from(key.buffer, key.byteOffset, key.byteLength);
  return { keyId: bytes.toString("base64url"), text: bytes.toString("utf8"), isUtf8: isUtf8(bytes) };
}

/** The smallest key after `key`: no other key fits between them. */
export function toKeySuccessor(key: Uint8Array): Buffer {
  return Buffer.concat([key, Buffer.alloc(1)]);
}

/** The smallest key after all keys with `prefix`, or null if there is none. */
export function toPrefixEnd(prefix: Uint8Array): Buffer | null {
  let last = prefix.length - 1;
  while (last >= 0 && prefix[last] === 0xff) last -= 1;
  if (last < 0) return null;
  const after = Buffer.from(prefix.subarray(0, last + 1));
  after[last] = (prefix[last] ?? 0) + 1;
  return after;
}

export function hasKeyPrefix(key: Uint8Array, prefix: Uint8Array): boolean {
  if (key.length < prefix.length) return false;
  // Compares from the end, because keys below one prefix mostly differ there.
  for (let i = prefix.length - 1; i >= 0; i -= 1) if (key[i] !== prefix[i]) return false;
  return true;
}

/** The innermost folder that contains both names, with its "/". Empty for the root. */
export function findSharedFolder(a: Buffer, b: Buffer): Buffer {
  let shared = 0;
  while (shared < a.length && a[shared] === b[shared]) shared += 1;
  return a.subarray(0, a.subarray(0, shared).lastIndexOf("/") + 1);
}

/** The name of a key from an archive as pages show it, and as its index lists it. */
export const toShortName = (keyId: string): IndexedKeyName =>
  toKeyName(shortenLongKey(Buffer.from(keyId, "base64url")));
