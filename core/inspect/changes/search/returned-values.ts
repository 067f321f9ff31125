// The rule for lost keys whose names exist again, and that Snapkeep hasn't restored.
import {
  compareKeyValues,
  createMissingKeyFinder,
  findVaultPaths,
  isKeyInNameSet,
  type NameSet,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { TrackedLoss } from "../losses/loss.ts";
import { intersectKeys, noKeys, toNameSet } from "../losses/missing.ts";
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

  const knownRewritten = toNameSet(loss.missing?.rewrittenKeys ?? noKeys);
  const uncomparedKeys = knownRewritten.findMissingHashes(keys);
  const { snapshot } = observation;
  const complete = snapshot && (await observation.open(source.id, true));
  if (snapshot === null || complete === null)
    return { uncomparedKeys, rewrittenKeys: intersectKeys(keys, knownRewritten), isByName: false };

  const { same, different } = await compareKeyValues(complete, snapshot.index, toNameSet(keys));
  const newlyRewritten = toNameSet(intersectKeys(uncomparedKeys, different));
  const exempt = await findKeysBackByName(newlyRewritten, { ...source, index: complete }, observation, store);
  const rewrittenKeys = exempt.findMissingHashes(intersectKeys(keys, different));
  const isByName = same.findMissingHashes(keys).length > rewrittenKeys.length;
  return { uncomparedKeys: noKeys, rewrittenKeys, isByName };
}

/** The keys whose values in a snapshot say nothing about them. */
export async function findKeysBackByName(
  names: NameSet,
  source: SearchableSnapshot & { index: ContentsIndex },
  observation: Observation,
  store: ValueStore,
): Promise<NameSet> {
  const exempt = toNameSet(await findVaultKeys(names, source.index));
  exempt.addHashes(await findHeartbeats(names, source, observation, store));
  return exempt;
}

/** Vault encrypts a value anew with each write, and single keys of an earlier state would damage its storage. */
async function findVaultKeys(names: NameSet, index: ContentsIndex): Promise<Buffer> {
  if (names.size() === 0) return noKeys;
  const storages = [...(await findVaultPaths(index))].map(toFolderKeyPath);
  return createMissingKeyFinder(index, (key) => isKeyInNameSet(names, key)).readNameHashes(storages);
}

/** The keys that changed in both intervals before a snapshot. What Snapkeep has restored is no heartbeat. */
async function findHeartbeats(
  names: NameSet,
  source: SearchableSnapshot,
  observation: Observation,
  store: ValueStore,
): Promise<Buffer> {
  let changed = names;
  let later = source;
  for (let interval = 0; interval < 2 && changed.size() > 0; interval += 1) {
    const earlier = await store.findLatestTakenUntil(observation, later.seenAt.getTime() - 1);
    if (earlier === null) return noKeys;
    const ownWrites = await observation.readEarlierWrites(earlier, later.takenAt);
    const before = await observation.open(ownWrites.baseId);
    const after = await observation.open(later.id);
    if (before === null || after === null) return noKeys;
    const unwritten = toNameSet(ownWrites.keys.findMissingHashes(changed.hashes()));
    changed = (await compareKeyValues(before, after, unwritten)).different;
    later = earlier;
  }
  return changed.hashes();
}
