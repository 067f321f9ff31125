import {
  buildCompletenessSql,
  isRequestedForFoldersSql,
  isTakenAfterRestoreSql,
  isUploadSql,
} from "#core/backup/snapshots/index.ts";
import type { Completeness } from "#core/backup/snapshots/names.ts";
import type { SqlDialect } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import type { CopyState } from "../names.ts";

/** The data of a copy that retention rules need. Times in ms since 1970. */
export type RetainedCopy = {
  id: string;
  snapshotId: string;
  clusterId: string;
  datacenter: string;
  /** `expired`: deleted by the rules, while its snapshot still exists. */
  state: Exclude<CopyState, "copying">;
  /** Whether it has a file, also if that wasn't read yet. */
  hasFile: boolean;
  /** Whether copying has failed before. */
  hasFailed: boolean;
  /** Whether there is a good archive to copy from. */
  hasSource: boolean;
  isStale: boolean;
  isScripted: boolean;
  isUpload: boolean;
  isAfterRestore: boolean;
  /** Only folder tokens asked for its snapshot, and retention has deleted that. */
  isOfExpiredFolderSnapshot: boolean;
  /** null: its snapshot is deleted. */
  completeness: Completeness | null;
  isProven: boolean;
  /** The snapshot is pinned, or has no other good archive. */
  isNeeded: boolean;
  takenAt: number;
  receivedAt: number;
  /** When its snapshot was added, by the wall clock of that moment and by Snapkeep's running time. */
  startedAt: number;
  seenAt: number;
  /** When Snapkeep noticed that its snapshot was deleted. */
  leftAt: number | null;
  leftSeenAt: number | null;
  /** Set by `withCopyClocks`. */
  nowByItsClock?: number;
  clockSetBacks?: number;
  bytes: number;
  lockedUntil: number | null;
  nextTryAt: number | null;
};

/** For a snapshot `s` and its copy `c`. A damaged archive doesn't count. */
const isNeededSql = `("s"."pinned" OR (("s"."awayAt" IS NOT NULL OR "s"."state" = 'corrupt') AND NOT EXISTS (
  SELECT 1 FROM "Copy" AS "o" JOIN "Destination" AS "d" ON "d"."id" = "o"."destinationId" WHERE "o"."snapshotId" = "s"."id"
    AND "o"."id" <> "c"."id" AND "o"."state" = 'good' AND NOT "o"."isFound" AND "d"."heldFor" IS NULL)))`;

type Flag = boolean;
type Time = string;
/** The values of `columns`. A list takes a fraction of the time and memory of an object with names. */
type Columns = [
  id: string,
  snapshotId: string,
  state: RetainedCopy["state"],
  bytes: number,
  flags: [
    hasFile: Flag,
    hasFailed: Flag,
    hasSource: Flag,
    isStale: Flag,
    isScripted: Flag,
    isProven: Flag,
    isNeeded: Flag,
    isUpload: Flag,
    isAfterRestore: Flag,
    isOfExpiredFolderSnapshot: Flag,
  ],
  dates: [takenAt: Time, receivedAt: Time, startedAt: Time, seenAt: Time],
  ends: [leftAt: Time | null, leftSeenAt: Time | null, lockedUntil: Time | null, nextTryAt: Time | null],
  completeness: Completeness | null,
];

const flags = [
  `"c"."copiedAt" IS NOT NULL`,
  `"c"."attempts" > 0`,
  `"s"."state" IN ('verified', 'stale')`,
  `"c"."isStale" OR "s"."state" = 'stale'`,
  `"c"."isScripted" OR "s"."source" = 'api'`,
  `"s"."drillState" = 'passed' OR "s"."restoredAt" IS NOT NULL`,
  isNeededSql,
  // Once its snapshot is deleted, an upload still shows by its times: it arrived after it was taken.
  `CASE WHEN "s"."id" IS NULL THEN "c"."startedAt" > "c"."takenAt" ELSE ${isUploadSql("s")} END`,
  `"c"."isAfterRestore" OR ${isTakenAfterRestoreSql("s")}`,
  `"s"."id" IS NULL AND ${isRequestedForFoldersSql('"c"."snapshotId"')}
    AND EXISTS (SELECT 1 FROM "Deletion" WHERE "Deletion"."id" = "c"."snapshotId" AND NOT "isManual")`,
];
const dates = [
  `"c"."takenAt"`,
  `COALESCE(CASE "c"."state" WHEN 'good' THEN "c"."copiedAt" END, "s"."startedAt", "c"."takenAt")`,
  `COALESCE("c"."startedAt", "c"."takenAt")`,
  `COALESCE("c"."seenAt", "c"."takenAt")`,
];
const ends = [`"c"."leftAt"`, `"c"."leftSeenAt"`, `"c"."lockedUntil"`, `"c"."nextTryAt"`];

const buildColumnsSql = ({ jsonArray, jsonFlag, jsonTime }: SqlDialect): string =>
  jsonArray(
    `"c"."id"`,
    `"c"."snapshotId"`,
    `"c"."state"`,
    `"c"."bytes"`,
    jsonArray(...flags.map(jsonFlag)),
    jsonArray(...dates.map(jsonTime)),
    jsonArray(...ends.map(jsonTime)),
    buildCompletenessSql("s"),
  );

/** The datacenters with copies in a destination. */
export const buildCopyDatacentersSql = ({
  unindexed,
}: SqlDialect): string => `SELECT DISTINCT "clusterId", "datacenter" FROM "Copy"
  WHERE "clusterId" IS NOT NULL AND "datacenter" IS NOT NULL AND ${unindexed('"destinationId"')} = ? ORDER BY 1, 2`;

/** The copies of one datacenter in a destination. As one JSON text, because reading rows would take ten times as long. */
export const buildRetainedCopiesSql = (
  dialect: SqlDialect,
): string => `SELECT ${dialect.jsonText(dialect.jsonList(buildColumnsSql(dialect)))} AS "json"
  FROM "Copy" AS "c" LEFT JOIN "Snapshot" AS "s" ON "s"."id" = "c"."snapshotId"
  WHERE "c"."destinationId" = ? AND "c"."state" <> 'copying' AND NOT "c"."isFound"
    AND "c"."clusterId" = ? AND "c"."datacenter" = ?`;

const parseTimeMs = (time: Time | null): number | null => (time === null ? null : Date.parse(time));

export function parseRetainedCopies(json: string, { clusterId, datacenter }: Datacenter): RetainedCopy[] {
  return parseTransientJson<Columns[]>(json).map(
    ([id, snapshotId, state, bytes, flagValues, dateValues, endValues, completeness]) => ({
      id,
      snapshotId,
      clusterId,
      datacenter,
      state,
      bytes,
      completeness,
      hasFile: flagValues[0],
      hasFailed: flagValues[1],
      hasSource: flagValues[2],
      isStale: flagValues[3],
      isScripted: flagValues[4],
      isProven: flagValues[5],
      isNeeded: flagValues[6],
      isUpload: flagValues[7],
      isAfterRestore: flagValues[8],
      isOfExpiredFolderSnapshot: flagValues[9],
      takenAt: Date.parse(dateValues[0]),
      receivedAt: Date.parse(dateValues[1]),
      startedAt: Date.parse(dateValues[2]),
      seenAt: Date.parse(dateValues[3]),
      leftAt: parseTimeMs(endValues[0]),
      leftSeenAt: parseTimeMs(endValues[1]),
      lockedUntil: parseTimeMs(endValues[2]),
      nextTryAt: parseTimeMs(endValues[3]),
    }),
  );
}
