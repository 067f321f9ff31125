import type { RecordCounts } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { LossKind, LossLevel } from "../names.ts";
import type { Lost } from "../rule.ts";
import type { Absent, OwnDeletions } from "./find-absent.ts";
import { countedAs, countedFolder, levelOf, type StoredLoss } from "./loss.ts";
import type { Missing } from "./missing.ts";
import { overlap, toFolder } from "./missing-parts.ts";
import type { Sight } from "./sight.ts";

/** One comparison of a datacenter with the snapshot before. */
export type Look = Datacenter & {
  clusterName: string;
  percent: number;
  watchedFolders: readonly string[];
  /** The moment of the sight, by the wall clock and by the time that Snapkeep has been running. */
  at: Date;
  seenAt: Date;
  /** null: the sight is from the live check. */
  snapshotId: string | null;
  sight: Sight;
  counts: RecordCounts;
  /** null: there is no such snapshot, or its index can't be read. Then only the counts show a loss. */
  base: { id: string; takenAt: Date; index: ContentsIndex; counts: RecordCounts } | null;
  /** The deletions since the snapshot before. null: they are unknown. */
  deleted: OwnDeletions | null;
  /** @param mayMake whether a missing index is created from the archive */
  open: (snapshotId: string | null, mayMake?: boolean) => Promise<ContentsIndex | null>;
};

/** A loss with its exact records. They are unknown until the index of its snapshot was read. */
export type Followed = StoredLoss & { missing: Missing | null };

export const levelNow = (loss: Followed): LossLevel =>
  levelOf({
    ...loss,
    isWatched: (loss.missing?.watchedKeys.length ?? 0) > 0,
    isNeeded: loss.missing?.records.some(({ isNeeded }) => isNeeded) ?? false,
  });

export const foldersOf = (falls: readonly Lost[]) =>
  falls.flatMap(({ name }) => countedFolder(name) ?? []).map(toFolder);

export const hasFallen = (falls: readonly Lost[], { kind }: { kind: LossKind }): boolean =>
  falls.some(({ name }) => name === countedAs(kind));

/** The absent records in the folders and types of a loss's parts or, if it has none yet, of its falls. */
export async function absentWithin(
  absent: Absent,
  { parts, falls }: StoredLoss,
  { watchedFolders }: Look,
): Promise<Missing> {
  const keyPaths = parts.length > 0 ? parts.flatMap((part) => part.place ?? []) : foldersOf(falls);
  const isWithin = (one: { kind: LossKind }) =>
    hasFallen(falls, one) || parts.some(({ kind }) => kind === one.kind);
  const watched = watchedFolders
    .map(toFolder)
    .flatMap((folder) =>
      keyPaths
        .filter((one) => overlap(one, folder))
        .map((one) => (one.text.length > folder.text.length ? one : folder)),
    );
  return {
    keys: await absent.keysIn(keyPaths),
    watchedKeys: await absent.keysIn(watched),
    records: absent.records.filter(isWithin),
    shortfalls: absent.shortfalls.filter(isWithin),
  };
}
