// A loss knows exactly which records it lacks. So later removals can't join it, and only its own records can end it.

import { z } from "zod";
import {
  createNameSet,
  findAbsentPaths,
  hashBytes,
  hasKey,
  type KeyNames,
  type NameSet,
  rootFolder,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import { storedJson } from "#core/kernel/stored-json.ts";
import type { MissingPart } from "../contract.ts";
import { lossKinds } from "../names.ts";
import { isFull } from "../rule.ts";
import { countOfParts } from "./loss.ts";
import {
  byKindAndSize,
  commonFolder,
  joinPaths,
  keyPart,
  namesShown,
  selectionsOf,
} from "./missing-parts.ts";
import type { RecordKind } from "./record-names.ts";
import { countIn, type Sight, turnoverKinds } from "./sight.ts";

const missingRecord = z.object({
  kind: z.enum(lossKinds).exclude(["kv"]),
  identity: z.string(),
  /** It is back if any of them exists. The last one is for users. */
  names: z.array(z.string()),
  /** Whether applications depend on it. */
  isNeeded: z.boolean(),
  /** It is an item of the config entry with this identity. */
  isItem: z.literal(true).exactOptional(),
});
export type MissingRecord = z.infer<typeof missingRecord>;
/** The net fall of a type with turnover. */
const shortfall = z.object({
  kind: z.enum(turnoverKinds),
  count: z.number(),
  of: z.number(),
  names: z.array(z.string()),
});
export type Shortfall = z.infer<typeof shortfall>;
const nameHashes = z
  .string()
  .transform((text): Buffer => Buffer.from(text, "base64"))
  .refine(({ length }) => length % hashBytes === 0);
const recordSet = z.object({
  /** The hashes of the keys' names. Those in watched folders are in both lists. */
  keys: nameHashes,
  watchedKeys: nameHashes,
  records: z.array(missingRecord),
  shortfalls: z.array(shortfall),
});
const missingSet = recordSet.extend({
  /** What has come back since the latest snapshot. No comparison with that snapshot would miss it if it went again. */
  back: recordSet.exactOptional(),
});
export type Missing = z.infer<typeof missingSet>;

/** A plan takes 200 selections, and the other types need some of them. */
const entriesMax = 20;

const toStored = ({ keys, watchedKeys, back, ...rest }: Missing): object => ({
  keys: keys.toString("base64"),
  watchedKeys: watchedKeys.toString("base64"),
  back: back && toStored(back),
  ...rest,
});

export const toMissingJson = (missing: Missing): string => JSON.stringify(toStored(missing));

export const storedMissing = storedJson("the records of a loss", missingSet);

export const sizeOf = ({ keys, records, shortfalls }: Missing): number =>
  keys.length / hashBytes + records.length + countOfParts(shortfalls);

export const together = (all: readonly Missing[]): Missing => ({
  keys: Buffer.concat(all.map(({ keys }) => keys)),
  watchedKeys: Buffer.concat(all.map(({ watchedKeys }) => watchedKeys)),
  records: all.flatMap(({ records }) => records),
  shortfalls: all.flatMap(({ shortfalls }) => shortfalls),
});

export function toNameSet(hashes: Buffer): NameSet {
  const names = createNameSet();
  names.addHashes(hashes);
  return names;
}

/** The keys and records that aren't in a part of them. */
export function without(all: Missing, part: Missing): Missing {
  const keys = toNameSet(part.keys);
  const records = new Set(part.records);
  return {
    keys: keys.lacking(all.keys),
    watchedKeys: keys.lacking(all.watchedKeys),
    records: all.records.filter((one) => !records.has(one)),
    shortfalls: [],
  };
}

export const isLinkable = (kind: RecordKind): boolean => kind === "acl-policy" || kind === "acl-role";

/** unseen: its type wasn't read. unsure: only a snapshot can tell. */
export async function presenceOf({ kind, names, isNeeded, isItem }: MissingRecord, sight: Sight) {
  const present = await sight.names(isItem ? "config-entry" : kind);
  if (present === null) return "unseen";
  const found = names.findIndex((name) => present.has(Buffer.from(name)));
  if (found < 0) return "missing";
  if (found === 0 || !isLinkable(kind) || !isNeeded) return "present";
  // It was created again with a new ID. That doesn't help the tokens that link to the old one.
  const linked = await sight.linkedIds();
  if (linked === null) return "unsure";
  return linked.has(names[0] ?? "") ? "missing" : "present";
}

/** @returns `left`: what isn't back. `seen`: the part of it that this sight shows to be missing. */
export async function stillMissing(
  missing: Missing,
  sight: Sight,
): Promise<{ left: Missing; seen: Missing }> {
  const [left, seen] = [together([]), together([])];
  const present = missing.keys.length === 0 ? null : await sight.names("kv");
  for (const list of ["keys", "watchedKeys"] as const) {
    left[list] = present?.lacking(missing[list]) ?? missing[list];
    if (present !== null) seen[list] = left[list];
  }
  for (const record of missing.records) {
    const presence = await presenceOf(record, sight);
    if (presence !== "present") left.records.push(record);
    if (presence === "missing") seen.records.push(record);
  }
  for (const one of missing.shortfalls) {
    const now = await sight.turnover(one.kind);
    if (now !== null && isFull(now, one.of)) continue;
    const shortfall = { ...one, count: Math.min(one.count, one.of - (now ?? 0)) };
    left.shortfalls.push(shortfall);
    if (now !== null) seen.shortfalls.push(shortfall);
  }
  return { left, seen };
}

/**
 * Describes missing records by folder and type.
 * @param index of the snapshot that has them. If it can't be read, the parts from before say where the keys were.
 */
export async function toParts(
  missing: Missing,
  index: ContentsIndex | null,
  before: readonly MissingPart[] = [],
): Promise<MissingPart[]> {
  const parts = await keyParts(
    missing.keys,
    index,
    before.filter(({ kind }) => kind === "kv"),
  );
  const entries = new Set(missing.records.flatMap((one) => (one.isItem ? [] : one.identity)));
  const records = groupBy(
    missing.records.filter(({ isItem, identity }) => !isItem || !entries.has(identity)),
    ({ kind }) => kind,
  );
  for (const kind of new Set([...records.keys(), ...missing.shortfalls.map(({ kind }) => kind)])) {
    const part = recordPart(
      kind,
      records.get(kind) ?? [],
      missing.shortfalls.filter((one) => one.kind === kind),
    );
    const of = index === null ? (before.find((one) => one.kind === kind)?.of ?? 0) : countIn(index, kind);
    parts.push({ ...part, of: Math.max(of, part.count) });
  }
  return parts.sort(byKindAndSize);
}

async function keyParts(
  hashes: Buffer,
  index: ContentsIndex | null,
  before: readonly MissingPart[],
): Promise<MissingPart[]> {
  const count = hashes.length / hashBytes;
  if (count === 0) return [];
  if (count === countOfParts(before)) return [...before];
  if (index === null) {
    const folder = commonFolder(before.flatMap((part) => part.place ?? []));
    const of = before.reduce((sum, part) => sum + part.of, 0);
    return [
      {
        kind: "kv",
        place: folder,
        count,
        of,
        names: [],
        selections: before.flatMap((part) => part.selections),
      },
    ];
  }
  const missing = toNameSet(hashes);
  const names: KeyNames = {
    isAbsent: (keys, start, end) => hasKey(missing, keys, start, end),
    counted: createNameSet(),
  };
  const parts: MissingPart[] = [];
  for (const keyPath of joinPaths(await findAbsentPaths(index, rootFolder, names)))
    parts.push(...(await keyPart(index, keyPath, names)));
  return parts;
}

function recordPart(
  kind: RecordKind,
  records: readonly MissingRecord[],
  shortfalls: readonly Shortfall[],
): Omit<MissingPart, "of"> {
  const whole = records.flatMap(({ isItem, identity }) => (isItem ? [] : identity));
  const entries = [...new Set(records.flatMap(({ isItem, identity }) => (isItem ? identity : [])))];
  const names = [...records.flatMap((one) => one.names.slice(-1)), ...shortfalls.flatMap((one) => one.names)];
  const selections: MissingPart["selections"] =
    kind === "acl-token" && shortfalls.length > 0 ? [{ kind, onlyMissing: true }] : selectionsOf(kind, whole);
  const items = { kind: "config-entry", onlyMissing: false } as const;
  selections.push(
    ...(entries.length > entriesMax ? [items] : entries.map((identity) => ({ ...items, identity }))),
  );
  return {
    kind,
    place: null,
    count:
      (kind === "config-entry" ? whole.length + entries.length : records.length) + countOfParts(shortfalls),
    names: names.slice(0, namesShown),
    selections,
  };
}
