import {
  createMissingKeyFinder,
  isKeyInNameSet,
  type ListedKey,
  type MissingKeyFinder,
  type NameSet,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { LossKind, PathChange } from "../contract.ts";
import type { StoredLoss } from "../losses/loss.ts";
import { isKindInLostCounts, toLostFolders } from "../losses/lost-counts.ts";
import { type MissingRecordSet, noKeys, type Shortfall } from "../losses/missing.ts";
import { createLostKeyCollector, toRawKeyName } from "../rule/keys.ts";
import { type AbsentRecord, type FindLostAcl, findAbsentRecords } from "./absent-records.ts";
import type { Observation } from "./observation.ts";
import { findCountDecreases } from "./shortfalls.ts";

type LaterState = Pick<Observation, "inventory"> & Partial<Pick<Observation, "primary" | "deleted">>;

/** Everything of its own that a datacenter had in a snapshot and lacks later, recurring or not. */
export type AbsentRecords = {
  keys: MissingKeyFinder;
  /** The folders or keys that cover those keys. */
  keyPaths: PathChange[];
  records: AbsentRecord[];
  shortfalls: Shortfall[];
};

/** Adds the folders above a key, up to that of all keys. Those above a known folder are known, too. */
export function addParentFolders(folders: NameSet, { bytes, start, end }: ListedKey): void {
  for (let to = end; to >= start; to -= 1)
    if ((to === start || bytes[to - 1] === 0x2f) && !folders.add(bytes, start, to)) return;
}

/** Each new leader of Vault writes such a key, and deletes those of the earlier ones. */
const vaultLeader = /(?:^|\/)core\/leader\/[^/]+$/;

export async function findAbsentKeysAndRecords(
  index: ContentsIndex,
  later: LaterState,
  findLostAcl?: FindLostAcl,
): Promise<AbsentRecords> {
  const { inventory, deleted = null, primary = null } = later;
  const presentKeys = await inventory.readNames("kv");
  const keys = createMissingKeyFinder(
    index,
    (key) => presentKeys !== null && !isKeyInNameSet(presentKeys, key),
  )
    .where((key) => deleted === null || !isKeyInNameSet(deleted.keys, key))
    .where((key) => !vaultLeader.test(toRawKeyName(key)));
  const records = await findAbsentRecords(index, { inventory, primary }, findLostAcl);
  return {
    keys,
    keyPaths: await keys.readMissingPaths(),
    records: records.filter(({ identity }) => !deleted?.identities.has(identity)),
    shortfalls: await findCountDecreases(index, { inventory, primary }),
  };
}

/** The absent records in the folders and types of a loss's parts or, if it has none yet, of its lost counts. */
export async function findAbsentWithinLoss(
  { parts, lostCounts }: Pick<StoredLoss, "parts" | "lostCounts">,
  index: ContentsIndex,
  later: LaterState,
  watchedFolders: readonly string[] = [],
): Promise<MissingRecordSet> {
  const absent = await findAbsentKeysAndRecords(index, later);
  const keyPaths =
    parts.length > 0
      ? parts.map((part) => part.place).filter((keyPath) => keyPath !== null)
      : toLostFolders(lostCounts);
  const isWithin = (record: { kind: LossKind }) =>
    isKindInLostCounts(lostCounts, record) || parts.some(({ kind }) => kind === record.kind);
  const lost = createLostKeyCollector(watchedFolders);
  for await (const batch of absent.keys.list(keyPaths)) batch.forEach(lost.add);
  return {
    ...lost.toLists(),
    excusedKeys: noKeys,
    records: absent.records.filter(isWithin),
    shortfalls: absent.shortfalls.filter(isWithin),
  };
}
