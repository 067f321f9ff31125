export type { IndexSource } from "./blocks.ts";
export * from "./contract.ts";
export { ContentsIndexError, ContentsQueryError, nullIfDamaged } from "./errors.ts";
export { parseGlob } from "./glob.ts";
export { keyBytesOfId, sharedFolder, toKeyName, toShortName } from "./key-bytes.ts";
export { isSameNamespace, keyIdIn, parseKeyId, type WantedKey } from "./key-namespaces.ts";
export { keysBelow } from "./kv-reader.ts";
export { pageKeyBytesFull } from "./limits.ts";
export { type ContentsIndex, openContentsIndex } from "./open.ts";
export { hasCutValue, isCutInIndex, isCutValue } from "./record-json.ts";
export { isLongKey, longKeyStart, shortKey } from "./short-key.ts";
export {
  type ContentsIndexWriter,
  createContentsIndexWriter,
} from "./writer.ts";
