import {
  countAbsentKeys,
  createNameSet,
  findAbsentPaths,
  hasKey,
  type KeyNames,
  type KeyPath,
  keyNamesIn,
  type NameSet,
} from "#core/engine/archive/changes/index.ts";
import {
  type ContentsIndex,
  keyBytesOfId,
  sharedFolder,
  toKeyName,
} from "#core/engine/archive/contents-index/index.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import type { MissingPart } from "../contract.ts";
import { type LossKind, lossKinds } from "../names.ts";
import { folderOf } from "../routine.ts";
import { namedRecords, type RecordKind, recordNamesIn } from "./record-names.ts";

/** The names that Consul listed, by record type. */
export type LiveNames = ReadonlyMap<LossKind, NameSet>;

/** A plan takes 200 selections, and prefixes of 2,000 characters. */
const identitiesMax = 20;
const prefixCharsMax = 2_000;
export const namesShown = 20;
const onlyMissing = true as const;

/**
 * Finds what snapshots have and the datacenter lacks. Each record counts once, in the first part that has it.
 * @param latest stands in for the datacenter where there are no live names
 */
export function createPartFinder(live: LiveNames, latest: ContentsIndex) {
  const counted = createNameSet();
  const countedRecords = new Set<string>();
  const records = new Map<LossKind, NameSet>(live);
  async function keysAt(keyPath: KeyPath): Promise<KeyNames> {
    const present = live.get("kv") ?? (await keyNamesIn(latest, keyPath));
    return { isAbsent: (keys, start, end) => !hasKey(present, keys, start, end), counted };
  }

  return {
    /** The folders or keys below a folder that lack something. */
    keyPaths: async (index: ContentsIndex, folder: KeyPath) =>
      findAbsentPaths(index, folder, await keysAt(folder)),

    async keys(index: ContentsIndex, keyPaths: readonly KeyPath[]): Promise<MissingPart[]> {
      const parts: MissingPart[] = [];
      for (const keyPath of keyPaths) parts.push(...(await keyPart(index, keyPath, await keysAt(keyPath))));
      return parts;
    },

    async records(index: ContentsIndex, kind: RecordKind): Promise<MissingPart[]> {
      const identities: string[] = [];
      const shown = new Set<string>();
      let of = 0;
      for await (const { identity, names } of namedRecords(index, kind)) {
        const present = records.get(kind) ?? (await recordNamesIn(latest, kind));
        records.set(kind, present);
        of += 1;
        const key = `${kind}:${kind === "service" ? identity : names.at(-1)}`;
        if (names.some((name) => present.has(Buffer.from(name))) || countedRecords.has(key)) continue;
        countedRecords.add(key);
        identities.push(identity);
        if (shown.size < namesShown) shown.add(names.at(-1) ?? identity);
      }
      if (identities.length === 0) return [];
      const selections = selectionsOf(kind, identities);
      return [{ kind, place: null, count: identities.length, of, names: [...shown], selections }];
    },
  };
}

/** The absent keys of a folder or one key, or nothing. */
export async function keyPart(
  index: ContentsIndex,
  keyPath: KeyPath,
  names: KeyNames,
): Promise<MissingPart[]> {
  const found = await countAbsentKeys(index, keyPath, names);
  if (found.count === 0) return [];
  const selection = keyPath.isFolder ? { prefix: keyPath.text } : { keyId: keyPath.keyId };
  return [{ kind: "kv", place: keyPath, ...found, selections: [{ ...selection, onlyMissing }] }];
}

export const byKindAndSize = (a: MissingPart, b: MissingPart): number =>
  lossKinds.indexOf(a.kind) - lossKinds.indexOf(b.kind) || b.count - a.count;

export function selectionsOf(kind: RecordKind, identities: readonly string[]): MissingPart["selections"] {
  if (kind === "node" || kind === "service") return [];
  if (identities.length > identitiesMax) return [{ kind, onlyMissing }];
  return identities.map((identity) => ({ kind, identity, onlyMissing }));
}

/** Whether a folder or key includes another one. Parts without keys include each other. */
function includes(outer: KeyPath | null, inner: KeyPath | null): boolean {
  if (outer === null || inner === null) return outer === inner;
  return outer.isFolder ? inner.text.startsWith(outer.text) : outer.keyId === inner.keyId;
}

export const overlap = (a: KeyPath | null, b: KeyPath | null): boolean => includes(a, b) || includes(b, a);

export const toFolder = (text: string): KeyPath => ({ ...toKeyName(Buffer.from(text)), isFolder: true });

/** The innermost folder that contains all of them and that a plan takes as a prefix. */
export function commonFolder(keyPaths: readonly KeyPath[]): KeyPath {
  const [first = Buffer.alloc(0), ...others] = keyPaths.map(({ keyId }) => keyBytesOfId(keyId));
  const shared = others.reduce(sharedFolder, first);
  // A plan can't name a folder behind a byte that isn't UTF-8.
  const text = shared.toString("utf8").slice(0, prefixCharsMax);
  return toFolder(sharedFolder(shared, Buffer.from(text)).toString("utf8"));
}

/** One path for each folder of two levels, so that `a/b/` isn't listed as its twenty subfolders. */
export function joinPaths(keyPaths: readonly KeyPath[]): KeyPath[] {
  const groups = groupBy(keyPaths, ({ text, keyId }) =>
    /\/.*\//s.test(text) ? folderOf(text) : `${keyId}.`,
  );
  const joined = [...groups.values()].flatMap(([first, ...others]): KeyPath[] => {
    if (first === undefined) return [];
    if (first.isFolder || others.length > 0) return [commonFolder([first, ...others])];
    return [{ keyId: first.keyId, text: first.text, isUtf8: first.isUtf8, isFolder: false }];
  });
  return joined.filter(
    (keyPath) => !joined.some((other) => other.keyId !== keyPath.keyId && includes(other, keyPath)),
  );
}
