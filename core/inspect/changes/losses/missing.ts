// A loss knows exactly which records it lacks. So later removals can't join it, and only its own records can end it.

import { z } from "zod";
import { createNameSet, hashBytes, type NameSet } from "#core/engine/archive/changes/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type ExistingKeyState, lossKinds } from "../names.ts";
import { hasUsualCount } from "../rule/counts.ts";
import { type DatacenterInventory, turnoverKinds } from "./inventory.ts";
import { sumPartCounts } from "./lost-counts.ts";
import type { NonKeyLossKind } from "./record-names.ts";

const missingRecord = z.object({
  kind: z.enum(lossKinds).exclude(["kv"]),
  identity: z.string(),
  /** It is back if any of them exists. The last one is for users. */
  names: z.array(z.string()),
  /** Whether applications depend on it. */
  isNeeded: z.boolean(),
  /** It is an item of the config entry with this identity. */
  isItem: z.literal(true).exactOptional(),
  /** It is young, or its deletion is recurring, so it causes no warning. */
  isExcused: z.boolean().exactOptional(),
  /** The digest of a token's permissions. The token is essential until another token has them. */
  permissions: z.string().exactOptional(),
  /** The fingerprint of a token's secret. The token is back if that works again, also under another ID. */
  secret: z.string().exactOptional(),
});
export type MissingRecord = z.infer<typeof missingRecord>;
/** The net fall of a type with turnover. */
const shortfall = z.object({
  kind: z.enum(turnoverKinds),
  count: z.number(),
  of: z.number(),
  names: z.array(z.string()),
  /** The numbers leave out the records of others. Those of earlier versions include them. */
  isOwn: z.literal(true).exactOptional(),
  isOfAgents: z.boolean().exactOptional(),
});
export type Shortfall = z.infer<typeof shortfall>;
export const storedNameHashes = z
  .string()
  .transform((text): Buffer => Buffer.from(text, "base64"))
  .refine(({ length }) => length % hashBytes === 0);
export const storedRecordSet = z.object({
  /** The hashes of the keys' names. The next three lists are parts of it. */
  keys: storedNameHashes,
  watchedKeys: storedNameHashes,
  excusedKeys: storedNameHashes.prefault(""),
  bigKeys: storedNameHashes.prefault(""),
  records: z.array(missingRecord),
  shortfalls: z.array(shortfall),
});
/**
 * Each record of a loss is in one of four states:
 * - absent: it is in the lists of this set, and in none of the following
 * - uncompared: its name exists again, and no snapshot has shown its value since
 * - rewritten: a snapshot has shown it with another value
 * - back: it is only in `back`
 */
const missingSet = storedRecordSet.extend({
  uncomparedKeys: storedNameHashes.exactOptional(),
  rewrittenKeys: storedNameHashes.exactOptional(),
  /** The times of the first and the last snapshot with rewritten keys. Restoring one of them doesn't bring the old values back. */
  rewrittenPeriod: z.object({ fromMs: z.number(), untilMs: z.number() }).exactOptional(),
  /** What has come back, and wasn't deleted in the ordinary way since. */
  back: storedRecordSet.exactOptional(),
  /** Some of that may have other values: Snapkeep has neither restored nor compared it. */
  isBackByName: z.boolean().exactOptional(),
  /** When a deletion check last changed these records, by the wall clock and by the running time. */
  checkedAt: z.object({ atMs: z.number(), seenMs: z.number() }).exactOptional(),
});
export type MissingRecordSet = z.infer<typeof missingSet>;
type LostRecordState = "absent" | ExistingKeyState | "back";

const toStoredRecordSet = ({ records, back, ...rest }: MissingRecordSet): object => ({
  ...Object.fromEntries(
    Object.entries(rest).map(([name, value]) => [
      name,
      Buffer.isBuffer(value) ? value.toString("base64") : value,
    ]),
  ),
  records: records.map((record) => missingRecord.parse(record)),
  back: back && toStoredRecordSet(back),
});

export const toMissingJson = (missing: MissingRecordSet): string =>
  JSON.stringify(toStoredRecordSet(missing));

export const storedMissing = defineStoredJson("the records of a loss", missingSet);

export const countMissingItems = ({ keys, records, shortfalls }: MissingRecordSet): number =>
  keys.length / hashBytes + records.length + sumPartCounts(shortfalls);

/** The items of a missing config entry aren't shown or counted beside it. */
export function selectShownRecords(records: readonly MissingRecord[]): MissingRecord[] {
  const entries = new Set(records.filter(({ isItem }) => !isItem).map(({ identity }) => identity));
  return records.filter(({ isItem, identity }) => !isItem || !entries.has(identity));
}

const mapKeyLists = (toList: (name: "keys" | "watchedKeys" | "excusedKeys" | "bigKeys") => Buffer) => ({
  keys: toList("keys"),
  watchedKeys: toList("watchedKeys"),
  excusedKeys: toList("excusedKeys"),
  bigKeys: toList("bigKeys"),
});

/** Without arguments, it returns an empty set. */
export const mergeMissing = (...sets: (MissingRecordSet | null | undefined)[]): MissingRecordSet => ({
  ...mapKeyLists((name) => joinKeys(...sets.map((set) => set?.[name]))),
  records: sets.flatMap((set) => set?.records ?? []),
  shortfalls: sets.flatMap((set) => set?.shortfalls ?? []),
});

/** For a stored notice that doesn't say which records are excused, so that it stays a notice. */
export const markAllAsExpectedDeletions = (missing: MissingRecordSet): MissingRecordSet => ({
  ...missing,
  excusedKeys: missing.keys,
  records: missing.records.map((record) => ({ ...record, isExcused: true })),
});

export const toMissingRecordKey = ({ kind, names }: MissingRecord): string => `${kind} ${names}`;

type Keys = Buffer | NameSet | undefined;

const toHashes = (keys: Keys = noKeys): Buffer => (Buffer.isBuffer(keys) ? keys : keys.hashes());

export const joinKeys = (...lists: Keys[]): Buffer => Buffer.concat(lists.map(toHashes));

export function toNameSet(...lists: Keys[]): NameSet {
  const names = createNameSet();
  for (const keys of lists) names.addHashes(toHashes(keys));
  return names;
}

/** The keys that none of the other lists has, in their order. */
export const excludeKeys = (keys: Keys, ...others: Keys[]): Buffer =>
  toNameSet(...others).findMissingHashes(toHashes(keys));

/** The records of `missing` that aren't in `part`. A shortfall counts as one record. */
export function subtractMissing(missing: MissingRecordSet, part: MissingRecordSet): MissingRecordSet {
  const keys = toNameSet(part.keys);
  const records = new Set(part.records.map(toMissingRecordKey));
  return {
    ...mapKeyLists((name) => keys.findMissingHashes(missing[name])),
    records: missing.records.filter((record) => !records.has(toMissingRecordKey(record))),
    shortfalls: missing.shortfalls.filter(({ kind }) =>
      part.shortfalls.every((other) => other.kind !== kind),
    ),
  };
}

/** The records of `missing` that are in `part`, too. */
export const intersectMissing = (missing: MissingRecordSet, part: MissingRecordSet): MissingRecordSet =>
  subtractMissing(missing, subtractMissing(missing, part));

export const noKeys: Buffer = Buffer.alloc(0);

export const toKeySet = (keys: Buffer = noKeys): MissingRecordSet => ({ ...mergeMissing(), keys });

export const intersectKeys = (keys: Keys, others: Keys): Buffer =>
  excludeKeys(keys, excludeKeys(keys, others));

/** The keys that aren't back, although their names exist again. */
export const listExistingKeys = (missing: MissingRecordSet): Buffer =>
  joinKeys(missing.uncomparedKeys, missing.rewrittenKeys);

/** The keys of a loss by their state. Other records are absent or back, because their names are enough. */
export const groupKeysByState = (missing: MissingRecordSet): Record<LostRecordState, Buffer> => ({
  absent: excludeKeys(missing.keys, listExistingKeys(missing)),
  uncompared: missing.uncomparedKeys ?? noKeys,
  rewritten: missing.rewrittenKeys ?? noKeys,
  back: missing.back?.keys ?? noKeys,
});

export const isPolicyOrRole = (kind: NonKeyLossKind): boolean => kind === "acl-policy" || kind === "acl-role";

/** unseen: its type wasn't read. unsure: only a snapshot can tell. */
export async function checkRecordPresence(
  { kind, names, isNeeded, isItem, secret }: MissingRecord,
  inventory: DatacenterInventory,
) {
  const presentNames = await inventory.readNames(isItem ? "config-entry" : kind);
  if (presentNames === null) return "unseen";
  if (secret && presentNames.has(Buffer.from(secret))) return "present";
  const nameIndex = names.findIndex((name) => presentNames.has(Buffer.from(name)));
  if (nameIndex < 0) return "missing";
  if (nameIndex === 0 || !isPolicyOrRole(kind) || !isNeeded) return "present";
  // It was created again with a new ID. That doesn't help the tokens that link to the old one.
  const linked = await inventory.readLinkedIds();
  if (linked === null) return "unsure";
  return linked.has(names[0] ?? "") ? "missing" : "present";
}

/** @returns `left`: what isn't back. `seen`: the part of it that this inventory shows to be missing. */
export async function findStillMissing(
  missing: MissingRecordSet,
  inventory: DatacenterInventory,
): Promise<{ left: MissingRecordSet; seen: MissingRecordSet }> {
  const presentNames = missing.keys.length === 0 ? null : await inventory.readNames("kv");
  const left = {
    ...mergeMissing(),
    ...mapKeyLists((name) => presentNames?.findMissingHashes(missing[name]) ?? missing[name]),
  };
  const seen = mergeMissing(presentNames && left);
  for (const stored of missing.records) {
    const isReplaced =
      stored.permissions !== undefined &&
      (await inventory.readTokenPermissions())?.all.has(stored.permissions);
    const record = isReplaced ? { ...stored, isNeeded: false } : stored;
    const presence = await checkRecordPresence(record, inventory);
    if (presence !== "present") left.records.push(record);
    if (presence === "missing") seen.records.push(record);
  }
  for (const storedShortfall of missing.shortfalls) {
    const totalCount = await inventory.countWithTurnover(storedShortfall.kind);
    const currentCount =
      totalCount !== null && storedShortfall.isOwn
        ? totalCount - (await inventory.countForeign(storedShortfall.kind))
        : totalCount;
    if (currentCount !== null && hasUsualCount(currentCount, storedShortfall.of)) continue;
    const shortfall = {
      ...storedShortfall,
      count: Math.min(storedShortfall.count, storedShortfall.of - (currentCount ?? 0)),
    };
    left.shortfalls.push(shortfall);
    if (currentCount !== null) seen.shortfalls.push(shortfall);
  }
  return { left, seen };
}
