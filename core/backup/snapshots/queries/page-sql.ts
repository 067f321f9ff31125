import type { z } from "zod";
import type { SqlDialect } from "#core/engine/db/index.ts";
import { findDownloadName } from "#core/kernel/download-name.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import { keptStates, type listInput } from "../contract.ts";

/** A piece of SQL with its values. */
export type Sql = { text: string; params: (string | number | Date)[] };
/** A position between rows of the history. */
export type Position = { takenAt: Date; id: string };
export type Cursor = Position & { direction: "older" | "newer" };
type Filter = Omit<z.output<typeof listInput>, "cursor" | "limit">;

const sql = (text: string, ...params: Sql["params"]): Sql => ({ text, params });

function allOf(parts: readonly Sql[]): Sql {
  if (parts.length === 0) return sql("TRUE");
  return sql(parts.map(({ text }) => `(${text})`).join(" AND "), ...parts.flatMap(({ params }) => params));
}

function anyOf(parts: readonly Sql[]): Sql {
  if (parts.length === 0) return sql("FALSE");
  return sql(parts.map(({ text }) => `(${text})`).join(" OR "), ...parts.flatMap(({ params }) => params));
}

const everyRow = allOf([]);
/** The index contains all filtered columns. The rows are ten times as large. Counting every row needs neither. */
const from = (dialect: SqlDialect, { text }: Sql): string =>
  text === everyRow.text
    ? `FROM "Snapshot"`
    : `FROM "Snapshot" ${dialect.indexedBy("Snapshot_search_idx")} WHERE ${text}`;
/** As defined in the index. */
const searched = [
  { column: "note", isNullable: false },
  { column: "datacenter", isNullable: true },
  { column: "clusterName", isNullable: false },
  { column: "byName", isNullable: false },
  { column: "failureText", isNullable: true },
];

/** Which rows a filter leaves of those in reach. */
export function matchingSql(dialect: SqlDialect, filter: Filter, reach: Reach): Sql {
  const { clusterId, datacenter, state, source, pinned, q } = filter;
  const same = Object.entries({ clusterId, datacenter, state, source }).flatMap(([column, value]) =>
    value === undefined ? [] : [sql(`"${column}" = ?`, value)],
  );
  return allOf([
    ...same,
    ...(pinned === undefined ? [] : [sql(`"pinned" = ${pinned ? "TRUE" : "FALSE"}`)]),
    ...(filter.from === undefined ? [] : [sql(`"takenAt" >= ?`, new Date(filter.from))]),
    ...(filter.to === undefined ? [] : [sql(`"takenAt" < ?`, new Date(filter.to))]),
    ...(reach === null ? [] : [anyOf(reach.map(inScopeSql))]),
    ...(q === undefined || q === "" ? [] : [textSql(dialect, q)]),
  ]);
}

const inScopeSql = ({ clusterId, datacenter }: { clusterId: string | null; datacenter: string | null }) =>
  allOf([
    clusterId === null ? sql(`"clusterId" IS NULL`) : sql(`"clusterId" = ?`, clusterId),
    ...(datacenter === null ? [] : [sql(`"datacenter" = ?`, datacenter)]),
  ]);

/** Any part of a text, or the beginning of an id or a checksum, or a whole Raft index or file name. */
function textSql(dialect: SqlDialect, q: string): Sql {
  const digits = q.replace(/,/g, "");
  const checksum = q.replace(/\s/g, "");
  const file = findDownloadName(q);
  return anyOf([
    ...(file === null
      ? []
      : [sql(`"takenAt" >= ? AND "takenAt" < ? AND "fileName" = ?`, ...file.takenIn, file.fileName)]),
    sql(`${dialect.joined(...searched)} ${dialect.like} ?`, `%${q}%`),
    sql(`"id" ${dialect.like} ?`, `${q}%`),
    ...(/^[0-9a-f]+$/i.test(checksum) ? [sql(`"archiveSha256" ${dialect.like} ?`, `${checksum}%`)] : []),
    ...(/^\d{1,15}$/.test(digits) ? [sql(`"raftIndex" = ?`, Number(digits))] : []),
  ]);
}

/** First an index range, then the exact condition. SQLite wouldn't use the index for a plain OR. */
function beyondSql({ takenAt, id, direction }: Cursor): Sql {
  const sign = direction === "older" ? "<" : ">";
  return sql(`"takenAt" ${sign}= ? AND ("takenAt" ${sign} ? OR "id" ${sign} ?)`, takenAt, takenAt, id);
}

/** The ids behind a cursor, in its direction's order. */
export function idsSql(dialect: SqlDialect, matching: Sql, cursor: Cursor | null, limit: number): Sql {
  const condition = cursor === null ? matching : allOf([beyondSql(cursor), matching]);
  const order = cursor?.direction === "newer" ? `"takenAt", "id"` : `"takenAt" DESC, "id" DESC`;
  return sql(`SELECT "id" ${from(dialect, condition)} ORDER BY ${order} LIMIT ${limit}`, ...condition.params);
}

/** The number of matches, and how many of them are newer than the first row of a page. null: it is the first page. */
export function countsSql(dialect: SqlDialect, matching: Sql, first: Position | null): Sql {
  const newer = first === null ? null : beyondSql({ ...first, direction: "newer" });
  const offset = newer === null ? "0" : `count(*) FILTER (WHERE ${newer.text})`;
  return sql(
    `SELECT count(*) AS "total", ${offset} AS "offset" ${from(dialect, matching)}`,
    ...(newer?.params ?? []),
    ...matching.params,
  );
}

/** Whether a snapshot has an archive. */
export const isKeptSql = `"state" IN (${keptStates.map((state) => `'${state}'`).join(", ")})`;

/** The number of visible archives, and the size of the local ones. */
export function storedSql(reach: Reach): Sql {
  const { text, params } = allOf(reach === null ? [] : [anyOf(reach.map(inScopeSql))]);
  return sql(
    `SELECT count(*) AS "count", CAST(coalesce(sum("archiveBytes") FILTER (WHERE "awayAt" IS NULL), 0) AS BIGINT) AS "bytes" FROM "Snapshot"
      WHERE ${isKeptSql} AND ${text}`,
    ...params,
  );
}
