// Finds the counts of which a datacenter has lost a large part.
import {
  createMissingKeyFinder,
  isKeyInNameSet,
  type LastingRecordCounts,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { parseCountedFolder } from "../losses/lost-counts.ts";
import { toNameSet } from "../losses/missing.ts";
import { toFolderKeyPath } from "../losses/missing-parts.ts";
import { countPeerOrReplicatedRecords } from "../losses/owners.ts";
import {
  findLargeCountFalls,
  findReferenceCounts,
  isLargeFall,
  type LostCount,
  type LowerCountExplanation,
  scalingCountNames,
} from "../rule/counts.ts";
import { isWatchableKey, toRawKeyName } from "../rule/keys.ts";
import type { UsualCounts } from "../usual-counts.ts";
import type { Observation } from "./observation.ts";

/** @returns `restoreId`: the restore by Snapkeep that explains other low counts */
export async function findLostCounts(observation: Observation, usualCounts: UsualCounts) {
  const { at, counts, percent, snapshot } = observation;
  const { history, explanations, restoreId } = await usualCounts.readCountHistory(
    observation,
    new Date(at.getTime() + 1),
    counts,
  );
  const earlier = history.filter(({ id }) => id !== snapshot?.id);
  const findUnexplainedFalls = (appliedExplanations: readonly LowerCountExplanation[]) =>
    findLargeCountFalls(counts, findReferenceCounts(at.getTime(), earlier, appliedExplanations), percent);
  const lostCounts = await findFallsHiddenByPeers(
    observation,
    findReferenceCounts(at.getTime(), earlier, explanations).usual,
  );
  for (const lost of findUnexplainedFalls(explanations)) {
    const isKnown = lostCounts.some(({ name }) => name === lost.name);
    if (!isKnown && (await isFallOfOwnRecords(lost, observation, usualCounts))) lostCounts.push(lost);
  }
  const needsRestore = restoreId !== null && findUnexplainedFalls(explanations.slice(0, -1)).length > 0;
  return { lostCounts, restoreId: needsRestore ? restoreId : null };
}

/** In the counts, many nodes and services of peers would hide the fall of the datacenter's own since the snapshot before. */
export async function findFallsHiddenByPeers(
  { base, snapshot, counts, percent }: Pick<Observation, "base" | "snapshot" | "counts" | "percent">,
  usual: LastingRecordCounts,
): Promise<LostCount[]> {
  if (base === null || snapshot === null) return [];
  const lostCounts: LostCount[] = [];
  for (const name of scalingCountNames) {
    const ofPeersBefore = await countPeerOrReplicatedRecords(base.index, name, null);
    if (ofPeersBefore === 0) continue;
    const ofPeers = await countPeerOrReplicatedRecords(snapshot.index, name, null);
    const formerCount = base.counts[name] ?? 0;
    const left = counts[name] ?? 0;
    if (isLargeFall(Math.min(formerCount, usual[name] ?? 0) - ofPeersBefore, left - ofPeers, percent))
      lostCounts.push({ name, usual: formerCount - ofPeersBefore + ofPeers, left, ofPeers });
  }
  return lostCounts;
}

/**
 * Stored counts include the records of peers and of the primary, in every version. So both sides are counted again
 * without them. If that is impossible, the loss counts as the datacenter's own.
 */
async function isFallOfOwnRecords(
  lost: LostCount,
  observation: Observation,
  usualCounts: UsualCounts,
): Promise<boolean> {
  const { name, usual, left } = lost;
  const { snapshot, primary, percent } = observation;
  const folder = parseCountedFolder(name);
  if (folder === "") return true;
  // Besides all keys, the deletion check only counts types that a primary replicates.
  if (snapshot === null) return primary === null;
  const lastFullSnapshot = await usualCounts.findSnapshotBeforeFall(observation, [lost], observation.at);
  const index = await observation.open(lastFullSnapshot?.id ?? null);
  if (index === null) return true;
  if (folder !== null) return isFallOfWatchableKeys(index, folder, observation).catch(() => true);
  const foreignCount = await countPeerOrReplicatedRecords(index, name, primary).catch(() => 0);
  if (foreignCount === 0) return true;
  const ownLeft = Math.max(0, left - (await countPeerOrReplicatedRecords(snapshot.index, name, primary)));
  return isLargeFall((lastFullSnapshot?.counts[name] ?? usual) - foreignCount, ownLeft, percent);
}

/** The stored count of a watched folder includes the keys that are never watched, so its other keys have to show the fall. */
async function isFallOfWatchableKeys(
  index: ContentsIndex,
  folder: string,
  { inventory, percent }: Observation,
): Promise<boolean> {
  const presentKeys = (await inventory.readNames("kv")) ?? toNameSet();
  const keyPath = toFolderKeyPath(folder);
  const watchable = createMissingKeyFinder(index, (key) => isWatchableKey(toRawKeyName(key)));
  const { count, of } = await watchable.count(keyPath);
  const left = await watchable.where((key) => isKeyInNameSet(presentKeys, key)).count(keyPath);
  return count === of || isLargeFall(count, left.count, percent);
}
