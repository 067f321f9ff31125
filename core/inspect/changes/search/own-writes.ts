// Which records of a loss Snapkeep has written itself since the previous snapshot.
import { type NameSet, readIndexKeyNames, readIndexRecords } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import {
  findStillMissing,
  intersectMissing,
  type MissingRecordSet,
  mergeMissing,
  subtractMissing,
  toKeySet,
  toNameSet,
} from "../losses/missing.ts";
import { individuallyTrackedKinds } from "./absent-records.ts";
import type { Observation, OwnDeletions, OwnWrittenNames } from "./observation.ts";

/** Whether Snapkeep may have taken records away since the previous snapshot. */
export const hasOwnRemovals = ({ restore, partial, deleted }: Observation): boolean =>
  restore !== null ||
  partial.undone !== null ||
  (deleted !== null && deleted.keys.size() + deleted.identities.size > 0);

export const collectWrittenKeys = ({ restores, undone }: Observation["partial"]): NameSet =>
  toNameSet(undone?.keys, ...restores.map(({ keys }) => keys));

export function selectDeletedRecords(
  missing: MissingRecordSet,
  deleted: OwnDeletions | null,
): MissingRecordSet {
  if (deleted === null) return mergeMissing();
  return intersectMissing(missing, {
    ...toKeySet(deleted.keys.hashes()),
    records: missing.records.filter(({ identity }) => deleted.identities.has(identity)),
  });
}

/** Leaves out the keys and records that a snapshot has. */
export async function excludeSnapshotRecords(
  deleted: OwnDeletions,
  index: ContentsIndex,
): Promise<OwnDeletions> {
  const identities = new Set(deleted.identities);
  if (identities.size > 0)
    for (const kind of individuallyTrackedKinds)
      for await (const { identity } of readIndexRecords(index, kind)) identities.delete(identity);
  const keys = (await readIndexKeyNames(index)).findMissingHashes(deleted.keys.hashes());
  return { keys: toNameSet(keys), identities };
}

/** A record can come back with a new ID, so only its type counts. A plan writes an item with its config entry. */
export function selectWrittenRecords(
  missing: MissingRecordSet,
  written: OwnWrittenNames | null,
): MissingRecordSet {
  if (written === null) return mergeMissing();
  const { keys, kinds } = written;
  return intersectMissing(missing, {
    ...missing,
    keys: keys.hashes(),
    records: missing.records.filter(
      ({ kind, isItem }) => kinds.has(kind) || (isItem && kinds.has("config-entry")),
    ),
    shortfalls: missing.shortfalls.filter(({ kind }) => kinds.has(kind)),
  });
}

/** Whether a snapshot of this time has keys of the loss with other values. */
export const showsRewrittenKeys = ({ rewrittenPeriod }: MissingRecordSet, takenAt: Date | null): boolean =>
  rewrittenPeriod !== undefined &&
  takenAt !== null &&
  takenAt.getTime() >= rewrittenPeriod.fromMs &&
  takenAt.getTime() <= rewrittenPeriod.untilMs;

/**
 * Leaves out what Snapkeep has restored, from whichever snapshot the user chose. A snapshot with the other values doesn't
 * count, or a rollback to an application's defaults would end their loss.
 * @param returned the records of `missing` whose names exist again
 */
export async function excludeRestored(
  returned: MissingRecordSet,
  missing: MissingRecordSet,
  { restore, base, baseInventory, partial }: Observation,
): Promise<MissingRecordSet> {
  let others = returned;
  if (restore !== null && !showsRewrittenKeys(missing, base?.takenAt ?? null))
    others = baseInventory === null ? mergeMissing() : (await findStillMissing(others, baseInventory)).left;
  for (const written of partial.restores)
    if (!showsRewrittenKeys(missing, written.takenAt))
      others = subtractMissing(others, selectWrittenRecords(others, written));
  return others;
}
