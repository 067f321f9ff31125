import type { SqlWords } from "#core/engine/db/index.ts";
import type { CopyState } from "./names.ts";

/** The data of a copy that retention rules need. Times in ms since 1970. */
export type HeldCopy = {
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
  isProven: boolean;
  /** The snapshot is pinned, or has no other good archive. */
  isNeeded: boolean;
  takenAt: number;
  receivedAt: number;
  /** When its snapshot came, by the wall clock of that moment and by the time that Snapkeep saw pass. */
  startedAt: number;
  seenAt: number;
  /** When its snapshot was found deleted. */
  leftAt: number | null;
  leftSeenAt: number | null;
  /** Added by `withClocks`. */
  nowByItsClock?: number;
  clockSetBacks?: number;
  bytes: number;
  lockedUntil: number | null;
  nextTryAt: number | null;
};

/** For a snapshot `s` and its copy `c`. A damaged archive doesn't count. */
const isNeeded = `("s"."pinned" OR (("s"."awayAt" IS NOT NULL OR "s"."state" = 'corrupt') AND NOT EXISTS (
  SELECT 1 FROM "Copy" AS "o" JOIN "Destination" AS "d" ON "d"."id" = "o"."destinationId" WHERE "o"."snapshotId" = "s"."id"
    AND "o"."id" <> "c"."id" AND "o"."state" = 'good' AND NOT "o"."isFound" AND "d"."heldFor" IS NULL)))`;

const fields = ({
  jsonFlag: flag,
  jsonTime: time,
}: SqlWords): Record<Exclude<keyof HeldCopy, "clockSetBacks" | "nowByItsClock">, string> => ({
  id: `"c"."id"`,
  snapshotId: `"c"."snapshotId"`,
  clusterId: `"c"."clusterId"`,
  datacenter: `"c"."datacenter"`,
  state: `"c"."state"`,
  hasFile: flag(`"c"."copiedAt" IS NOT NULL`),
  hasFailed: flag(`"c"."attempts" > 0`),
  hasSource: flag(`"s"."state" IN ('verified', 'stale')`),
  isStale: flag(`"c"."isStale" OR "s"."state" = 'stale'`),
  isScripted: flag(`"c"."isScripted" OR "s"."source" = 'api'`),
  isProven: flag(`"s"."drillState" = 'passed' OR "s"."restoredAt" IS NOT NULL`),
  isNeeded: flag(isNeeded),
  takenAt: time(`"c"."takenAt"`),
  receivedAt: time(
    `COALESCE(CASE "c"."state" WHEN 'good' THEN "c"."copiedAt" END, "s"."startedAt", "c"."takenAt")`,
  ),
  startedAt: time(`COALESCE("c"."startedAt", "c"."takenAt")`),
  seenAt: time(`COALESCE("c"."seenAt", "c"."takenAt")`),
  leftAt: time(`"c"."leftAt"`),
  leftSeenAt: time(`"c"."leftSeenAt"`),
  bytes: `"c"."bytes"`,
  lockedUntil: time(`"c"."lockedUntil"`),
  nextTryAt: time(`"c"."nextTryAt"`),
});

/** The datacenters with copies in a destination. */
export const heldDatacentersSql = ({
  unindexed,
}: SqlWords): string => `SELECT DISTINCT "clusterId", "datacenter" FROM "Copy"
  WHERE "clusterId" IS NOT NULL AND "datacenter" IS NOT NULL AND ${unindexed('"destinationId"')} = ? ORDER BY 1, 2`;

/** The copies of one of them. One text per copy, because reading rows would take ten times as long. */
export const heldSql = (
  words: SqlWords,
): string => `SELECT ${words.jsonText(words.jsonObject(fields(words)))} AS "json"
  FROM "Copy" AS "c" LEFT JOIN "Snapshot" AS "s" ON "s"."id" = "c"."snapshotId"
  WHERE "c"."destinationId" = ? AND "c"."state" <> 'copying' AND NOT "c"."isFound"
    AND "c"."clusterId" = ? AND "c"."datacenter" = ?`;

const times = [
  "takenAt",
  "receivedAt",
  "startedAt",
  "seenAt",
  "leftAt",
  "leftSeenAt",
  "lockedUntil",
  "nextTryAt",
] as const;

export function toHeldCopy({ json }: { json: string }): HeldCopy {
  const copy = JSON.parse(json);
  for (const name of times) if (copy[name] !== null) copy[name] = Date.parse(copy[name]);
  return copy;
}
