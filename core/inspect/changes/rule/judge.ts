// The rule for losses. It reads nothing itself, so tests and the bench run it on made-up facts.
import { addKey, createNameSet, type KeyPath, type ListedKey } from "#core/engine/archive/changes/index.ts";
import { decodeKvKeyId } from "#core/engine/archive/contents-index/index.ts";
import type { PathChange } from "../contract.ts";
import {
  type CountFalls,
  isKindInLostCounts,
  type LostPart,
  selectFallsCausedByParts,
  toLostFolders,
} from "../losses/lost-counts.ts";
import {
  countMissingItems,
  type MissingRecord,
  type MissingRecordSet,
  type Shortfall,
  toMissingRecordKey,
} from "../losses/missing.ts";
import { type AgedRecord, type AgeFacts, type Batches, judgeDeletionsByRecordAge } from "./ages.ts";
import { createRecurringChangeFilter, type SummaryAmounts } from "./amounts.ts";
import { isLargeFall } from "./counts.ts";
import type { NamedLossRecord } from "./groups.ts";
import { createLostKeyCollector } from "./keys.ts";
import { judgeLossLevels } from "./level.ts";

/** `isClaimed`: another loss has it. */
type Deleted = AgedRecord & { isClaimed: boolean };
export type DeletedKey = Deleted & { key: ListedKey };
export type DeletedRecord = Deleted & { record: MissingRecord };

/** All that is gone since a snapshot, and what is known about the datacenter. */
export type DeletionFacts = AgeFacts & {
  /** They are read several times. */
  keys: () => Batches<DeletedKey>;
  records: readonly DeletedRecord[];
  /** The folders of the keys, and the shortfalls, that no loss has. */
  keyPaths: readonly PathChange[];
  shortfalls: readonly Shortfall[];
  watchedFolders: readonly string[];
  /** Of the past week. */
  summaries: readonly SummaryAmounts[];
};

/** A rotation deletes old tokens all the time, which says nothing about the only token of an application. */
export const isJudgedByAge = ({ kind, isNeeded }: MissingRecord): boolean => isNeeded || kind !== "acl-token";

/**
 * Decides whether a deletion is a loss, what that contains, and how severe it is.
 *
 * A record is lost if it has no excuse (`ages.ts`), if its folder or type loses more than usual (`amounts.ts`), if its
 * count has fallen far (`counts.ts`), or if it is watched. So the 20 keys of a preview are no loss where previews go every
 * day, but 500 young keys in the same folder are. They only make a notice, because they have an excuse.
 *
 * A loss also includes the rest of a lost record's deleted config entry, or of its outermost folder with no key left. So
 * `config/payments/` includes the keys of this week, while the preview beside it and Vault's revoked leases stay out.
 * What another loss has stays out, too, because a user may have marked that as intended.
 *
 * @returns `lesson` and `cleaned`: what to remember. `markExpectedDeletions` judges the records of an earlier loss of the same snapshot again.
 */
export async function judgeDeletion(deletion: DeletionFacts, falls: CountFalls) {
  const { records, keyPaths } = deletion;
  const { lesson, cleaned, isExpectedDeletion } = await judgeDeletionsByRecordAge(
    streamAgedRecords(deletion),
    deletion,
  );
  const shortfalls = deletion.shortfalls.filter(
    ({ kind, of, count }) => isKindInLostCounts(falls.lostCounts, { kind }) || isLargeFall(of, of - count),
  );
  const unclaimed = records.filter(({ record, isClaimed }) => !record.isItem && !isClaimed);
  const byKind = [...Map.groupBy(unclaimed, ({ kind }) => kind)];
  const amounts = [...shortfalls, ...byKind.map(([kind, { length }]) => ({ kind, count: length }))];
  const isUnusual = createUnusualLossTest(deletion, amounts);
  const isCounted = createKeyPathMatcher(toLostFolders(falls.lostCounts));
  const lossTests: Tests = {
    isExcused: isExpectedDeletion,
    isTooMany: (record) =>
      isUnusual(record) ||
      (record.kind === "kv" ? isCounted(record) : isKindInLostCounts(falls.lostCounts, record)),
  };

  const { unexcusedKeys, ...lostKeys } = await selectLostKeys(deletion, lossTests);
  const { unexcusedRecords, lostRecords } = selectLostRecords(records, lossTests);
  const markExpectedDeletions = (missing: Omit<MissingRecordSet, "excusedKeys">): MissingRecordSet => ({
    ...missing,
    excusedKeys: unexcusedKeys.findMissingHashes(missing.keys),
    records: missing.records.map((record) => ({
      ...record,
      isExcused: !unexcusedRecords.has(toMissingRecordKey(record)),
    })),
  });
  const lostShortfalls = shortfalls.filter(({ kind }) => lossTests.isTooMany({ kind, name: "" }));
  const missing = markExpectedDeletions({ ...lostKeys, records: lostRecords, shortfalls: lostShortfalls });
  const keyParts = keyPaths.map((place) => ({ kind: "kv" as const, place, count: place.removed }));
  const lostCounts = selectFallsCausedByParts([...keyParts, ...amounts], falls);
  const loss = { missing, lostCounts, ...judgeLossLevels(missing, lostCounts.length > 0) };
  return {
    loss: countMissingItems(missing) === 0 ? null : loss,
    lesson,
    cleaned,
    markExpectedDeletions,
  };
}

type Tests = { isExcused: (deleted: Deleted) => boolean; isTooMany: (record: NamedLossRecord) => boolean };

async function selectLostKeys(
  { keys, watchedFolders, survives }: DeletionFacts,
  { isExcused, isTooMany }: Tests,
) {
  const lost = createLostKeyCollector(watchedFolders);
  const unexcusedKeys = createNameSet();
  const emptiedFolders = new Set<string | null>();
  for await (const batch of keys())
    for (const deleted of batch) {
      if (!isExcused(deleted)) addKey(unexcusedKeys, deleted.key);
      else if (!isTooMany(deleted) && !lost.isWatched(deleted.name)) continue;
      emptiedFolders.add(findEmptiedFolder(deleted, survives));
      if (!deleted.isClaimed) lost.add(deleted.key);
    }
  emptiedFolders.delete(null);
  for await (const batch of emptiedFolders.size === 0 ? [] : keys())
    for (const deleted of batch)
      if (!deleted.isClaimed && emptiedFolders.has(findEmptiedFolder(deleted, survives)))
        lost.add(deleted.key);
  return { ...lost.toLists(), unexcusedKeys };
}

function findEmptiedFolder({ name }: NamedLossRecord, survives: DeletionFacts["survives"]): string | null {
  for (let end = name.indexOf("/") + 1; end > 0; end = name.indexOf("/", end) + 1)
    if (!survives(name.slice(0, end))) return name.slice(0, end);
  return null;
}

/** An essential record that isn't young is lost even if it is recurring. So is any item of a surviving config entry. */
function selectLostRecords(records: readonly DeletedRecord[], { isExcused, isTooMany }: Tests) {
  const unexcused = new Set(
    records.filter((deleted) => isJudgedByAge(deleted.record) && !isExcused(deleted)),
  );
  const isLost = (deleted: DeletedRecord) =>
    unexcused.has(deleted) ||
    (deleted.record.isNeeded && !deleted.isYoung) ||
    (!deleted.record.isItem && isTooMany(deleted));
  const recordsByIdentity = Map.groupBy(
    records,
    ({ kind, record }) => `${record.isItem ? "config-entry" : kind} ${record.identity}`,
  );
  return {
    unexcusedRecords: new Set([...unexcused].map(({ record }) => toMissingRecordKey(record))),
    lostRecords: [...recordsByIdentity.values()]
      .filter((sameRecords) => sameRecords.some(isLost) || sameRecords.every(({ record }) => record.isItem))
      .flat()
      .filter(({ isClaimed }) => !isClaimed)
      .map(({ record }) => record),
  };
}

async function* streamAgedRecords({ records, keys }: DeletionFacts): AsyncGenerator<readonly AgedRecord[]> {
  yield records.filter(({ record }) => isJudgedByAge(record));
  yield* keys();
}

/** Whether the folder or type of a record loses more than it did in the past week. */
function createUnusualLossTest({ atMs, keyPaths, summaries }: DeletionFacts, amounts: readonly LostPart[]) {
  const unusual = createRecurringChangeFilter(summaries).findUnusualRemovals({
    takenAt: new Date(atMs + 1).toISOString(),
    kinds: amounts.map(({ kind, count }) => ({ kind, added: 0, changed: 0, removed: count })),
    removedFrom: keyPaths,
  });
  const isInFolder = createKeyPathMatcher(unusual.keyPaths);
  return (record: NamedLossRecord): boolean =>
    record.kind === "kv" ? isInFolder(record) : unusual.kinds.some(({ kind }) => kind === record.kind);
}

function createKeyPathMatcher(keyPaths: readonly KeyPath[]): (key: NamedLossRecord) => boolean {
  const paths = keyPaths.map(({ keyId, isFolder }) => ({
    path: decodeKvKeyId(keyId).toString("latin1"),
    isFolder,
  }));
  return ({ name }) => paths.some(({ path, isFolder }) => (isFolder ? name.startsWith(path) : name === path));
}
