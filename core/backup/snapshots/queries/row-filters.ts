import { afterRestoreName, statesWithArchive } from "../contract.ts";

/** Snapshots that have an archive, on this host or as a copy. */
export const withArchiveFilter = { state: { in: [...statesWithArchive] } };
export const newestSnapshotsFirst = [{ takenAt: "desc" as const }, { id: "desc" as const }];

/**
 * Leaves out the safety snapshots of data that a restore has replaced, or may have. They usually contain the accident,
 * so they never count as the latest good snapshot.
 * @param column has the ID of a snapshot.
 */
export const buildNotReplacedByRestoreSql = (column: string): string =>
  `${column} NOT IN (SELECT "safetySnapshotId" FROM "Restore" WHERE "safetySnapshotId" IS NOT NULL
    AND "firstByteSentAt" IS NOT NULL AND "Restore"."state" IN ('running', 'interrupted', 'succeeded', 'unknown'))`;

/**
 * Whether the snapshot with this ID is certain to crash the Consul that wrote it. It isn't a good snapshot, so it meets no
 * RPO. But it stays verified, because it still shows losses, and a partial restore can use it.
 */
export const buildIsUnloadableSql = (id: string): string =>
  `(EXISTS (SELECT 1 FROM "Snapshot" AS "unloadable" WHERE "unloadable"."id" = ${id}
    AND "unloadable"."loadProblemJson" LIKE '%"isCertain":true%')
    OR EXISTS (SELECT 1 FROM "Deletion" WHERE "Deletion"."id" = ${id} AND "isUnloadable"))`;

/** `isTakenAfterRestore` for this row of the snapshots. */
export const isTakenAfterRestoreSql = (row: string): string =>
  `("${row}"."source" = 'schedule' AND "${row}"."byName" = '${afterRestoreName}')`;

/** The `Completeness` of this row of the snapshots, or null if an outer join found no row. */
export const buildCompletenessSql = (row: string): string =>
  `CASE WHEN "${row}"."loadProblemJson" IS NOT NULL THEN 'unloadable'
    WHEN "${row}"."missingAuthMethods" > 0 THEN 'incomplete' WHEN "${row}"."id" IS NOT NULL THEN 'whole' END`;

/** Whether folder tokens asked for the snapshot with this ID. Nobody else shares such a snapshot. */
export const isRequestedForFoldersSql = (id: string): string =>
  `${id} IN (SELECT "snapshotId" FROM "SnapshotRequest" WHERE "callerId" <> '')`;
