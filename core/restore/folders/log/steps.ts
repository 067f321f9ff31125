import { ignoreDamagedIndex } from "#core/engine/archive/contents-index/index.ts";
import { createPublicError } from "#core/kernel/errors.ts";
import { findFolderToken } from "#core/kernel/operations/operation.ts";
import type { FolderChanges, FolderSnapshotRow } from "../contract.ts";
import type { FolderStore, LoggedSnapshot } from "../store.ts";
import {
  compareFolderVersions,
  compareIndexedFolders,
  countDifferences,
  type FolderVersions,
  type KeyPageQuery,
  readFolderVersions,
} from "./key-changes.ts";
import { type LogRequest, openLoggedIndex } from "./request.ts";
import { noFolderChanges, toFolderChanges, type ValueDeps } from "./values.ts";

export type StepDeps = ValueDeps & { store: FolderStore };
/** A snapshot that could be read, with the totals of the folder in it. */
export type ReadSnapshot = LoggedSnapshot & { keys: number; valueBytes: number };

/** Builds the rows of snapshots for one request. */
export async function createStepReader(deps: StepDeps, request: LogRequest, live: FolderVersions | null) {
  const { folder, caller } = request;
  const liveBytes = [...(live?.values() ?? [])].reduce((sum, { valueBytes }) => sum + valueBytes, 0);
  const token = findFolderToken(caller);
  const ownRequests =
    token &&
    new Map(
      (await deps.store.listSnapshotRequests(token.tokenId, new Date(0))).map((row) => [row.snapshotId, row]),
    );

  /** A folder's token only learns what it has said itself, also of a shared snapshot. */
  function readOrigin({
    id,
    note,
    byName,
    source,
  }: LoggedSnapshot): Pick<FolderSnapshotRow, "note" | "byName" | "source"> {
    const origin = ownRequests === null ? { note, byName } : ownRequests.get(id);
    return origin === undefined
      ? { note: null, byName: null, source: null }
      : { note: origin.note, byName: origin.byName, source };
  }

  async function isSameAsNow(snapshot: ReadSnapshot): Promise<boolean> {
    if (live === null || snapshot.keys !== live.size || snapshot.valueBytes !== liveBytes) return false;
    const index = await openLoggedIndex(deps, snapshot);
    const versions = index && (await readFolderVersions(index, folder).catch(ignoreDamagedIndex));
    return (
      versions !== null &&
      countDifferences(compareFolderVersions(versions, live, { after: "", limit: 0 })) === 0
    );
  }

  return {
    hasReadableNote: (snapshot: LoggedSnapshot): boolean => Boolean(readOrigin(snapshot).note),

    /** @throws AppError `conflict` if an index is gone, which could be read a moment ago. */
    async readChanges(
      before: LoggedSnapshot,
      after: LoggedSnapshot,
      query: KeyPageQuery,
    ): Promise<FolderChanges> {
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
      return toFolderChanges(deps, request, { before, after }, page);
    },

    async toRow(
      snapshot: ReadSnapshot,
      before: LoggedSnapshot | undefined,
      changes = noFolderChanges,
    ): Promise<FolderSnapshotRow> {
      const { id, takenAt, keys } = snapshot;
      return {
        type: "snapshot",
        id,
        at: takenAt.toISOString(),
        before:
          before === undefined ? null : { snapshotId: before.id, takenAt: before.takenAt.toISOString() },
        ...changes,
        keyCount: keys,
        isSameAsNow: await isSameAsNow(snapshot),
        ...readOrigin(snapshot),
      };
    },
  };
}
