import type { KeyPath, MissingKeyFinder, NameSet } from "#core/engine/archive/changes/index.ts";
import { decodeKvKeyId, findSharedFolder, toKeyName } from "#core/engine/archive/contents-index/index.ts";
import type { MissingPart } from "../contract.ts";
import { type LossKind, lossKinds } from "../names.ts";
import { toTwoLevelFolder } from "../rule/amounts.ts";
import type { NonKeyLossKind } from "./record-names.ts";

/** The names that Consul listed, by record type. */
export type LiveNames = ReadonlyMap<LossKind, NameSet>;

/** A plan takes 200 selections, and prefixes of 2,000 characters. */
const identitiesMax = 20;
const prefixCharsMax = 2_000;
export const missingNamesShownMax = 20;
const onlyMissing = true as const;

/** One part for each folder or key that lacks something. @param counted the keys that other parts have */
export async function buildMissingKeyParts(
  keys: MissingKeyFinder,
  keyPaths: readonly KeyPath[],
  counted: NameSet,
): Promise<MissingPart[]> {
  const parts: MissingPart[] = [];
  for (const keyPath of keyPaths) {
    const { count, of, names } = await keys.count(keyPath, counted);
    const selection = keyPath.isFolder ? { prefix: keyPath.text } : { keyId: keyPath.keyId };
    if (count > 0)
      parts.push({
        kind: "kv",
        place: keyPath,
        count,
        of,
        names,
        selections: [{ ...selection, onlyMissing }],
      });
  }
  return parts;
}

export const compareMissingParts = (a: MissingPart, b: MissingPart): number =>
  lossKinds.indexOf(a.kind) - lossKinds.indexOf(b.kind) || b.count - a.count;

export function toRecordSelections(
  kind: NonKeyLossKind,
  identities: readonly string[],
): MissingPart["selections"] {
  if (kind === "node" || kind === "service") return [];
  if (identities.length > identitiesMax) return [{ kind, onlyMissing }];
  return identities.map((identity) => ({ kind, identity, onlyMissing }));
}

/** Whether a folder or key includes another one. Parts without keys include each other. */
function includesKeyPath(outer: KeyPath | null, inner: KeyPath | null): boolean {
  if (outer === null || inner === null) return outer === inner;
  return outer.isFolder ? inner.text.startsWith(outer.text) : outer.keyId === inner.keyId;
}

export const isPathOverlap = (a: KeyPath | null, b: KeyPath | null): boolean =>
  includesKeyPath(a, b) || includesKeyPath(b, a);

export const toFolderKeyPath = (text: string): KeyPath => ({
  ...toKeyName(Buffer.from(text)),
  isFolder: true,
});

/** The innermost folder that contains all of them and that a plan takes as a prefix. */
export function findCommonPrefixPath(keyPaths: readonly KeyPath[]): KeyPath {
  const [first = Buffer.alloc(0), ...others] = keyPaths.map(({ keyId }) => decodeKvKeyId(keyId));
  const shared = others.reduce(findSharedFolder, first);
  // A plan can't name a folder behind a byte that isn't UTF-8.
  const text = shared.toString("utf8").slice(0, prefixCharsMax);
  return toFolderKeyPath(findSharedFolder(shared, Buffer.from(text)).toString("utf8"));
}

/** One path for each folder of two levels, so that `a/b/` isn't listed as its twenty subfolders. */
export function mergeKeyPaths(keyPaths: readonly KeyPath[]): KeyPath[] {
  const groups = Map.groupBy(keyPaths, ({ text, keyId }) =>
    /\/.*\//s.test(text) ? toTwoLevelFolder(text) : `${keyId}.`,
  );
  const joined = [...groups.values()]
    .map(([first, ...others]): KeyPath | null => {
      if (first === undefined) return null;
      if (first.isFolder || others.length > 0) return findCommonPrefixPath([first, ...others]);
      return { keyId: first.keyId, text: first.text, isUtf8: first.isUtf8, isFolder: false };
    })
    .filter((path) => path !== null);
  return joined.filter(
    (keyPath) => !joined.some((other) => other.keyId !== keyPath.keyId && includesKeyPath(other, keyPath)),
  );
}

/**
 * Names the subfolders instead of a folder that still has other keys, because `config/prod/billing/` and
 * `config/prod/orders/` can belong to different teams.
 * @param finestPaths the folders and keys that lack something
 */
export async function splitSurvivingFolder(
  folder: KeyPath,
  finestPaths: readonly KeyPath[],
  keys: MissingKeyFinder,
): Promise<KeyPath[]> {
  const subfolders = Map.groupBy(
    finestPaths.filter((keyPath) => includesKeyPath(folder, keyPath)),
    ({ text, isUtf8 }) => (isUtf8 ? /^[^/]*\//.exec(text.slice(folder.text.length))?.[0] : undefined),
  );
  if (subfolders.size < 2 || subfolders.has(undefined)) return [folder];
  const { count, of } = await keys.count(folder);
  if (count === of) return [folder];
  const keyPaths: KeyPath[] = [];
  for (const inside of subfolders.values())
    keyPaths.push(...(await splitSurvivingFolder(findCommonPrefixPath(inside), inside, keys)));
  return keyPaths;
}
