import { createRpoHistory } from "#core/backup/schedules/index.ts";
import { buildIsUnloadableSql } from "#core/backup/snapshots/index.ts";
import type { ColumnTypes, Database } from "#core/engine/db/index.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { createApprovalStore } from "#core/platform/approvals/index.ts";
import type { AuditOutcome } from "#core/platform/audit/contract.ts";
import {
  buildIntentColumnSql,
  buildOwnOrIntentSql,
  createApprovalReader,
  toStoredTime,
} from "#core/platform/audit/index.ts";
import { formatInterruptedDetail, secretActions } from "#core/platform/audit/names.ts";
import { createProtectionQueries } from "./protection-store.ts";
import {
  type ReportSpan,
  readAllSlices,
  type ScopeFilter,
  type SliceEnd,
  splitIntoTimeSlices,
} from "./slices.ts";

export type EvidenceStore = ReturnType<typeof createEvidenceStore>;
export type AuditRow = Awaited<ReturnType<EvidenceStore["listAuditEntries"]>>[number];

type Where = [clusterId: string | null, datacenter: string | null];
/** The runs with the same result. */
export type RunGroup = [
  ...Where,
  clusterName: string,
  state: ColumnTypes["ScheduleRun"]["state"],
  text: string | null,
  times: number,
  late: number,
];
/** `isOnlyRecord`: it is a good snapshot that wasn't compared with the previous one. */
export type SnapshotRow = [
  ...Where,
  clusterName: string,
  state: ColumnTypes["Snapshot"]["state"],
  takenAt: string,
  checkedAt: string | null,
  isOnlyRecord: boolean,
];
export type GoodSnapshotRow = [...Where, takenAt: string];
type CopyRow = [
  ...Where,
  destinationId: string,
  state: ColumnTypes["Copy"]["state"],
  checkedAt: string | null,
];
/** The last three are null if Snapkeep itself did it. */
export type DeletionRow = [
  ...Where,
  actorName: string,
  targetId: string | null,
  entry: number,
  action: string,
  at: string | null,
  changesJson: string | null,
  detail: string | null,
];
/** The second `Where` is also known for outcomes of earlier versions. */
type DisclosureRow = [
  ...Where,
  ...Where,
  actorName: string,
  action: string,
  outcome: AuditOutcome,
  at: string,
  target: string,
  targetId: string | null,
  requestId: string,
  correlationId: string,
];

const outcomeWithinMs = 8 * dayMs;
const lateMs = 15 * minuteMs;
/** The rows of a slice. Reading them takes some milliseconds. Drills and restores have large reports. */
const sliceRows = { small: 2_000, entries: 5_000, large: 100 };

/** Stale snapshots and uploads aren't good snapshots. */
const buildIsGoodSql = (row: string): string => `"${row}"."state" = 'verified' AND "${row}"."mode" <> 'file'`;
const isLoadableSql = `NOT ${buildIsUnloadableSql('"row"."id"')}`;
const buildIsComparedSql = (id: string): string =>
  `coalesce((SELECT "c"."isTaken" FROM "SnapshotChange" AS "c" WHERE "c"."id" = ${id}), false)`;

/** Tokens can have the same name. Then the report adds the ID. */
const namesakesSql = `SELECT "id", ' (' || "id" || ')' AS "suffix" FROM "ApiToken"
  WHERE "name" IN (SELECT "name" FROM "ApiToken" GROUP BY "name" HAVING count(*) > 1)`;
const buildTokenSuffixSql = (id: string): string =>
  `coalesce((SELECT "suffix" FROM (${namesakesSql}) AS "token" WHERE "token"."id" = ${id}), '')`;

/** The audit log has its times as text on both databases, because they are hashed. */
const hasTextTimes = (table: string): boolean => table === "AuditEntry";
const toSqlBounds = (table: string, { from, until }: ReportSpan) =>
  [from, until].map((at) => (hasTextTimes(table) ? toStoredTime(at) : at));

/** Reads the data of a period, in slices of time. Writes nothing. */
export function createEvidenceStore(db: Database) {
  const { prisma, dialect } = db;
  const approvals = createApprovalReader(db);
  const { jsonFlag, unindexed } = dialect;
  const toJsonTimeSql = (column: string): string => dialect.jsonTime(`"row"."${column}"`);
  const toTimeFilter = ({ from, until }: ReportSpan) => ({ gte: from, lt: until });

  /**
   * As one JSON text, which is many times faster than Prisma's objects. Only the time may choose the index.
   * @param buildSourceSql gets the `FROM` and `WHERE` of the slice's rows, and can group them.
   */
  const createSliceReader =
    <Row>(
      table: string,
      timeColumn: string,
      values: readonly string[],
      condition = "true",
      buildSourceSql = (rows: string): string => rows,
    ) =>
    async (slice: ReportSpan, scope: ScopeFilter): Promise<Row[]> => {
      const scopeFilters = Object.entries(scope).filter(([, value]) => value !== undefined);
      const list = dialect.jsonList(dialect.jsonArray('"clusterId"', '"datacenter"', ...values));
      const rows = `FROM "${table}" AS "row" WHERE "${timeColumn}" >= ? AND "${timeColumn}" < ? AND ${condition}
        ${scopeFilters.map(([column]) => `AND ${unindexed(`"${column}"`)} = ?`).join(" ")}`;
      const [resultRow] = await prisma.$queryRawUnsafe<{ json: string }[]>(
        `SELECT ${dialect.jsonText(list)} AS "json" ${buildSourceSql(rows)}`,
        ...toSqlBounds(table, slice),
        ...scopeFilters.map(([, value]) => value),
      );
      return parseTransientJson<Row[]>(resultRow?.json ?? "[]");
    };

  /** A run is late if it needed a second attempt, or ended long after it was due. */
  function buildRunGroupsSql(rows: string): string {
    const columns = '"clusterId", "datacenter", "clusterName", "state", "text"';
    const isLate = `"attempts" > 1 OR ${dialect.msBetween('"dueAt"', '"finishedAt"')} > ${lateMs}`;
    return `FROM (SELECT ${columns}, sum("times") AS "times", count(*) FILTER (WHERE ${isLate}) AS "late"
      ${rows} GROUP BY ${columns} ORDER BY min("dueAt")) AS "group"`;
  }

  const createSliceEndFinder =
    (table: string, column: string, rows = sliceRows.small): SliceEnd =>
    async (span) => {
      const end = hasTextTimes(table) ? `"${column}"` : toJsonTimeSql(column);
      const [resultRow] = await prisma.$queryRawUnsafe<{ json: string }[]>(
        `SELECT ${dialect.jsonText(dialect.jsonArray(end))} AS "json" FROM (SELECT "${column}" FROM "${table}"
        WHERE "${column}" >= ? AND "${column}" < ? ORDER BY "${column}" LIMIT 1 OFFSET ${rows}) AS "row"`,
        ...toSqlBounds(table, span),
      );
      return resultRow === undefined ? undefined : new Date(parseTransientJson<[string]>(resultRow.json)[0]);
    };
  const ends = {
    runs: createSliceEndFinder("ScheduleRun", "dueAt"),
    compared: createSliceEndFinder("SnapshotChange", "takenAt"),
    snapshots: createSliceEndFinder("Snapshot", "takenAt"),
    copies: createSliceEndFinder("Copy", "takenAt"),
    entries: createSliceEndFinder("AuditEntry", "at", sliceRows.entries),
    async findAlertSliceEnd(span: ReportSpan) {
      const next = { orderBy: { since: "asc" }, skip: sliceRows.large, select: { since: true } } as const;
      return (await prisma.alarm.findFirst({ where: { since: toTimeFilter(span) }, ...next }))?.since;
    },
    drills: createSliceEndFinder("Drill", "startedAt", sliceRows.large),
    restores: createSliceEndFinder("Restore", "startedAt", sliceRows.large),
  };

  async function loadNameSuffixes(): Promise<(id: string | null) => string> {
    const tokens = await prisma.$queryRawUnsafe<{ id: string; suffix: string }[]>(namesakesSql);
    const suffixes = new Map<string | null, string>(tokens.map(({ id, suffix }) => [id, suffix]));
    return (id) => suffixes.get(id) ?? "";
  }

  /**
   * The entries of some rare actions, in the order of the log. On PostgreSQL, Prisma's times compare with the stored
   * texts by day, so the span must begin and end at midnight.
   */
  async function listAuditEntries(
    actions: readonly string[],
    span: ReportSpan,
    outcomes: AuditOutcome[] = ["ok"],
    scope: ScopeFilter = {},
  ) {
    const auditEntries = await readAllSlices(splitIntoTimeSlices(span, ends.entries), (slice) =>
      prisma.auditEntry.findMany({
        where: { ...scope, action: { in: [...actions] }, outcome: { in: outcomes }, at: toTimeFilter(slice) },
        omit: { hash: true, seal: true, userAgent: true },
      }),
    );
    const getSuffix = await loadNameSuffixes();
    return auditEntries
      .map((entry) => ({ ...entry, actorName: entry.actorName + getSuffix(entry.actorId) }))
      .sort((a, b) => a.entry - b.entry);
  }

  return {
    ...createProtectionQueries(db),
    ends,
    listAuditEntries,
    loadNameSuffixes,
    loadApprovals: approvals.loadForEntries,
    countRuns: createSliceReader<RunGroup>(
      "ScheduleRun",
      "dueAt",
      ['"clusterName"', '"state"', '"text"', '"times"', '"late"'],
      "true",
      buildRunGroupsSql,
    ),
    /** Good snapshots of which only their scheduled run is left, with the time at which it ended. */
    listSnapshotsKnownFromRuns: createSliceReader<GoodSnapshotRow>(
      "ScheduleRun",
      "dueAt",
      [toJsonTimeSql("finishedAt")],
      `${unindexed('"state"')} = 'verified' AND "finishedAt" IS NOT NULL
        AND NOT ${buildIsComparedSql('"row"."snapshotId"')} AND NOT coalesce(
          (SELECT ${buildIsGoodSql("s")} FROM "Snapshot" AS "s" WHERE "s"."id" = "row"."snapshotId"), false)
        AND NOT ${buildIsUnloadableSql('"row"."snapshotId"')}`,
    ),
    /** Good snapshots, also deleted ones, that were compared with the previous one. */
    listComparedSnapshots: createSliceReader<GoodSnapshotRow>(
      "SnapshotChange",
      "takenAt",
      [toJsonTimeSql("takenAt")],
      `"isTaken" AND ${isLoadableSql}`,
    ),
    listSnapshots: createSliceReader<SnapshotRow>(
      "Snapshot",
      "takenAt",
      [
        '"clusterName"',
        '"state"',
        toJsonTimeSql("takenAt"),
        toJsonTimeSql("checkedAt"),
        jsonFlag(`${buildIsGoodSql("row")} AND ${isLoadableSql} AND NOT ${buildIsComparedSql('"row"."id"')}`),
      ],
      `${unindexed('"state"')} IN ('verified', 'stale', 'corrupt')`,
    ),
    listCopies: createSliceReader<CopyRow>(
      "Copy",
      "takenAt",
      ['"destinationId"', '"state"', toJsonTimeSql("checkedAt")],
      `${unindexed('"state"')} IN ('good', 'damaged', 'gone', 'unreadable')`,
    ),
    countDamage: async (scope: ScopeFilter) => ({
      archives: await prisma.snapshot.groupBy({
        by: ["clusterId", "datacenter"],
        where: { ...scope, state: "corrupt" },
        _count: true,
      }),
      copies: await prisma.copy.groupBy({
        by: ["clusterId", "datacenter", "destinationId"],
        where: { ...scope, state: { in: ["damaged", "gone", "unreadable"] } },
        _count: true,
      }),
    }),
    /** Whether a snapshot is deleted, and each time by which the queries above can know it. */
    async readSnapshotTimes(id: string) {
      const snapshot = await prisma.snapshot.findUnique({ where: { id }, select: { takenAt: true } });
      const summary = await prisma.snapshotChange.findUnique({ where: { id }, select: { takenAt: true } });
      const run = summary === null ? await prisma.scheduleRun.findFirst({ where: { snapshotId: id } }) : null;
      const times = [snapshot?.takenAt, summary?.takenAt, run?.finishedAt].filter((at) => at != null);
      return { isDeleted: snapshot === null, times };
    },
    /** Also the changes of pins. */
    listDeletions: createSliceReader<DeletionRow>(
      "AuditEntry",
      "at",
      [
        `"actorName" || CASE WHEN "actorKind" = 'token' THEN ${buildTokenSuffixSql('"row"."actorId"')} ELSE '' END`,
        '"targetId"',
        '"entry"',
        '"action"',
        ...["at", "changesJson", "detail"].map(
          (column) => `CASE WHEN "actorKind" IN ('person', 'token') THEN "${column}" END`,
        ),
      ],
      `"action" IN ('snapshot.delete', 'snapshot.pin') AND ${unindexed('"outcome"')} = 'ok'`,
    ),
    /** Downloads, reveals and restores that sent secrets, or may have. After a crash, only the intent names the user. */
    listDisclosures: createSliceReader<DisclosureRow>(
      "AuditEntry",
      "at",
      [
        buildOwnOrIntentSql("clusterId"),
        buildOwnOrIntentSql("datacenter"),
        `coalesce(${buildIntentColumnSql("actorName")}, "actorName")
          || ${buildTokenSuffixSql(`coalesce("row"."actorId", ${buildIntentColumnSql("actorId")})`)}`,
        '"action"',
        '"outcome"',
        '"at"',
        '"target"',
        '"targetId"',
        '"requestId"',
        '"correlationId"',
      ],
      `"action" IN ('${secretActions.replaceAll(",", "', '")}')
        AND (${unindexed('"outcome"')} IN ('ok', 'unknown') OR "detail" LIKE '%${formatInterruptedDetail("%")}')`,
    ),
    /** The time of the last compared good snapshot of a datacenter before a time. */
    async findLastComparedTime(clusterId: string, datacenter: string, before: Date): Promise<Date | null> {
      const [change] = await prisma.$queryRawUnsafe<{ takenAt: Date | string }[]>(
        `SELECT "takenAt" FROM "SnapshotChange" AS "row" WHERE "clusterId" = ? AND "datacenter" = ? AND "takenAt" < ?
          AND "isTaken" AND ${isLoadableSql} ORDER BY "takenAt" DESC LIMIT 1`,
        clusterId,
        datacenter,
        before,
      );
      return change === undefined ? null : new Date(change.takenAt);
    },
    async findRemovedClusterName(id: string): Promise<string | null> {
      const where = { targetId: id, action: "cluster.remove" };
      return (await prisma.auditEntry.findFirst({ where, select: { target: true } }))?.target ?? null;
    },
    readRpoHistory: createRpoHistory(db).read,
    listSchedules: () => prisma.schedule.findMany(),
    listRetentions: () => prisma.retention.findMany(),
    listDestinations: () => prisma.destination.findMany(),
    listDrills: (slice: ReportSpan, scope: ScopeFilter) =>
      prisma.drill.findMany({
        where: { ...scope, startedAt: toTimeFilter(slice) },
        orderBy: { startedAt: "asc" },
      }),
    async listRestores(slice: ReportSpan, scope: ScopeFilter) {
      const restores = await prisma.restore.findMany({
        where: { ...scope, startedAt: toTimeFilter(slice) },
        orderBy: { startedAt: "asc" },
      });
      const findRequest = await createApprovalStore(db).loadRequests(restores.map(({ id }) => id));
      return restores.map((restore) => ({ ...restore, request: findRequest(restore.id) }));
    },
    /** The alerts that began in a slice, oldest first. */
    listAlerts: (slice: ReportSpan) =>
      prisma.alarm.findMany({
        where: { since: toTimeFilter(slice) },
        orderBy: { since: "asc" },
        omit: { detail: true, actionJson: true, toldJson: true, reasons: true },
      }),
    /** With the days after the period, because an outcome follows its intent. */
    async readPartialRestores({ from, until }: ReportSpan, scope: ScopeFilter) {
      const auditEntries = await listAuditEntries(
        ["recovery.apply", "recovery.undo"],
        { from, until: new Date(until.getTime() + outcomeWithinMs) },
        ["intent", "ok", "failed", "unknown"],
        scope,
      );
      const plans: ({ id: string; selectionJson: string; countsJson: string } | null)[] = [];
      for (const id of new Set(auditEntries.map(({ targetId }) => targetId).filter((id) => id !== null)))
        plans.push(
          await prisma.recovery.findUnique({
            where: { id },
            select: { id: true, selectionJson: true, countsJson: true },
          }),
        );
      return {
        entries: auditEntries,
        plans: plans.filter((plan) => plan !== null),
        findApproval: await approvals.loadForEntries(auditEntries),
      };
    },
    /** The times of the oldest audit entry and the oldest run. `entry` is null if no entries were archived. */
    async readFirstRecordTimes() {
      const entry = await prisma.auditEntry.findFirst({ orderBy: { entry: "asc" } });
      const run = await prisma.scheduleRun.findFirst({ orderBy: { dueAt: "asc" } });
      return { entry: entry === null || entry.entry === 1 ? null : entry.at, run: run?.dueAt ?? null };
    },
  };
}
