import { ignoreDamagedIndex } from "#core/engine/archive/contents-index/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { createPublicError } from "#core/kernel/errors.ts";
import type { FolderSnapshotRow } from "../contract.ts";
import type { FolderStore, LoggedSnapshot } from "../store.ts";
import {
  compareIndexedFolders,
  type DifferencePage,
  type FolderVersions,
  isSameAsLive,
  type KeyPageQuery,
} from "./key-changes.ts";
import { readOrigins } from "./origins.ts";
import { type LogRequest, openLoggedIndex } from "./request.ts";
import { noFolderChanges, toFolderChanges, type ValueDeps } from "./values.ts";

export type StepDeps = ValueDeps & { store: FolderStore };
/** A snapshot that could be read, with the totals of the folder in it. */
export type ReadSnapshot = LoggedSnapshot & { keys: number; valueBytes: number };

export type StepReader = Awaited<ReturnType<typeof createStepReader>>;

/** Builds the rows of these snapshots for one request. */
export async function createStepReader(
  deps: StepDeps,
  request: LogRequest,
  snapshots: readonly LoggedSnapshot[],
  live: FolderVersions | null,
) {
  const { folder } = request;
  const liveKeys = [...(live?.values() ?? [])].filter(({ isLock }) => !isLock);
  const liveBytes = sumField(liveKeys, "valueBytes");
  const findOrigin = await readOrigins(deps.store, request, snapshots);

  async function isSameAsNow(snapshot: ReadSnapshot): Promise<boolean> {
    // The totals of a snapshot include its locks.
    if (live === null || snapshot.keys < liveKeys.length || snapshot.valueBytes < liveBytes) return false;
    const index = await openLoggedIndex(deps, snapshot);
    return (
      (index && (await isSameAsLive(index, folder, live, liveKeys.length).catch(ignoreDamagedIndex))) ?? false
    );
  }

  return {
    findOrigin,

    /** @throws AppError `conflict` if an index is gone, which could be read a moment ago. */
    async compare(
      before: LoggedSnapshot,
      after: LoggedSnapshot,
      query: KeyPageQuery,
    ): Promise<DifferencePage> {
      const earlierIndex = await openLoggedIndex(deps, before);
      const laterIndex = await openLoggedIndex(deps, after);
      const page =
        earlierIndex &&
        laterIndex &&
        (await compareIndexedFolders([earlierIndex, laterIndex], folder, query).catch(ignoreDamagedIndex));
      if (page === null)
        throw createPublicError(
          "conflict",
          `Snapshot ${before.id} or ${after.id} can't be read any more. Try again.`,
        );
      return page;
    },

    async toRow(
      snapshot: ReadSnapshot,
      before: LoggedSnapshot | undefined,
      page: DifferencePage | undefined,
    ): Promise<FolderSnapshotRow> {
      const { id, takenAt, keys } = snapshot;
      return {
        type: "snapshot",
        id,
        at: takenAt.toISOString(),
        before:
          before === undefined ? null : { snapshotId: before.id, takenAt: before.takenAt.toISOString() },
        follows: null,
        ...(before === undefined || page === undefined
          ? noFolderChanges
          : await toFolderChanges(deps, request, { before, after: snapshot }, page)),
        keyCount: keys,
        isSameAsNow: await isSameAsNow(snapshot),
        ...findOrigin(snapshot),
      };
    },
  };
}
