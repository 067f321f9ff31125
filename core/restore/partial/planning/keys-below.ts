import type { KvRecord } from "#core/engine/archive/index.ts";
import { plannedKeysMax } from "../contract.ts";
import { ensureTrailingSlash } from "../keys/keys.ts";
import { isLock } from "../keys/locks.ts";

/** By selected key: the snapshot's keys below it that aren't selected. `count` includes those that `names` has no space for. */
export type KeysBelow = Map<string, { names: string[]; count: number }>;

/** Takes the keys of an archive in Consul's order, in which all names that start with a key directly follow it. */
export function createKeysBelowCollector() {
  const below: KeysBelow = new Map();
  /** The selected keys that the current name starts with. */
  const selectedPrefixes: string[] = [];
  let nameCount = 0;
  return {
    below,
    addKey(name: string, record: KvRecord, isSelected: boolean): void {
      while (!name.startsWith(selectedPrefixes.at(-1) ?? "")) selectedPrefixes.pop();
      if (isSelected) selectedPrefixes.push(name);
      if (isSelected || selectedPrefixes.length === 0 || isLock({ ...record, flags: String(record.flags) }))
        return;
      for (const parent of selectedPrefixes.filter((start) => name.startsWith(ensureTrailingSlash(start)))) {
        const keys = below.getOrInsertComputed(parent, () => ({ names: [], count: 0 }));
        keys.count += 1;
        nameCount += 1;
        if (nameCount <= plannedKeysMax) keys.names.push(name);
      }
    },
  };
}
