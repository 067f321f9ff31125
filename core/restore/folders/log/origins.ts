import { isInFolders, listEnclosingFolders } from "#core/kernel/consul/key-folders.ts";
import type { FolderSnapshotRow } from "../contract.ts";
import type { FolderStore, LoggedSnapshot } from "../store.ts";
import type { LogRequest } from "./request.ts";

type Origin = Pick<FolderSnapshotRow, "note" | "byName" | "source" | "isForFolder">;
type OriginFinder = (snapshot: LoggedSnapshot) => Origin;

const hiddenOrigin: Origin = { note: null, byName: null, source: null, isForFolder: false };

/** A request counts if it was for the folder or a folder around it. A confined caller only learns of those for their own. */
const listCountedFolders = ({ folder, ownFolders }: LogRequest): string[] =>
  listEnclosingFolders(folder).filter((name) => ownFolders === null || isInFolders(name, ownFolders));

/** The latest snapshot before this one that was taken for the folder. */
export const findEarlierFolderSnapshot = (
  store: FolderStore,
  request: LogRequest,
  { takenAt }: LoggedSnapshot,
): Promise<LoggedSnapshot | null> =>
  store.findRequestedSnapshot(request.dc, { folders: listCountedFolders(request), before: takenAt });

/**
 * Who took each snapshot, and why. A snapshot that was only taken for other folders has no origin here, because its note
 * would seem to explain this folder's changes. One that was taken for no folder belongs to the whole datacenter.
 */
export async function readOrigins(
  store: FolderStore,
  request: LogRequest,
  snapshots: readonly LoggedSnapshot[],
): Promise<OriginFinder> {
  const folders = listCountedFolders(request);
  const rows = await store.listRequestsOfSnapshots(snapshots.map(({ id }) => id));
  const rowsBySnapshotId = Map.groupBy(rows, ({ snapshotId }) => snapshotId);
  return ({ id, note, byName, source }) => {
    const snapshotRows = rowsBySnapshotId.get(id) ?? [];
    if (snapshotRows.length === 0 && request.ownFolders === null)
      return { note, byName, source, isForFolder: false };
    const folderRow = snapshotRows
      .filter((row) => folders.includes(row.folder))
      .toSorted((a, b) => a.at.getTime() - b.at.getTime())
      .at(-1);
    return folderRow === undefined
      ? hiddenOrigin
      : { note: folderRow.note, byName: folderRow.byName, source, isForFolder: true };
  };
}
