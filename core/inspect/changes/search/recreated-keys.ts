// An application can write its defaults before any check has missed the keys. Their new CreateIndex shows the deletion.
import {
  addKey,
  compareKeyValues,
  createMissingKeyFinder,
  createNameSet,
  isKeyInNameSet,
  type KeyPath,
  type ListedKey,
  type NameSet,
  rootFolder,
} from "#core/engine/archive/changes/index.ts";
import { listEnclosingFolders } from "#core/kernel/consul/key-folders.ts";
import { describeLossParts } from "../losses/build-parts.ts";
import { getLargestLossParts, isNoticeOrSmaller, type TrackedLoss } from "../losses/loss.ts";
import {
  excludeKeys,
  intersectMissing,
  joinKeys,
  type MissingRecordSet,
  mergeMissing,
  subtractMissing,
  toKeySet,
  toNameSet,
} from "../losses/missing.ts";
import { toFolderKeyPath } from "../losses/missing-parts.ts";
import { applyLossEvent, isLossIntended } from "../losses/state.ts";
import type { LossStore } from "../losses/store.ts";
import { lessonKeptMs } from "../rule/ages.ts";
import { createLostKeyCollector, isWatchableKey, toRawKeyName } from "../rule/keys.ts";
import { judgeLossLevels, updateLossLevels } from "../rule/level.ts";
import { createEmptyLoss } from "./add-losses.ts";
import { readFolders } from "./facts.ts";
import type { Observation, OpenSnapshot } from "./observation.ts";
import { collectWrittenKeys } from "./own-writes.ts";
import { readWeekOldPresence } from "./past-names.ts";
import { loadWasRestoredPredicates } from "./restored.ts";
import { excludeVaultKeys, findChangingKeys } from "./returned-values.ts";

type SnapshotPair = Observation & { snapshot: OpenSnapshot; base: NonNullable<Observation["base"]> };

/**
 * Adds the keys that were deleted and written with other values since the base. They join the loss of their folder. The
 * rest is only a loss if it makes a warning without the keys that may be heartbeats, so that a sync with a few new values
 * stays an ordinary change.
 */
export async function addRecreatedKeys(
  losses: readonly TrackedLoss[],
  observation: Observation,
  store: LossStore,
): Promise<readonly TrackedLoss[]> {
  const { snapshot, base } = observation;
  if (snapshot === null || base === null) return losses;
  const pair = { ...observation, snapshot, base };
  const names = await findRecreatedNames(losses, pair);
  if (names.size() === 0) return losses;

  const busyKeys = await findChangingKeys(names, base, 2, pair, store);
  let unclaimed = await describeRecreatedKeys(names, busyKeys, pair, store);
  const survives = await readFolders(
    snapshot.index,
    [""],
    (key) => key.createIndex <= base.index.facts.lastIndex,
  );
  const keys = createMissingKeyFinder(base.index, (key) => isKeyInNameSet(names, key));
  const updatedLosses: TrackedLoss[] = [];
  for (const loss of losses) {
    const keyPaths = (loss.snapshotId === base.id ? getLargestLossParts(loss) : [])
      // A mark says nothing about the folders around its own.
      .map(({ place }) => (isLossIntended(loss) ? place : place && widenToDeletedFolder(place, survives)))
      .filter((keyPath) => keyPath !== null);
    const joiningKeys = intersectMissing(unclaimed, toKeySet(await keys.readNameHashes(keyPaths)));
    unclaimed = subtractMissing(unclaimed, joiningKeys);
    // A user who marks a loss also confirms the values that were written since.
    const isUnchanged = joiningKeys.keys.length === 0 || isLossIntended(loss);
    updatedLosses.push(isUnchanged ? loss : await addRewrittenKeys(loss, joiningKeys, pair));
  }
  const settings = subtractMissing(unclaimed, toKeySet(busyKeys.hashes()));
  if (isNoticeOrSmaller(judgeLossLevels(settings, false).currentLevel)) return updatedLosses;
  const newLoss = { ...createEmptyLoss(observation, base), counts: observation.counts };
  return [await addRewrittenKeys(newLoss, unclaimed, pair), ...updatedLosses];
}

/** Leaves out the keys that a loss has, that Snapkeep has written, or that are Vault's. */
async function findRecreatedNames(
  losses: readonly TrackedLoss[],
  { snapshot, base, baseInventory, partial }: SnapshotPair,
): Promise<NameSet> {
  const earlierNames = (await baseInventory?.readNames("kv")) ?? createNameSet();
  const isRecreated = (key: ListedKey): boolean =>
    key.createIndex > base.index.facts.lastIndex && isKeyInNameSet(earlierNames, key);
  const recreated = await createMissingKeyFinder(snapshot.index, isRecreated).readNameHashes([rootFolder]);
  const candidates = toNameSet(
    excludeKeys(recreated, collectWrittenKeys(partial), ...losses.map(({ missing }) => missing?.keys)),
  );
  if (candidates.size() === 0) return candidates;
  return excludeVaultKeys(
    (await compareKeyValues(base.index, snapshot.index, candidates)).different,
    base.index,
  );
}

/**
 * A key is excused if it was created in the past week, as those of a nightly sync were, unless Snapkeep restored it. It is
 * only watched if most values of its watched folder differ, because a sync changes a few.
 * @param busyKeys they may be heartbeats, so their values don't count for that
 */
async function describeRecreatedKeys(
  names: NameSet,
  busyKeys: NameSet,
  pair: SnapshotPair,
  store: LossStore,
): Promise<MissingRecordSet> {
  const { base, at } = pair;
  const weekAgo = await readWeekOldPresence({ keyPaths: [], records: [] }, pair, store);
  const { lastIndex } = (weekAgo.index ?? base.index).facts;
  const restored = await loadWasRestoredPredicates(pair, new Date(at.getTime() - lessonKeptMs), store);
  const isRecreated = (key: ListedKey): boolean => isKeyInNameSet(names, key);
  const settings = createMissingKeyFinder(
    base.index,
    (key) => isWatchableKey(toRawKeyName(key)) && !isKeyInNameSet(busyKeys, key),
  );
  const replacedFolders: string[] = [];
  for (const folder of pair.watchedFolders) {
    const keyPath = toFolderKeyPath(folder);
    const { count } = await settings.where(isRecreated).count(keyPath);
    if (2 * count > (await settings.count(keyPath)).count) replacedFolders.push(folder);
  }
  const lost = createLostKeyCollector(replacedFolders);
  const excused = createNameSet();
  for await (const batch of createMissingKeyFinder(base.index, isRecreated).list([rootFolder]))
    for (const key of batch) {
      lost.add(key);
      if (key.createIndex > lastIndex && !restored.hasKey(key)) addKey(excused, key);
    }
  return { ...toKeySet(), ...lost.toLists(), excusedKeys: excused.hashes() };
}

/** The outermost folder around a path that was deleted as a whole, or else the path. */
function widenToDeletedFolder(keyPath: KeyPath, survives: (folder: string) => boolean): KeyPath {
  const folder = listEnclosingFolders(keyPath.text).find(
    (name) => !survives(Buffer.from(name).toString("latin1")),
  );
  return keyPath.isUtf8 && folder !== undefined ? toFolderKeyPath(folder) : keyPath;
}

async function addRewrittenKeys(
  loss: TrackedLoss,
  rewritten: MissingRecordSet,
  pair: SnapshotPair,
): Promise<TrackedLoss> {
  const before = loss.missing ?? mergeMissing();
  const untilMs = pair.at.getTime();
  const missing = {
    ...before,
    ...mergeMissing(before, rewritten),
    rewrittenKeys: joinKeys(before.rewrittenKeys, rewritten.keys),
    rewrittenPeriod: { fromMs: before.rewrittenPeriod?.fromMs ?? untilMs, untilMs },
  };
  const described = { ...loss, ...(await describeLossParts(missing, pair.base.index)) };
  return applyLossEvent(updateLossLevels(described, pair), "lostAgain", pair);
}
