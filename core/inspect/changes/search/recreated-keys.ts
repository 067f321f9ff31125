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
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { buildMissingParts } from "../losses/build-parts.ts";
import { getLargestLossParts, isNoticeOrSmaller, type TrackedLoss } from "../losses/loss.ts";
import {
  countMissingItems,
  intersectMissing,
  type MissingRecordSet,
  mergeMissing,
  noKeys,
  subtractMissing,
  toKeySet,
  toNameSet,
} from "../losses/missing.ts";
import { toFolderKeyPath } from "../losses/missing-parts.ts";
import { applyLossEvent, isLossIntended } from "../losses/state.ts";
import type { LossStore } from "../losses/store.ts";
import { lessonKeptMs, youngRecordMs } from "../rule/ages.ts";
import { hasBigValue } from "../rule/keys.ts";
import { judgeLossLevels, updateLossLevels } from "../rule/level.ts";
import { createEmptyLoss } from "./add-losses.ts";
import { addParentFolders } from "./find-absent.ts";
import type { Observation, OpenSnapshot } from "./observation.ts";
import { listCompleteSnapshots } from "./past-names.ts";
import { loadWasRestoredPredicates } from "./restored.ts";
import { findKeysBackByName } from "./returned-values.ts";

type SnapshotPair = Observation & { snapshot: OpenSnapshot; base: NonNullable<Observation["base"]> };

/**
 * Adds the keys that were deleted and written with other values since the base. They join the loss of their folder. The
 * rest is only a loss if it makes a warning, so that a sync with a few new values stays an ordinary change.
 */
export async function addRecreatedKeys(
  losses: readonly TrackedLoss[],
  observation: Observation,
  store: LossStore,
): Promise<readonly TrackedLoss[]> {
  const { snapshot, base } = observation;
  if (snapshot === null || base === null) return losses;
  const pair = { ...observation, snapshot, base };
  const names = await findRecreatedNames(losses, pair, store);
  if (names.size() === 0) return losses;

  let unclaimed = await judgeRecreatedKeys(names, pair, store);
  const survivingFolders = await readSurvivingFolders(pair);
  const keys = createMissingKeyFinder(base.index, (key) => isKeyInNameSet(names, key));
  const updatedLosses: TrackedLoss[] = [];
  for (const loss of losses) {
    const keyPaths = (loss.snapshotId === base.id ? getLargestLossParts(loss) : [])
      // A mark says nothing about the folders around its own.
      .map(({ place }) =>
        isLossIntended(loss) ? place : place && widenToDeletedFolder(place, survivingFolders),
      )
      .filter((keyPath) => keyPath !== null);
    const joiningKeys = intersectMissing(unclaimed, toKeySet(await keys.readNameHashes(keyPaths)));
    unclaimed = subtractMissing(unclaimed, joiningKeys);
    // A user who marks a loss also confirms the values that were written since.
    const isUnchanged = joiningKeys.keys.length === 0 || isLossIntended(loss);
    updatedLosses.push(isUnchanged ? loss : await addRewrittenKeys(loss, joiningKeys, pair));
  }
  if (isNoticeOrSmaller(judgeLossLevels(unclaimed, false).currentLevel)) return updatedLosses;
  const newLoss = { ...createEmptyLoss(observation, base), counts: observation.counts };
  return [await addRewrittenKeys(newLoss, unclaimed, pair), ...updatedLosses];
}

/** Leaves out the keys that a loss has, that Snapkeep has written, or whose name is enough. */
async function findRecreatedNames(
  losses: readonly TrackedLoss[],
  pair: SnapshotPair,
  store: LossStore,
): Promise<NameSet> {
  const { snapshot, base, baseInventory, partial } = pair;
  const earlierNames = (await baseInventory?.readNames("kv")) ?? createNameSet();
  const isRecreated = (key: ListedKey): boolean =>
    key.createIndex > base.index.facts.lastIndex && isKeyInNameSet(earlierNames, key);
  const recreated = await createMissingKeyFinder(snapshot.index, isRecreated).readNameHashes([rootFolder]);
  const explained = [
    ...losses.map(({ missing }) => missing?.keys ?? noKeys),
    ...[...partial.restores, partial.undone].map((written) => written?.keys.hashes() ?? noKeys),
  ];
  const candidates = toNameSet(toNameSet(Buffer.concat(explained)).findMissingHashes(recreated));
  if (candidates.size() === 0) return candidates;
  const { different } = await compareKeyValues(base.index, snapshot.index, candidates);
  const exempt = await findKeysBackByName(different, base, pair, store);
  return toNameSet(exempt.findMissingHashes(different.hashes()));
}

/** A key is excused if it was created in the past week, as those of a nightly sync were, unless Snapkeep restored it. */
async function judgeRecreatedKeys(
  names: NameSet,
  pair: SnapshotPair,
  store: LossStore,
): Promise<MissingRecordSet> {
  const atMs = pair.at.getTime();
  const { lastIndex } = (await openWeekOldIndex(pair, store)).facts;
  const restored = await loadWasRestoredPredicates(pair, new Date(atMs - lessonKeptMs), store);
  const excused = createNameSet();
  const big = createNameSet();
  const keys = createMissingKeyFinder(pair.base.index, (key) => isKeyInNameSet(names, key));
  for await (const batch of keys.list([rootFolder]))
    for (const key of batch) {
      if (key.createIndex > lastIndex && !restored.hasKey(key)) addKey(excused, key);
      if (hasBigValue(key)) addKey(big, key);
    }
  return { ...toKeySet(names.hashes()), excusedKeys: excused.hashes(), bigKeys: big.hashes() };
}

async function openWeekOldIndex(pair: SnapshotPair, store: LossStore): Promise<ContentsIndex> {
  for (const { id } of await listCompleteSnapshots(
    new Date(pair.at.getTime() - youngRecordMs),
    pair,
    store,
  )) {
    const index = await pair.open(id);
    if (index !== null) return index;
  }
  return pair.base.index;
}

/** The folders with a key that has existed without a break since the base. */
async function readSurvivingFolders({ snapshot, base }: SnapshotPair): Promise<NameSet> {
  const folders = createNameSet();
  const isOld = ({ createIndex }: ListedKey): boolean => createIndex <= base.index.facts.lastIndex;
  for await (const keys of createMissingKeyFinder(snapshot.index, isOld).list([rootFolder]))
    for (const key of keys) addParentFolders(folders, key);
  return folders;
}

/** The outermost folder around a path that was deleted as a whole, or else the path. */
function widenToDeletedFolder(keyPath: KeyPath, survivingFolders: NameSet): KeyPath {
  const { text, isUtf8 } = keyPath;
  for (let end = text.indexOf("/") + 1; isUtf8 && end > 0; end = text.indexOf("/", end) + 1)
    if (!survivingFolders.has(Buffer.from(text.slice(0, end)))) return toFolderKeyPath(text.slice(0, end));
  return keyPath;
}

async function addRewrittenKeys(
  loss: TrackedLoss,
  rewritten: MissingRecordSet,
  pair: SnapshotPair,
): Promise<TrackedLoss> {
  const before = loss.missing ?? mergeMissing([]);
  const untilMs = pair.at.getTime();
  const missing = {
    ...before,
    ...mergeMissing([before, rewritten]),
    rewrittenKeys: Buffer.concat([before.rewrittenKeys ?? noKeys, rewritten.keys]),
    rewrittenPeriod: { fromMs: before.rewrittenPeriod?.fromMs ?? untilMs, untilMs },
  };
  const { back = mergeMissing([]) } = missing;
  const parts = await buildMissingParts(missing, pair.base.index);
  const originalParts =
    countMissingItems(back) === 0
      ? null
      : await buildMissingParts(mergeMissing([missing, back]), pair.base.index);
  return applyLossEvent(
    updateLossLevels({ ...loss, missing, parts, originalParts }, pair),
    "lostAgain",
    pair,
  );
}
