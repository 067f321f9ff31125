import type { LastingRecordCounts, NameSet } from "#core/engine/archive/changes/index.ts";
import type { ReplicatingDatacenter } from "#core/engine/archive/compare/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DatacenterInventory } from "../losses/inventory.ts";
import type { SearchableSnapshot } from "../losses/store.ts";

export type OpenSnapshot = { id: string; takenAt: Date; index: ContentsIndex };

/** What users have deleted through Snapkeep, and therefore on purpose. */
export type OwnDeletions = { keys: NameSet; identities: ReadonlySet<string> };

/** A full restore, or its rollback. */
export type OwnRestore = { id: string; snapshotId: string };

/** The keys that Snapkeep has written or deleted, and the types of the other records. */
export type OwnWrittenNames = { keys: NameSet; kinds: ReadonlySet<string> };
/** What each partial restore has written, and what undos have taken back without a later restore. */
export type OwnPartialWrites<Source = { snapshotId: string }> = {
  /** `created`: what didn't exist before. */
  restores: readonly (OwnWrittenNames & Source & { created: OwnDeletions })[];
  /**
   * `deleted`: what the undone restores had created. `restoredAt`: when the first of them was applied. `restoredIds`: Consul
   * gives some restored records a new ID.
   */
  undone:
    | (OwnWrittenNames & {
        deleted: OwnDeletions;
        restoredAt: Date;
        restoredIds: { oldId: string; newId: string }[];
      })
    | null;
};

/** A datacenter as one snapshot or one deletion check shows it, with all that is needed to judge it. */
export type Observation = Datacenter & {
  clusterName: string;
  percent: number;
  watchedFolders: readonly string[];
  /** The datacenter that replicates records to this one, if Snapkeep checks it. */
  primary: ReplicatingDatacenter | null;
  /** Its moment, by the wall clock and by the time that Snapkeep has been running. */
  at: Date;
  seenAt: Date;
  /** null: it is from the deletion check. */
  snapshot: OpenSnapshot | null;
  inventory: DatacenterInventory;
  counts: LastingRecordCounts;
  /**
   * What the datacenter should have: the snapshot before, or the one that was restored since. null: there is none, or
   * its index can't be read. Then only the counts show a loss.
   */
  base: (OpenSnapshot & SearchableSnapshot & { counts: LastingRecordCounts }) | null;
  baseInventory: DatacenterInventory | null;
  /** What Snapkeep has done since the snapshot before. */
  restore: OwnRestore | null;
  deleted: OwnDeletions | null;
  /** `takenAt`: of the restored snapshot. */
  partial: OwnPartialWrites<{ takenAt: Date | null }>;
  /** What Snapkeep has done between two earlier snapshots. `baseId`: the first one, or the one that was restored since. */
  readEarlierWrites: (
    from: SearchableSnapshot,
    until: Date,
  ) => Promise<{ baseId: string | null; keys: NameSet }>;
  /** @param mayMake whether a missing index is created from the archive */
  open: (snapshotId: string | null, mayMake?: boolean) => Promise<ContentsIndex | null>;
};
