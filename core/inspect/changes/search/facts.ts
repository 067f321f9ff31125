// Reads what the rule for losses has to know about a deletion.

import {
  createMissingKeyFinder,
  createNameSet,
  findVaultPaths,
  getIndexFacts,
  isKeyInNameSet,
  type KeyTest,
  type ListedKey,
  listIndexedKeys,
  readIndexKeyNames,
  rootFolder,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { memoize } from "#core/kernel/collections/once-per-key.ts";
import { getTopFolder } from "#core/kernel/consul/key-folders.ts";
import { createSnapshotInventory } from "../losses/inventory.ts";
import { isNoticeOrSmaller, type TrackedLoss } from "../losses/loss.ts";
import { sumPartCounts } from "../losses/lost-counts.ts";
import { excludeKeys, mergeMissing, toMissingRecordKey, toNameSet } from "../losses/missing.ts";
import { toFolderKeyPath } from "../losses/missing-parts.ts";
import type { LossStore } from "../losses/store.ts";
import { type AddedRecord, lessonKeptMs } from "../rule/ages.ts";
import { recurringWindowMs } from "../rule/amounts.ts";
import { findInnermostFolder } from "../rule/groups.ts";
import { type DeletedKey, type DeletedRecord, type DeletionFacts, isJudgedByAge } from "../rule/judge.ts";
import { toRawKeyName } from "../rule/keys.ts";
import { findAbsentRecords } from "./absent-records.ts";
import { addParentFolders, findAbsentKeysAndRecords } from "./find-absent.ts";
import type { Observation } from "./observation.ts";
import { createItemCreateIndexFinder, readWeekOldPresence } from "./past-names.ts";
import { loadWasRestoredPredicates } from "./restored.ts";

/** @returns null if there is nothing to judge. A snapshot is always judged, because it teaches which deletions are recurring. */
export async function readDeletionFacts(
  observation: Observation,
  losses: readonly TrackedLoss[],
  earlierLosses: readonly TrackedLoss[],
  store: LossStore,
): Promise<Omit<DeletionFacts, "cleaned"> | null> {
  const { base, snapshot, at } = observation;
  if (base === null) return null;
  const findLostAcl = memoize((id: string) => store.findLostAcl(observation.clusterId, id));
  const absent = await findAbsentKeysAndRecords(base.index, observation, findLostAcl);
  // After a restore, the base can have what a loss of another snapshot lacks.
  const claimed = mergeMissing(
    ...losses.map(
      ({ missing, snapshotId }) =>
        missing && (snapshotId === base.id ? missing : { ...missing, shortfalls: [] }),
    ),
  );
  // The other values can be hotfixes, so their deletion is a loss of its own, from the snapshot that has them.
  const claimedKeys = toNameSet(
    excludeKeys(claimed.keys, ...earlierLosses.map(({ missing }) => missing?.rewrittenKeys)),
  );
  const claimedRecords = new Set(claimed.records.map(toMissingRecordKey));
  const keyPaths =
    claimed.keys.length === 0 || absent.keyPaths.length === 0
      ? absent.keyPaths
      : await absent.keys.where((key) => !isKeyInNameSet(claimedKeys, key)).readMissingPaths();
  const shortfalls = absent.shortfalls
    .map(({ count, of, ...shortfall }) => {
      const claimedCount = sumPartCounts(claimed.shortfalls.filter(({ kind }) => kind === shortfall.kind));
      return { ...shortfall, count: count - claimedCount, of: of - claimedCount };
    })
    .filter(({ count }) => count > 0);
  const hasNewRecords = absent.records.some((record) => !claimedRecords.has(toMissingRecordKey(record)));
  if (snapshot === null && keyPaths.length + shortfalls.length === 0 && !hasNewRecords) return null;

  const since = new Date(at.getTime() - lessonKeptMs);
  const weekAgo = await readWeekOldPresence(absent, observation, store);
  const restored = await loadWasRestoredPredicates(observation, since, store);
  const { lastIndex } = base.index.facts;
  const toAgeInRaftIndexes = (createIndex: number): number | null =>
    createIndex > 0 && createIndex <= lastIndex ? lastIndex - createIndex + 1 : null;
  const toDeleted = (key: ListedKey): DeletedKey => ({
    key,
    kind: "kv",
    name: toRawKeyName(key),
    age: toAgeInRaftIndexes(key.createIndex),
    isYoung: weekAgo.lacksKey(key),
    wasRestored: restored.hasKey(key),
    isClaimed: isKeyInNameSet(claimedKeys, key),
  });
  const findItemCreateIndex = createItemCreateIndexFinder(observation, store);
  const records: DeletedRecord[] = [];
  for (const record of absent.records)
    records.push({
      record,
      kind: record.kind,
      name: record.identity,
      age: toAgeInRaftIndexes(record.isItem ? await findItemCreateIndex(record) : record.createIndex),
      isYoung: weekAgo.lacksRecord(record),
      wasRestored: restored.hasRecord(record),
      isClaimed: claimedRecords.has(toMissingRecordKey(record)),
    });
  const isOfOtherSnapshot = ({ id }: { id: string }) => id !== snapshot?.id;
  return {
    atMs: at.getTime(),
    async *keys() {
      for await (const keys of absent.keys.list(absent.keyPaths)) yield keys.map(toDeleted);
    },
    records,
    keyPaths,
    shortfalls,
    watchedFolders: observation.watchedFolders,
    added: streamAddedRecords(base.index, weekAgo.index, losses, observation),
    survives: await readSurvivingFolders(absent.keyPaths, base.index, observation),
    vaultPaths: await readRawVaultPaths(base.index),
    lessons: (await store.ages.listRecordAgesSince(observation, since)).filter(isOfOtherSnapshot),
    summaries: (
      await store.listSummaries(observation, new Date(at.getTime() - recurringWindowMs), at)
    ).filter(isOfOtherSnapshot),
  };
}

async function readRawVaultPaths(index: ContentsIndex): Promise<string[]> {
  const paths = getIndexFacts(index).vaultPaths ?? [...(await findVaultPaths(index))];
  return paths.map((path) => Buffer.from(path).toString("latin1"));
}

/** The deletion check only has hashes, so it can't tell in which folder a new key is. Its second look can. */
async function* streamAddedRecords(
  base: ContentsIndex,
  weekOldIndex: ContentsIndex | null,
  losses: readonly TrackedLoss[],
  { snapshot, primary }: Observation,
): AsyncGenerator<AddedRecord[]> {
  if (snapshot === null) return;
  const records = await findAbsentRecords(snapshot.index, {
    inventory: createSnapshotInventory(base),
    primary,
  });
  yield records
    .filter(isJudgedByAge)
    .map(({ kind, identity }) => ({ kind, name: identity, existingFolder: "", oldFolder: "" }));
  const before = await readIndexKeyNames(base);
  const addedKeys = createMissingKeyFinder(snapshot.index, (key) => !isKeyInNameSet(before, key));
  const readFoldersOnce = memoize((index: ContentsIndex) => readFolders(index, [""], () => true));
  // A team that deploys into its lost folder doesn't replace a neighbour's.
  const lostPaths = losses
    .filter(({ currentLevel }) => !isNoticeOrSmaller(currentLevel))
    .flatMap(({ parts }) => parts.map(({ place }) => Buffer.from(place?.text ?? "").toString("latin1")));
  for await (const keys of addedKeys.list([rootFolder])) {
    if (keys.length === 0) continue;
    const isInBase = await readFoldersOnce(base);
    const existed = (folder: string) => isInBase(folder) || lostPaths.some((path) => path.startsWith(folder));
    const isOld = await readFoldersOnce(weekOldIndex ?? base).catch(() => existed);
    yield keys.map(toRawKeyName).map((name) => {
      const existingFolder = findInnermostFolder(name, existed);
      return { kind: "kv", name, existingFolder, oldFolder: findInnermostFolder(existingFolder, isOld) };
    });
  }
}

async function readSurvivingFolders(
  keyPaths: DeletionFacts["keyPaths"],
  base: ContentsIndex,
  { snapshot, inventory }: Observation,
) {
  const presentKeys = (await inventory.readNames("kv")) ?? createNameSet();
  const firstLevels = keyPaths.map(({ text, isUtf8 }) => (isUtf8 ? getTopFolder(text) : ""));
  return readFolders(snapshot?.index ?? base, firstLevels, (key) => isKeyInNameSet(presentKeys, key));
}

/** A lock doesn't keep its folder alive: an application takes it again as soon as it was deleted. */
export async function readFolders(index: ContentsIndex, firstLevels: readonly string[], isPresent: KeyTest) {
  const folders = createNameSet();
  for (const firstLevel of new Set(firstLevels))
    for await (const keys of listIndexedKeys(index, toFolderKeyPath(firstLevel)))
      for (const key of keys) if (!key.isLock && isPresent(key)) addParentFolders(folders, key);
  return (folder: string): boolean => folders.has(Buffer.from(folder, "latin1"));
}
