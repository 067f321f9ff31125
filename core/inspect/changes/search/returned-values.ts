// The rule for lost keys whose names exist again, and that Snapkeep hasn't restored.
import {
  compareKeyValues,
  createMissingKeyFinder,
  createNameSet,
  findVaultPaths,
  isKeyInNameSet,
  type NameSet,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { TrackedLoss } from "../losses/loss.ts";
import { excludeKeys, intersectKeys, noKeys, toNameSet } from "../losses/missing.ts";
import { toFolderKeyPath } from "../losses/missing-parts.ts";
import { isLossIntended } from "../losses/state.ts";
import type { LossStore, SearchableSnapshot } from "../losses/store.ts";
import type { Observation } from "./observation.ts";

export type ValueStore = Pick<LossStore, "findGoodSnapshot" | "findLatestTakenUntil">;

/** The keys in neither list are back. `isByName`: the name was enough for some of those. */
type ReturnedKeys = { uncomparedKeys: Buffer; rewrittenKeys: Buffer; isByName: boolean };

/** A key is back if it has its old value, or if that value says nothing about it. Only a snapshot shows values. */
export async function judgeReturnedKeys(
  keys: Buffer,
  loss: TrackedLoss,
  observation: Observation,
  store: ValueStore,
): Promise<ReturnedKeys> {
  const allBack = { uncomparedKeys: noKeys, rewrittenKeys: noKeys, isByName: keys.length > 0 };
  if (keys.length === 0 || isLossIntended(loss)) return allBack;
  const source = loss.snapshotId === null ? null : await store.findGoodSnapshot(loss.snapshotId);
  if (source === null) return allBack;

  const knownRewritten = loss.missing?.rewrittenKeys;
  const uncomparedKeys = excludeKeys(keys, knownRewritten);
  const { snapshot, seenAt } = observation;
  const complete = snapshot && (await observation.open(source.id, true));
  if (snapshot === null || complete === null)
    return { uncomparedKeys, rewrittenKeys: intersectKeys(keys, knownRewritten), isByName: false };

  const { same, different } = await compareKeyValues(complete, snapshot.index, toNameSet(keys));
  const others = await excludeVaultKeys(different, complete);
  // A heartbeat has changed again since its return, and in both intervals before its loss.
  const seenBefore = toNameSet(intersectKeys(others, knownRewritten));
  const changedAgain = await findChangingKeys(seenBefore, { ...snapshot, seenAt }, 1, observation, store);
  const heartbeats = await findChangingKeys(changedAgain, source, 2, observation, store);
  const rewrittenKeys = heartbeats.findMissingHashes(intersectKeys(keys, others));
  const isByName = same.findMissingHashes(keys).length > rewrittenKeys.length;
  return { uncomparedKeys: noKeys, rewrittenKeys, isByName };
}

/** Vault encrypts a value anew with each write, and single keys of an earlier state would damage its storage. */
export async function excludeVaultKeys(names: NameSet, index: ContentsIndex): Promise<NameSet> {
  if (names.size() === 0) return names;
  const storages = [...(await findVaultPaths(index))].map(toFolderKeyPath);
  const vaultKeys = await createMissingKeyFinder(index, (key) => isKeyInNameSet(names, key)).readNameHashes(
    storages,
  );
  return toNameSet(excludeKeys(names, vaultKeys));
}

/** The keys that changed in each of the last intervals before a snapshot. What Snapkeep has restored is no change. */
export async function findChangingKeys(
  names: NameSet,
  snapshot: SearchableSnapshot,
  intervalCount: number,
  observation: Observation,
  store: ValueStore,
): Promise<NameSet> {
  let changed = names;
  let later = snapshot;
  for (let interval = 0; interval < intervalCount && changed.size() > 0; interval += 1) {
    const earlier = await store.findLatestTakenUntil(observation, later.seenAt.getTime() - 1);
    if (earlier === null) return createNameSet();
    const ownWrites = await observation.readEarlierWrites(earlier, later.takenAt);
    const before = await observation.open(ownWrites.baseId);
    const after = await observation.open(later.id);
    if (before === null || after === null) return createNameSet();
    const unwritten = toNameSet(ownWrites.keys.findMissingHashes(changed.hashes()));
    changed = (await compareKeyValues(before, after, unwritten)).different;
    later = earlier;
  }
  return changed;
}
