import { plannedBytesMax, transactionOpsMax } from "../contract.ts";
import { hasNoReplacementCharacter, shortenKeyPrefix, toListPath } from "../keys/keys.ts";
import { type LiveKvEntry, parseKvEntry } from "../keys/kv-json.ts";
import { isLock } from "../keys/locks.ts";
import { isPathRefused, isPermissionDenied, type PlanConnection, readLiveKeys } from "../keys/read-keys.ts";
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
export type LiveMatch = {
  index: number;
  bytes: number;
  parts: string[];
  isLock: boolean;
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
};

const listing = {
  itemBytesMax: 64 * 1024 * 1024,
  // A leader with a million keys needs some time before its first byte.
  firstByteTimeoutMs: 120_000,
  idleTimeoutMs: 60_000,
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
    if (live.value.length !== snapshotKey.bytes || hashPlanValue(live.value) !== snapshotKey.digest)
      parts.push("value");
    if (live.flags !== snapshotKey.value.flags) parts.push("flags");
    plannedBytes += parts.length > 0 ? live.value.length : 0;
    if (plannedBytes > plannedBytesMax) throw createSelectionTooLargeError();
    const before = parts.length === 0 ? null : { at: plan.add(live.value), flags: live.flags };
    liveKeys.matches.set(name, {
      index: live.index,
      bytes: live.value.length,
      parts,
      before,
      isLock: isLock(live),
    });
  };

  const deleted = new Set(choice.deletions.keys.map(keyToLatin1));
  for (const prefix of choice.prefixes) {
    for await (const { name, live } of streamLiveKeys(reading, prefix)) {
      const snapshotKey = wanted.keys.get(name);
      if (snapshotKey !== undefined) compareKeyAndSaveLiveValue(name, snapshotKey, live);
      else if (choice.wantsKey(name) && !deleted.has(name)) liveKeys.liveOnly += 1;
      if (plan.isFull()) await plan.flush();
    }
  }
  const unlistedNames = [...wanted.keys.keys()].filter(
    (name) => !liveKeys.matches.has(name) && !liveKeys.left.has(name),
  );
  for (let from = 0; from < unlistedNames.length; from += transactionOpsMax) {
    const names = unlistedNames.slice(from, from + transactionOpsMax);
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

export async function* streamLiveKeys(reading: PlanConnection, prefix: string) {
  const { client, datacenter, token, signal } = reading;
  for (let head = latin1ToKey(prefix); ; head = shortenKeyPrefix(head)) {
    const path = `${toListPath(head)}?recurse=&dc=${encodeURIComponent(datacenter)}&consistent=`;
    try {
      for await (const text of client.getItems(path, { token, signal, ...listing })) {
        const { key, live } = parseKvEntry(text);
        const name = keyToLatin1(Buffer.from(key));
        if (hasNoReplacementCharacter(key) && name.startsWith(prefix)) yield { name, live };
      }
      return;
    } catch (error) {
      // With `acl.enable_key_list_policy`, a token can have the permission to read keys but not to list them.
      if (isPermissionDenied(error)) return;
      if (!isPathRefused(error) || head.length === 0) throw error;
    }
  }
}
