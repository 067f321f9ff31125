import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import type { KvRecord } from "#core/engine/archive/index.ts";
import type { PlanValueSink } from "../plan-files/files.ts";
import type { StoredPlanValue } from "../plan-files/plan-item.ts";
import { keyToLatin1 } from "../selection/selection.ts";
import { isEnterpriseOnly, type SelectedSnapshotData, visitArchive } from "./plan-archive.ts";
import type { LiveKeys } from "./plan-live.ts";

export type SavedValues = { require: (name: string) => StoredPlanValue };

/**
 * Adds the snapshot's values to the plan's file, for the keys that are missing in the datacenter or differ there. The
 * archive is read again for those that didn't fit in memory.
 * @throws AppError `archive_invalid`
 */
export async function saveDifferingValues(
  { archive, wanted, live }: { archive: StoredArchive; wanted: SelectedSnapshotData; live: LiveKeys },
  plan: PlanValueSink,
  signal: AbortSignal,
): Promise<SavedValues> {
  const valuesByName = new Map<string, StoredPlanValue>();
  const uncachedNames = new Set<string>();
  for (const [name, { value, flags }] of wanted.keys) {
    const isLeftOut = live.hidden.has(name) || live.refused.has(name) || live.left.has(name);
    if (isLeftOut || live.matches.get(name)?.before === null) continue;
    if (value === null) uncachedNames.add(name);
    else valuesByName.set(name, { at: plan.add(value), flags });
    if (plan.isFull()) await plan.flush();
  }
  const saveIfUncached = (record: KvRecord): void => {
    const name = keyToLatin1(record.key);
    if (isEnterpriseOnly(record) || !uncachedNames.has(name)) return;
    // Copied, because the reader reuses the buffer after this call.
    const value = Buffer.from(record.value ?? new Uint8Array());
    valuesByName.set(name, { at: plan.add(value), flags: String(record.flags) });
  };
  if (uncachedNames.size > 0) await visitArchive(archive, { kv: saveIfUncached }, plan, signal);
  return {
    require(name) {
      const value = valuesByName.get(name);
      if (value === undefined) throw new Error("The plan lacks the value of a key that it writes.");
      return value;
    },
  };
}
