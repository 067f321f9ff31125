import {
  findMissingKeys,
  isAmong,
  type ListedKey,
  type MissingKeyFinder,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { type Ages, groupsOf } from "../age-rule.ts";
import type { PathChange } from "../contract.ts";
import type { StoredLoss } from "../losses/loss.ts";
import { countOfParts, foldersOf, isCountedIn } from "../losses/lost-counts.ts";
import {
  type Missing,
  type MissingRecord,
  recordKey,
  type Shortfall,
  together,
  toNameSet,
} from "../losses/missing.ts";
import { overlap, toFolder } from "../losses/missing-parts.ts";
import type { LossKind } from "../names.ts";
import { type AbsentRecord, findAbsentRecords } from "./absent-records.ts";
import type { Observation } from "./observation.ts";
import { findShortfalls } from "./shortfalls.ts";

/** Everything of its own that a datacenter had in a snapshot and lacks later, routine or not. */
export type Absent = {
  keys: MissingKeyFinder;
  /** The folders or keys that cover those keys. */
  keyPaths: PathChange[];
  records: AbsentRecord[];
  shortfalls: Shortfall[];
};

/** Which of the absent records are young or routine. */
export type Excuses = {
  hasKey: (key: ListedKey) => boolean;
  hasRecord: (record: MissingRecord) => boolean;
  isYoung: (record: MissingRecord) => boolean;
  /** Notes them in the records of a loss. */
  applyTo: (missing: Missing) => Promise<Missing>;
  ages: Ages;
};

/** One character for each byte, so that names which aren't UTF-8 stay apart. */
export const rawName = ({ bytes, start, end }: ListedKey): string => bytes.toString("latin1", start, end);

/** The groups of some sorted keys. If the first and the last share two levels, so do all between them. */
export function groupsIn(keys: readonly ListedKey[]): Set<string> {
  const of = (key: ListedKey) => groupsOf({ kind: "kv", name: rawName(key) });
  const [first = [], last = []] = [...keys.slice(0, 1), ...keys.slice(-1)].map(of);
  const [folder, parent] = first;
  return new Set(folder !== parent && folder === last[0] ? first : keys.flatMap(of));
}

/** Each new leader of Vault writes such a key, and deletes those of the earlier ones. */
const vaultLeader = /(?:^|\/)core\/leader\/[^/]+$/;

export async function findAbsent(
  index: ContentsIndex,
  later: Pick<Observation, "inventory" | "primary" | "deleted">,
): Promise<Absent> {
  const { inventory, deleted } = later;
  const present = await inventory.names("kv");
  const keys = findMissingKeys(index, (key) => present !== null && !isAmong(present, key))
    .where((key) => deleted === null || !isAmong(deleted.keys, key))
    .where((key) => !vaultLeader.test(rawName(key)));
  const records = await findAbsentRecords(index, later);
  return {
    keys,
    keyPaths: await keys.paths(),
    records: records.filter(({ identity }) => !deleted?.configEntries.has(identity)),
    shortfalls: await findShortfalls(index, later),
  };
}

export const isNothing = ({ keyPaths, records, shortfalls }: Absent): boolean =>
  keyPaths.length + records.length + shortfalls.length === 0;

/** Leaves out what losses have already. */
export async function withoutKnown(absent: Absent, known: Missing): Promise<Absent> {
  const knownKeys = toNameSet(known.keys);
  const knownRecords = new Set(known.records.map(recordKey));
  const keys = absent.keys.where((key) => !isAmong(knownKeys, key));
  return {
    keys,
    keyPaths: known.keys.length === 0 || absent.keyPaths.length === 0 ? absent.keyPaths : await keys.paths(),
    records: absent.records.filter((record) => !knownRecords.has(recordKey(record))),
    shortfalls: absent.shortfalls.flatMap((one) => {
      const counted = countOfParts(known.shortfalls.filter(({ kind }) => kind === one.kind));
      return one.count > counted ? { ...one, count: one.count - counted, of: one.of - counted } : [];
    }),
  };
}

/** The absent records in the folders and types of a loss's parts or, if it has none yet, of its lost counts. */
export async function absentWithin(
  absent: Absent,
  { parts, lostCounts }: StoredLoss,
  watchedFolders: readonly string[],
): Promise<Missing> {
  const keyPaths = parts.length > 0 ? parts.flatMap((part) => part.place ?? []) : foldersOf(lostCounts);
  const isWithin = (one: { kind: LossKind }) =>
    isCountedIn(lostCounts, one) || parts.some(({ kind }) => kind === one.kind);
  const watched = watchedFolders
    .map(toFolder)
    .flatMap((folder) =>
      keyPaths
        .filter((one) => overlap(one, folder))
        .map((one) => (one.text.length > folder.text.length ? one : folder)),
    );
  return {
    ...together([]),
    keys: await absent.keys.hashes(keyPaths),
    watchedKeys: await absent.keys.hashes(watched),
    records: absent.records.filter(isWithin),
    shortfalls: absent.shortfalls.filter(isWithin),
  };
}
