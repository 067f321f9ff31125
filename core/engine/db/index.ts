export { countRowAsBookkeeping, probeDatabaseWrite, writeBookkeeping } from "./change-mark.ts";
export { describeDamagedDatabase, startDatabaseCheck, toDamageErrorIfCorrupt } from "./check.ts";
export {
  copyDatabase,
  examineDatabaseCopy,
  readDatabaseCopyFacts,
  readSnapshotIdsFromCopy,
  writeSettingToCopy,
} from "./copy.ts";
export {
  type Database,
  type OperationRunContext,
  openDatabase,
  type TableName,
  type Tx,
} from "./database.ts";
export { postgresqlMarkName, readDatabaseUrl, saveDatabaseUrl } from "./database-url.ts";
export { mapWithEventLoopBreaks } from "./event-loop-breaks.ts";
export { toDatabaseFullError, toFileOpenError } from "./file-errors.ts";
export type { ColumnTypes } from "./generated/columns.ts";
export { createDatabaseImages, type DatabaseImage, type DatabaseImages } from "./image.ts";
export { readInPages } from "./in-pages.ts";
export { lockInstance } from "./instance-lock.ts";
export {
  finishKeyFileRotation,
  finishRotationAndMatchKeyFile,
  listOldKeyFiles,
  readKeyFileMark,
  toKeyFilePath,
  writeOldAndNextKeyFiles,
} from "./key-file.ts";
export { computeKeyMark, computeMarkFromKey, readKeyMark, writeKeyMark } from "./key-mark.ts";
export { isDatabaseFromNewerVersion } from "./migrations.ts";
export { defineOperation } from "./operation.ts";
export { describeIgnoredParameters } from "./postgresql/address.ts";
export type { PostgresqlSource } from "./postgresql/connect.ts";
export { type PostgresqlContents, readPostgresqlDataState } from "./postgresql/contents.ts";
export { postgresqlDialect } from "./postgresql/dialect.ts";
export { examinePostgresql } from "./postgresql/examine.ts";
export { hashedNull } from "./postgresql/hashed-null.ts";
export { readPostgresqlIdentity } from "./postgresql/identity.ts";
export { type ActiveInstanceStatus, acquireAndKeepLease } from "./postgresql/lease.ts";
export type { Lease } from "./postgresql/lease-keeping.ts";
export { copyToPostgresql } from "./postgresql/move.ts";
export { assertCanTakeOverPostgresql, openPostgresql } from "./postgresql/open.ts";
export { withSavepoint } from "./savepoint.ts";
export { createObservedTimeClock } from "./seen-time.ts";
export { readSetting, writeSetting } from "./settings.ts";
export { withSharedReads } from "./shared-reads.ts";
export type { SqlDialect } from "./sql-dialect.ts";
export { toJson } from "./to-json.ts";
export { toVanishedRowError } from "./vanished-row.ts";
