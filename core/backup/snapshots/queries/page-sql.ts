import type { z } from "zod";
import type { SqlDialect } from "#core/engine/db/index.ts";
import { findDownloadName } from "#core/kernel/text/download-name.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import {
  lossCheckLabel,
  lossCheckName,
  type Measure,
  missingArchiveCode,
  type SnapshotSort,
  type snapshotListInput,
  statesWithArchive,
} from "../contract.ts";
import type { HistoryCursor, HistoryPosition } from "./page-cursor.ts";

/** A piece of SQL with its values. */
export type SnapshotSql = { text: string; params: (string | number | Date)[] };
type Filter = Omit<z.output<typeof snapshotListInput>, "cursor" | "limit" | "sort">;

export const snapshotSql = (text: string, ...params: SnapshotSql["params"]): SnapshotSql => ({
  text,
  params,
});

export function joinSqlWithAnd(parts: readonly SnapshotSql[]): SnapshotSql {
  if (parts.length === 0) return snapshotSql("TRUE");
  return snapshotSql(
    parts.map(({ text }) => `(${text})`).join(" AND "),
    ...parts.flatMap(({ params }) => params),
  );
}

function joinSqlWithOr(parts: readonly SnapshotSql[]): SnapshotSql {
  if (parts.length === 0) return snapshotSql("FALSE");
  return snapshotSql(
    parts.map(({ text }) => `(${text})`).join(" OR "),
    ...parts.flatMap(({ params }) => params),
  );
}

const everyRow = joinSqlWithAnd([]);
/** The index has all filtered columns, but no ranks. The rows are ten times as large. Counting every row needs neither. */
function buildFromSql(dialect: SqlDialect, { text }: SnapshotSql, sort: SnapshotSort): string {
  if (text === everyRow.text) return `FROM "Snapshot"`;
  return `FROM "Snapshot" ${rankSql[sort] === null ? dialect.indexedBy("Snapshot_search_idx") : ""} WHERE ${text}`;
}
/** As defined in the index. */
const searchedColumns = [
  { column: "note", isNullable: false },
  { column: "datacenter", isNullable: true },
  { column: "clusterName", isNullable: false },
  { column: "byName", isNullable: false },
  { column: "failureText", isNullable: true },
  { column: "leaderName", isNullable: true },
];

/** The condition for the rows that match a filter and are within reach. */
export function buildSnapshotFilterSql(dialect: SqlDialect, filter: Filter, reach: Reach): SnapshotSql {
  const { clusterId, datacenter, state, source, pinned, q } = filter;
  const equalityConditions = Object.entries({ clusterId, datacenter, state, source })
    .map(([column, value]) => (value === undefined ? null : snapshotSql(`"${column}" = ?`, value)))
    .filter((condition) => condition !== null);
  return joinSqlWithAnd([
    ...equalityConditions,
    ...(pinned === undefined ? [] : [snapshotSql(`"pinned" = ${pinned ? "TRUE" : "FALSE"}`)]),
    ...(filter.from === undefined ? [] : [snapshotSql(`"takenAt" >= ?`, new Date(filter.from))]),
    ...(filter.to === undefined ? [] : [snapshotSql(`"takenAt" < ?`, new Date(filter.to))]),
    ...(reach === null ? [] : [joinSqlWithOr(reach.map(buildScopeSql))]),
    ...(q === undefined || q === "" ? [] : [buildTextSearchSql(dialect, q)]),
  ]);
}

const buildScopeSql = ({ clusterId, datacenter }: { clusterId: string | null; datacenter: string | null }) =>
  joinSqlWithAnd([
    clusterId === null ? snapshotSql(`"clusterId" IS NULL`) : snapshotSql(`"clusterId" = ?`, clusterId),
    ...(datacenter === null ? [] : [snapshotSql(`"datacenter" = ?`, datacenter)]),
  ]);

/** Any part of a text, or the beginning of an id or a checksum, or a whole Raft index, file name or UTC day. */
function buildTextSearchSql(dialect: SqlDialect, q: string): SnapshotSql {
  const digits = q.replace(/,/g, "");
  const checksum = q.replace(/\s/g, "");
  const file = findDownloadName(q);
  const dayMs = /^\d{4}-\d\d-\d\d$/.test(q) ? Date.parse(q) : Number.NaN;
  const like = `${dialect.like} ? ESCAPE '!'`;
  const literalText = q.replace(/[%_!]/g, "!$&");
  const hasName = buildContainsSql(`"name"`, like, literalText);
  return joinSqlWithOr([
    ...(file === null
      ? []
      : [snapshotSql(`"takenAt" >= ? AND "takenAt" < ? AND "fileName" = ?`, ...file.takenIn, file.fileName)]),
    ...(dayMs > 0
      ? [snapshotSql(`"takenAt" >= ? AND "takenAt" <= ?`, new Date(dayMs), new Date(`${q}T23:59:59.999Z`))]
      : []),
    buildContainsSql(dialect.joined(...searchedColumns), like, literalText),
    // Users search for the names that the list shows. A row has the name that its cluster had then.
    snapshotSql(`"clusterId" IN (SELECT "id" FROM "Cluster" WHERE ${hasName.text})`, ...hasName.params),
    ...(q.toLowerCase() === lossCheckLabel.toLowerCase() ? [snapshotSql(`"byName" = ?`, lossCheckName)] : []),
    snapshotSql(`"id" ${like}`, `${literalText}%`),
    ...(/^[a-z0-9]{5,12}$/i.test(q) ? [snapshotSql(`"id" ${like}`, `s-${q}%`)] : []),
    ...(/^[0-9a-f]+$/i.test(checksum) ? [snapshotSql(`"archiveSha256" ${like}`, `${checksum}%`)] : []),
    ...(/^\d{1,15}$/.test(digits) ? [snapshotSql(`"raftIndex" = ?`, Number(digits))] : []),
  ]);
}

/** Each letter nests the expression once more. */
const foldedLettersMax = 24;

/** LIKE only ignores the case of Latin letters, so the searched text's other letters are replaced by their lower case. */
function buildContainsSql(column: string, like: string, literalText: string): SnapshotSql {
  const letters = [...new Set(literalText.match(/[\p{Changes_When_Casemapped}--\p{ASCII}]/gv))]
    .map((letter) => [letter.toUpperCase(), letter.toLowerCase()] as const)
    .filter((cases) => cases.every((letter) => [...letter].length === 1))
    .slice(0, foldedLettersMax);
  const foldedColumn = letters.reduce((sql) => `replace(${sql}, ?, ?)`, column);
  const foldedText = letters.reduce((text, [upper, lower]) => text.replaceAll(upper, lower), literalText);
  return snapshotSql(`${foldedColumn} ${like}`, ...letters.flat(), `%${foldedText}%`);
}

/** The same rules as `snapshotMeasures`. */
export const measureSql: Record<Measure, string> = {
  size: `"archiveBytes"`,
  duration: `CASE WHEN "mode" <> 'file' AND "archiveBytes" IS NOT NULL THEN "durationMs" END`,
  staleness: `CASE WHEN "lastContactMs" > 0 OR "knownLeader" IS NOT FALSE THEN "lastContactMs" END`,
};

/** What an order compares before time and ID. An empty value gets the rank that comes last. */
const rankSql: Record<SnapshotSort, string | null> = {
  "-taken": null,
  taken: null,
  "-size": `coalesce(${measureSql.size}, -1)`,
  size: `coalesce(${measureSql.size}, ${Number.MAX_SAFE_INTEGER})`,
  "-duration": `coalesce(${measureSql.duration}, -1)`,
  duration: `coalesce(${measureSql.duration}, ${Number.MAX_SAFE_INTEGER})`,
};

/** The rows of a list, and their order. */
type Listing = { matching: SnapshotSql; sort: SnapshotSort };

const isDescending = (sort: SnapshotSort, isBackwards = false): boolean =>
  sort.startsWith("-") !== isBackwards;

function buildAfterCursorSql(
  sort: SnapshotSort,
  { rank, takenAt, id, isBackwards }: HistoryCursor,
): SnapshotSql {
  const sign = isDescending(sort, isBackwards) ? "<" : ">";
  // First an index range, then the exact condition. SQLite wouldn't use the index for a plain OR.
  const byTime = snapshotSql(
    `"takenAt" ${sign}= ? AND ("takenAt" ${sign} ? OR "id" ${sign} ?)`,
    takenAt,
    takenAt,
    id,
  );
  const ranked = rankSql[sort];
  if (ranked === null) return byTime;
  return joinSqlWithOr([
    snapshotSql(`${ranked} ${sign} ${rank}`),
    joinSqlWithAnd([snapshotSql(`${ranked} = ${rank}`), byTime]),
  ]);
}

/** The IDs and ranks behind a cursor, in its direction's order. */
export function buildPageIdsSql(
  dialect: SqlDialect,
  { matching, sort }: Listing,
  cursor: HistoryCursor | null,
  limit: number,
): SnapshotSql {
  const condition =
    cursor === null ? matching : joinSqlWithAnd([buildAfterCursorSql(sort, cursor), matching]);
  const direction = isDescending(sort, cursor?.isBackwards) ? "DESC" : "ASC";
  const order = [rankSql[sort] ?? [], `"takenAt"`, `"id"`].flat().map((key) => `${key} ${direction}`);
  return snapshotSql(
    `SELECT "id", CAST(${rankSql[sort] ?? 0} AS TEXT) AS "rank" ${buildFromSql(dialect, condition, sort)}
      ORDER BY ${order.join(", ")} LIMIT ${limit}`,
    ...condition.params,
  );
}

export const toPositionAfter = (position: HistoryPosition, sort: SnapshotSort): HistoryPosition => ({
  ...position,
  takenAt: new Date(position.takenAt.getTime() + (isDescending(sort, false) ? -1 : 1)),
});

/** The number of matches, and how many of them come before the first row of a page. null: it is the first page. */
export function buildPageCountsSql(
  dialect: SqlDialect,
  { matching, sort }: Listing,
  first: HistoryPosition | null,
): SnapshotSql {
  const before = first === null ? null : buildAfterCursorSql(sort, { ...first, isBackwards: true });
  const offset = before === null ? "0" : `count(*) FILTER (WHERE ${before.text})`;
  return snapshotSql(
    `SELECT count(*) AS "total", ${offset} AS "offset" ${buildFromSql(dialect, matching, sort)}`,
    ...(before?.params ?? []),
    ...matching.params,
  );
}

/** Whether a snapshot has an archive. */
export const isKeptSql = `"state" IN (${statesWithArchive.map((state) => `'${state}'`).join(", ")})`;

/** The number of visible archives, how many are good and local, and the size of the local ones. */
export function buildStoredTotalsSql(reach: Reach): SnapshotSql {
  const { text, params } = joinSqlWithAnd(reach === null ? [] : [joinSqlWithOr(reach.map(buildScopeSql))]);
  return snapshotSql(
    `SELECT count(*) AS "count", count(*) FILTER (WHERE "awayAt" IS NULL AND "state" <> 'corrupt') AS "localCount",
      CAST(coalesce(sum("archiveBytes") FILTER (WHERE "awayAt" IS NULL AND "failureCode" IS DISTINCT FROM '${missingArchiveCode}'), 0) AS BIGINT) AS "bytes" FROM "Snapshot"
      WHERE ${isKeptSql} AND ${text}`,
    ...params,
  );
}
