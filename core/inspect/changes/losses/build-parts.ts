import {
  createMissingKeyFinder,
  createNameSet,
  hashBytes,
  isKeyInNameSet,
  type KeyPath,
  type MissingKeyFinder,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import type { MissingPart } from "../contract.ts";
import { type ExistingKeyState, existingKeyStates } from "../names.ts";
import { sumPartCounts } from "./lost-counts.ts";
import {
  countMissingItems,
  groupKeysByState,
  type MissingRecord,
  type MissingRecordSet,
  mergeMissing,
  type Shortfall,
  selectShownRecords,
  toNameSet,
} from "./missing.ts";
import {
  buildMissingKeyParts,
  compareMissingParts,
  findCommonPrefixPath,
  mergeKeyPaths,
  missingNamesShownMax,
  splitSurvivingFolder,
  toRecordSelections,
} from "./missing-parts.ts";
import type { NonKeyLossKind } from "./record-names.ts";
import { addTokenDescriptions } from "./token-descriptions.ts";

/** A plan takes 200 selections, and the other types need some of them. */
const entriesMax = 20;
/** Nobody selects from more, and a mark takes 200 paths. */
const subfoldersMax = 100;

/**
 * Describes missing records by folder and type.
 * @param index of the snapshot that has them. If it can't be read, the parts from before say where the keys were.
 */
export async function buildMissingParts(
  missing: MissingRecordSet,
  index: ContentsIndex | null,
  before: readonly MissingPart[] = [],
): Promise<MissingPart[]> {
  const keyPartsBefore = before.filter(({ kind }) => kind === "kv");
  const keys = groupKeysByState(missing);
  const parts = await buildKeyParts(keys.absent, undefined, index, keyPartsBefore);
  for (const state of existingKeyStates)
    parts.push(...(await buildKeyParts(keys[state], state, index, keyPartsBefore)));
  const records = Map.groupBy(selectShownRecords(missing.records), ({ kind }) => kind);
  for (const kind of new Set([...records.keys(), ...missing.shortfalls.map(({ kind }) => kind)])) {
    const part = buildRecordPart(
      kind,
      records.get(kind) ?? [],
      missing.shortfalls.filter((shortfall) => shortfall.kind === kind),
    );
    const of = index === null ? (before.find((part) => part.kind === kind)?.of ?? 0) : index.count(kind);
    parts.push(await addTokenDescriptions({ ...part, of: Math.max(of, part.count) }, index, before));
  }
  return parts.sort(compareMissingParts);
}

/** The records of a loss with their parts, and with the parts from before some came back. */
export async function describeLossParts(missing: MissingRecordSet, index: ContentsIndex) {
  const hasShrunk = countMissingItems(mergeMissing(missing.back)) > 0;
  const originalParts = hasShrunk
    ? await buildMissingParts(mergeMissing(missing, missing.back), index)
    : null;
  return { missing, parts: await buildMissingParts(missing, index), originalParts };
}

async function buildKeyParts(
  hashes: Buffer,
  existsAgain: ExistingKeyState | undefined,
  index: ContentsIndex | null,
  before: readonly MissingPart[],
): Promise<MissingPart[]> {
  const count = hashes.length / hashBytes;
  if (count === 0) return [];
  const state = existsAgain && { existsAgain };
  if (index === null) {
    const alike = before.filter((part) => part.existsAgain === existsAgain);
    if (count === sumPartCounts(alike)) return alike;
    const folder = findCommonPrefixPath(
      before.map((part) => part.place).filter((keyPath) => keyPath !== null),
    );
    const of = sumField(before, "of");
    return [
      {
        kind: "kv",
        place: folder,
        count,
        of,
        names: [],
        selections: before.flatMap((part) => part.selections),
        ...state,
      },
    ];
  }
  const missing = toNameSet(hashes);
  const keys = createMissingKeyFinder(index, (key) => isKeyInNameSet(missing, key));
  const finestPaths = await keys.readMissingPaths();
  const keyPaths: KeyPath[] = [];
  for (const keyPath of mergeKeyPaths(finestPaths))
    keyPaths.push(...(await splitSurvivingFolder(keyPath, finestPaths, keys)));
  const parts = await buildMissingKeyParts(keys, keyPaths, createNameSet());
  for (const part of parts)
    if (part.place?.isFolder) part.subfolders = await countBySubfolder(keys, part.place, part.count);
  return parts.map((part) => ({ ...part, ...state }));
}

/** Subfolders can belong to different teams, so a user can mark each of them. */
async function countBySubfolder(keys: MissingKeyFinder, folder: KeyPath, count: number) {
  const counts = new Map<string, number>();
  for await (const batch of keys.list([folder]))
    for (const { bytes, start, end } of batch) {
      const name = bytes.toString("utf8", start, end);
      const path = name.slice(0, name.indexOf("/", folder.text.length) + 1);
      if (path !== "") counts.set(path, (counts.get(path) ?? 0) + 1);
      if (counts.size > subfoldersMax || path.includes("\ufffd")) return [{ path: folder.text, count }];
    }
  return [...counts].map(([path, count]) => ({ path, count }));
}

function buildRecordPart(
  kind: NonKeyLossKind,
  records: readonly MissingRecord[],
  shortfalls: readonly Shortfall[],
): Omit<MissingPart, "of"> {
  const wholeRecordIds = records.filter(({ isItem }) => !isItem).map(({ identity }) => identity);
  const entryIds = [...new Set(records.filter(({ isItem }) => isItem).map(({ identity }) => identity))];
  const names = [
    ...records.flatMap((record) => record.names.slice(-1)),
    ...shortfalls.flatMap((shortfall) => shortfall.names),
  ];
  const selections: MissingPart["selections"] =
    kind === "acl-token" && shortfalls.length > 0
      ? [{ kind, onlyMissing: true }]
      : toRecordSelections(kind, wholeRecordIds);
  const items = { kind: "config-entry", onlyMissing: false } as const;
  selections.push(
    ...(entryIds.length > entriesMax ? [items] : entryIds.map((identity) => ({ ...items, identity }))),
  );
  return {
    kind,
    place: null,
    count:
      (kind === "config-entry" ? wholeRecordIds.length + entryIds.length : records.length) +
      sumPartCounts(shortfalls),
    names: names.slice(0, missingNamesShownMax),
    ...(shortfalls.some(({ isOfAgents }) => isOfAgents) && { isOfAgents: true }),
    selections,
  };
}
