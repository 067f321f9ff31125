import type { MissingPart } from "#core/inspect/changes/contract.ts";
import { getLargestLossParts, type StoredLoss } from "#core/inspect/changes/index.ts";
import { groupBy } from "#core/kernel/collections/group-by.ts";
import type { WrittenItem } from "#core/restore/partial/index.ts";
import type { ConditionContext } from "../conditions/condition.ts";

/** A loss counts the sources and services of these one by one, and a plan writes their whole entry. */
const entryKinds: readonly string[] = ["config-entry", "intention"];

function isItemInLossPart({ kind, place }: MissingPart, item: WrittenItem): boolean {
  if (entryKinds.includes(kind)) return entryKinds.includes(item.kind);
  if (kind !== item.kind) return false;
  if (place === null || place.keyId === item.id) return true;
  const folder = Buffer.from(place.keyId, "base64url");
  return place.isFolder && Buffer.from(item.id, "base64url").subarray(0, folder.length).equals(folder);
}

/**
 * Whether Snapkeep has written all the records of an ended loss. A loss only follows names, so it also ends when an
 * application writes its defaults under them.
 */
export async function wasLossRestoredBySnapkeep(
  loss: StoredLoss,
  { ask, nowMs }: ConditionContext,
): Promise<boolean> {
  if (loss.restoredBy !== null) return true;
  const kinds = [...groupBy(getLargestLossParts(loss), ({ kind }) => kind)].map(([kind, parts]) => ({
    parts,
    needed: entryKinds.includes(kind) ? 1 : parts.reduce((sum, { count }) => sum + count, 0),
    writtenIds: new Set<string>(),
  }));
  for await (const item of ask.ownWrites.readRestoredItems(loss, loss.startedAt, new Date(nowMs)))
    for (const { parts, writtenIds } of kinds)
      if (parts.some((part) => isItemInLossPart(part, item))) writtenIds.add(item.id);
  return kinds.length > 0 && kinds.every(({ needed, writtenIds }) => writtenIds.size >= needed);
}
