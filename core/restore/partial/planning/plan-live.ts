import { splitIntoBatches } from "#core/kernel/collections/split-into-batches.ts";
import { plannedBytesMax, plannedKeysMax, transactionOpsMax } from "../contract.ts";
import type { LiveKvEntry } from "../keys/kv-json.ts";
import { streamLiveKeys } from "../keys/list-keys.ts";
import { isLock } from "../keys/locks.ts";
import { type PlanConnection, readLiveKeys } from "../keys/read-keys.ts";
import type { PlanValueSink } from "../plan-files/files.ts";
import type { StoredPlanValue } from "../plan-files/plan-item.ts";
import { keyToLatin1, latin1ToKey, type PlanChoice } from "../selection/selection.ts";
import {
  createSelectionTooLargeError,
  hashPlanValue,
  type SelectedSnapshotData,
  type SnapshotKeyToRestore,
} from "./plan-archive.ts";

/** The current state of a wanted key in the datacenter. */
type LiveMatch = {
  index: number;
  bytes: number;
  digest: string;
  flags: string;
  parts: string[];
  isLock: boolean;
  /** Whether a session holds it. */
  isHeld: boolean;
  /** null if nothing differs. */
  before: StoredPlanValue | null;
};
export type LiveKeys = {
  matches: Map<string, LiveMatch>;
  /** Keys that the token can't read. They can't be planned. */
  hidden: Set<string>;
  /** Keys whose names this Consul refuses. */
  refused: Set<string>;
  /** Existing keys that were only selected in case they are missing. */
  left: Set<string>;
  /** The number of live keys under the selected prefixes that aren't in the snapshot. */
  liveOnly: number;
  /** For a revert, those keys by name instead, because it deletes them. */
  additions: Map<string, Pick<LiveMatch, "index" | "digest" | "flags" | "isLock">>;
};

/**
 * Reads the current state of the selected keys: prefixes as lists, and then single keys that were missing there. Consul
 * silently leaves out keys that the token can't read, and those don't count as new. If a value would change, its
 * previous value goes into the plan's file.
 */
export async function readSelectedLiveKeys(
  reading: PlanConnection,
  choice: PlanChoice,
  wanted: SelectedSnapshotData,
  plan: PlanValueSink,
): Promise<LiveKeys> {
  const liveKeys: LiveKeys = {
    matches: new Map(),
    hidden: new Set(),
    refused: new Set(),
    left: new Set(),
    liveOnly: 0,
    additions: new Map(),
  };
  let plannedBytes = 0;
  const compareKeyAndSaveLiveValue = (
    name: string,
    snapshotKey: SnapshotKeyToRestore,
    live: LiveKvEntry,
  ): void => {
    if (!choice.mayChange(name)) {
      liveKeys.left.add(name);
      return;
    }
    const parts: string[] = [];
    const digest = hashPlanValue(live.value);
    if (digest !== snapshotKey.digest) parts.push("value");
    if (live.flags !== snapshotKey.flags) parts.push("flags");
    plannedBytes += parts.length > 0 ? live.value.length : 0;
    if (plannedBytes > plannedBytesMax) throw createSelectionTooLargeError();
    const before = parts.length === 0 ? null : { at: plan.add(live.value), flags: live.flags };
    liveKeys.matches.set(name, {
      index: live.index,
      bytes: live.value.length,
      digest,
      flags: live.flags,
      parts,
      before,
      isLock: isLock(live),
      isHeld: live.session !== "",
    });
  };

  let revertedBytes = wanted.keys.values().reduce((sum, { bytes }) => sum + bytes, 0);
  const addAddition = (name: string, live: LiveKvEntry): void => {
    const { additions } = liveKeys;
    const { index, flags, value } = live;
    additions.set(name, { index, digest: hashPlanValue(value), flags, isLock: isLock(live) });
    revertedBytes += live.value.length;
    if (wanted.keys.size + additions.size > plannedKeysMax || revertedBytes > plannedBytesMax)
      throw createSelectionTooLargeError();
  };

  const isRevert = choice.revert !== null;
  const deleted = new Set(choice.deletions.keys.map(keyToLatin1));
  for (const prefix of choice.prefixes) {
    for await (const { name, live } of streamLiveKeys(reading, prefix, { needsAllKeys: isRevert })) {
      const snapshotKey = wanted.keys.get(name);
      if (snapshotKey !== undefined) compareKeyAndSaveLiveValue(name, snapshotKey, live);
      else if (isRevert) addAddition(name, live);
      else if (choice.wantsKey(name) && !deleted.has(name)) liveKeys.liveOnly += 1;
      if (plan.isFull()) await plan.flush();
    }
  }
  const unlistedNames = [...wanted.keys.keys()].filter(
    (name) => !liveKeys.matches.has(name) && !liveKeys.left.has(name),
  );
  for (const names of splitIntoBatches(unlistedNames, transactionOpsMax)) {
    const answers = await readLiveKeys(reading, names.map(latin1ToKey));
    for (const [at, name] of names.entries()) {
      const live = answers[at] ?? "hidden";
      const snapshotKey = wanted.keys.get(name);
      if (live === "hidden") liveKeys.hidden.add(name);
      else if (live === "refused") liveKeys.refused.add(name);
      else if (live !== "absent" && snapshotKey !== undefined)
        compareKeyAndSaveLiveValue(name, snapshotKey, live);
    }
    await plan.flush();
  }
  return liveKeys;
}
