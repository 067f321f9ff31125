import { statesWithArchive } from "../contract.ts";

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
