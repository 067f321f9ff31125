import { createNameSet, hasKey } from "#core/engine/archive/changes/index.ts";
import { isCutInIndex } from "#core/engine/archive/contents-index/index.ts";
import { listEntryItemNames, type OtherRecord } from "#core/engine/archive/index.ts";
import { AppError, createConflictError } from "#core/kernel/errors.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import type { PartialRestore, PartialRestoreSelection, PlannedSelection } from "../contract.ts";

type ExactRecords = {
  /** The hashes of the keys' names. */
  keys: Buffer;
  /** An item has the identity of its config entry, and its own name last. */
  records: readonly { kind: string; identity: string; names: readonly string[]; isItem?: true }[];
  /** The types of which only the number is known. */
  shortfalls: readonly { kind: string }[];
};
/** `missing` is null if the exact records aren't known. */
export type StoredLossRecords = Datacenter & {
  snapshotId: string | null;
  /** The policies and roles that users have marked as intended in other losses of its cluster. */
  intendedAcls: readonly { id: string; markedAt: Date | null }[];
  hasEnded: boolean;
  markedBy: string | null;
  /** When a user last marked some of its records as intended. */
  partlyMarkedAt: Date | null;
  /** How many of its keys and records exist again, and aren't known to be right. */
  backCount: number;
  missing: ExactRecords | null;
};
export type SnapshotConfigEntry = Pick<OtherRecord, "identity" | "fields">;
export type FindLoss = (id: string) => Promise<StoredLossRecords | null>;

/** Which of the selected records a plan may add for a loss. */
export type LossRecords = {
  hasKey: (key: Uint8Array) => boolean;
  hasRecord: (kind: string, identity: string) => boolean;
  /** Its sources and services among those of a snapshot's config entry. */
  filterEntryItems: (entry: SnapshotConfigEntry) => string[];
  /** Its records other than keys, if they are known. */
  records: ExactRecords["records"];
  /** How many keys the plan's snapshot should have of it. 0 for its own snapshot, which has all. */
  keysToFind: number;
  /**
   * The loss includes issued tokens. It only has their number, so it can't exclude tokens that their issuer has
   * revoked.
   */
  hasIssuedTokens: boolean;
  /** The IDs of the policies and roles that stay deleted, even if one of its records needs them. */
  intendedAclIds: readonly string[];
  /** The plan's notes about the loss. */
  notes: string[];
};

const matchAllOrNone = (isMatch: boolean, ...notes: string[]): LossRecords => ({
  hasKey: () => isMatch,
  hasRecord: () => isMatch,
  filterEntryItems: ({ fields }) => (isMatch ? listEntryItemNames(fields) : []),
  records: [],
  keysToFind: 0,
  hasIssuedTokens: isMatch,
  intendedAclIds: [],
  notes,
});
export const allRecords = matchAllOrNone(true);

const endedNote = "This loss has ended, because its records are back or a user has marked it as intended.";
const olderNote = "The loss refers to another snapshot, so these values may be older than the deleted ones.";
const inexactNote =
  "Snapkeep doesn't know the exact records of this loss, so the plan includes everything that is missing in the selection. Check that none of it was deleted on purpose.";

/** A key that exists again may have an application's default instead of its old value. */
const describeRewrittenRecords = (count: number): string =>
  `The plan leaves out ${formatCountWithNoun(count, "key or record that was", "keys and records that were")} written again. The values may be an application's defaults. To check them, open the snapshot and choose Compare with now.`;

function toLossRecords(loss: StoredLossRecords, snapshotId: string): LossRecords {
  const { hasEnded, missing, intendedAcls } = loss;
  if (hasEnded) return matchAllOrNone(false, endedNote);
  const intendedAclIds = intendedAcls.map(({ id }) => id);
  if (missing === null) {
    const hasRecord = (_: string, identity: string) => !intendedAclIds.includes(identity);
    return { ...matchAllOrNone(true, inexactNote), hasRecord, intendedAclIds };
  }
  const keys = createNameSet();
  keys.addHashes(missing.keys);
  const records = Map.groupBy(
    missing.records,
    ({ kind, identity, isItem }) => `${isItem ? "config-entry" : kind}:${identity}`,
  );
  return {
    hasKey: (key) => hasKey(keys, key),
    hasRecord: (kind, identity) => records.has(`${kind}:${identity}`),
    filterEntryItems({ identity, fields }) {
      const lostRecords = records.get(`config-entry:${identity}`) ?? [];
      const lostNames = new Set(
        lostRecords.filter(({ isItem }) => isItem).flatMap(({ names }) => names.slice(-1)),
      );
      // A loss can't list the items of a very large entry.
      const hasAll = lostRecords.length > 0 && lostNames.size === 0 && isCutInIndex(fields);
      return listEntryItemNames(fields).filter((name) => hasAll || lostNames.has(name));
    },
    records: missing.records,
    keysToFind: loss.snapshotId === snapshotId ? 0 : keys.size(),
    hasIssuedTokens: missing.shortfalls.some(({ kind }) => kind === "acl-token"),
    intendedAclIds,
    notes: [
      ...(loss.snapshotId === snapshotId ? [] : [olderNote]),
      ...(loss.backCount > 0 ? [describeRewrittenRecords(loss.backCount)] : []),
    ],
  };
}

const collectLossIds = (selections: readonly PlannedSelection[]): Set<string> =>
  new Set(selections.flatMap((selection) => ("lossId" in selection && selection.lossId) || []));

/**
 * Checks the losses again before applying, because a plan can be a day old.
 * @param readCreatedAcls the labels of the ACL records that the plan creates, by their ID in the snapshot.
 * @throws AppError `conflict` if a user has since marked one of its losses as intended, or a policy or role that it creates.
 */
export async function assertLossNotMarkedIntended(
  { selections, plannedAt }: Pick<PartialRestore, "selections" | "plannedAt">,
  findLoss: FindLoss,
  readCreatedAcls: () => Promise<ReadonlyMap<string, string>>,
): Promise<void> {
  for (const lossId of collectLossIds(selections)) {
    const { markedBy = null, partlyMarkedAt = null, intendedAcls = [] } = (await findLoss(lossId)) ?? {};
    if (markedBy !== null)
      throw createConflictError(
        `${markedBy} has marked this loss as intended. To restore its records anyway, select them in the snapshot.`,
      );
    if (partlyMarkedAt !== null && partlyMarkedAt > new Date(plannedAt))
      throw createConflictError(
        "A part of this loss was marked as intended after this plan was created. Create a new plan.",
      );
    const newMarks = intendedAcls.filter(
      ({ markedAt }) => (markedAt?.getTime() ?? 0) >= Date.parse(plannedAt),
    );
    if (newMarks.length === 0) continue;
    const createdAcls = await readCreatedAcls();
    const labels = newMarks.map(({ id }) => createdAcls.get(id)).filter((label) => label !== undefined);
    if (labels.length > 0)
      throw createConflictError(
        `The deletion of ${formatShortList(labels)} was marked as intended after this plan was created. Create a new plan.`,
      );
  }
}

/**
 * Reads the losses that selections name.
 * @param datacenters those of the snapshot and the target. The caller may have no access to others.
 * @throws AppError `not_found`
 */
export async function readSelectedLosses(
  { selections, snapshotId }: { selections: readonly PartialRestoreSelection[]; snapshotId: string },
  datacenters: readonly Parameters<typeof toScopeKey>[0][],
  findLoss: FindLoss,
): Promise<Map<string, LossRecords>> {
  const losses = new Map<string, LossRecords>();
  for (const id of collectLossIds(selections)) {
    const loss = await findLoss(id);
    if (loss === null || !datacenters.map(toScopeKey).includes(toScopeKey(loss))) {
      const userMessage = "The selected loss doesn't exist in this datacenter. Reload the list of losses.";
      throw new AppError("not_found", userMessage);
    }
    losses.set(id, toLossRecords(loss, snapshotId));
  }
  return losses;
}
