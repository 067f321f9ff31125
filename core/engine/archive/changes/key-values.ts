import type { ContentsIndex } from "../contents-index/open.ts";
import { noValueFingerprint, valueFingerprintBytes } from "../contents-index/value-fingerprint.ts";
import { addKey, isKeyInNameSet, type ListedKey, listIndexedKeys, rootFolder } from "./listed-keys.ts";
import { createNameSet, type NameSet } from "./name-set.ts";

/**
 * Compares the values and flags of some keys in two snapshots. Neither result has locks, keys that a snapshot lacks, or
 * keys without a fingerprint.
 */
export async function compareKeyValues(
  before: ContentsIndex,
  after: ContentsIndex,
  names: NameSet,
): Promise<{ same: NameSet; different: NameSet }> {
  const bytes = Buffer.alloc(valueFingerprintBytes);
  function toFingerprintBytes({ valueFingerprint }: ListedKey): Buffer {
    bytes.writeUIntBE(valueFingerprint, 0, valueFingerprintBytes);
    return bytes;
  }
  const isComparable = (key: ListedKey, among: NameSet): boolean =>
    !key.isLock && key.valueFingerprint !== noValueFingerprint && isKeyInNameSet(among, key);

  const earlierNames = createNameSet();
  // A fingerprint includes the key's name, so one set serves all keys.
  const earlierValues = createNameSet();
  for await (const keys of listIndexedKeys(before, rootFolder))
    for (const key of keys.filter((candidate) => isComparable(candidate, names))) {
      addKey(earlierNames, key);
      earlierValues.add(toFingerprintBytes(key));
    }
  const same = createNameSet();
  const different = createNameSet();
  for await (const keys of listIndexedKeys(after, rootFolder))
    for (const key of keys.filter((candidate) => isComparable(candidate, earlierNames)))
      addKey(earlierValues.has(toFingerprintBytes(key)) ? same : different, key);
  return { same, different };
}
