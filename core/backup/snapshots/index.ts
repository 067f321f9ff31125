export { type ListedArchive, type StoredArchive, verifyStoredArchive } from "./checking/verify-stored.ts";
export type { CopyReader } from "./downloading/remote-archives.ts";
export { isFoundCopy, isFoundCopySql, isUploadSql } from "./found-copy.ts";
export { parseRaftServerIds } from "./history/rows.ts";
export { createSnapshotOperations } from "./operations.ts";
export type { KeptSnapshot } from "./queries/retention-store.ts";
export {
  buildCompletenessSql,
  buildIsUnloadableSql,
  buildNotReplacedByRestoreSql,
  isRequestedForFoldersSql,
  isTakenAfterRestoreSql,
} from "./queries/row-filters.ts";
export { createRestoreAuditTargetLoader } from "./restore-target.ts";
export { createSnapshotService, type SnapshotService } from "./service.ts";
export { createSnapshotStore, listSnapshotDatacenters } from "./store.ts";
export type { OnOutline } from "./storing/store-archive.ts";
export type { TemporaryToKeep } from "./taking/temporary.ts";
export { formatSnapshotAuditLabel, loadDatacenterAuditTarget, loadSnapshotAuditTarget } from "./targets.ts";
export type { AdoptedSnapshot } from "./uploading/adopt.ts";
export { createImporter, type ImportOptions, type ImportResult } from "./uploading/import.ts";
export { createUploadLengthError, uploadContext } from "./uploading/upload.ts";
