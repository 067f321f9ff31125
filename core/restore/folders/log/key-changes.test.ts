import { expect, it } from "vitest";
import { noValueFingerprint } from "#core/engine/archive/contents-index/index.ts";
import { compareFolderVersions, type KeyVersion } from "./key-changes.ts";

const stored: KeyVersion = { fingerprint: 7, modifyIndex: 10, valueBytes: 4, isLock: false, source: "" };
const old = { fingerprint: noValueFingerprint };

it.each<[string, Partial<KeyVersion>, Partial<KeyVersion>, string | undefined]>([
  ["a write of the same value is no change", {}, { modifyIndex: 11 }, undefined],
  ["another value is one, also with the same index, as after a rebuild", {}, { fingerprint: 8 }, "changed"],
  ["without a fingerprint, a write is only known to be a write", old, { modifyIndex: 11 }, "written"],
  ["without a fingerprint, another size shows a write, too", old, { valueBytes: 5 }, "written"],
  ["without a fingerprint and a write, the key is the same", old, {}, undefined],
  ["a key that has become a lock is still compared", {}, { fingerprint: 8, isLock: true }, "changed"],
  ["a key that was a lock isn't compared", { isLock: true }, { fingerprint: 8 }, undefined],
])("%s", (_, before, after, change) => {
  const toFolder = (fields: Partial<KeyVersion>) => new Map([["a/key", { ...stored, ...fields }]]);
  const { differences } = compareFolderVersions(toFolder(before), toFolder(after));
  expect(differences[0]?.change).toBe(change);
});
