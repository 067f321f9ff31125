import type { z } from "zod";
import type { SqlDialect } from "#core/engine/db/index.ts";
import type { auditFilter } from "../contract.ts";
import { toStoredTime } from "./rows.ts";

export type AuditQueryFilter = z.output<typeof auditFilter>;
export type AuditSql = { text: string; params: (string | number)[] };
/** A column that must have one of these values. All except `actorKind` have an index that continues with `at`. */
export type AuditCondition = {
  column: "actorKind" | "actorName" | "action" | "outcome" | "correlationId" | "targetId" | "snapshotId";
  values: readonly string[];
};
/** A position between rows, sorted by (at, entry). */
export type AuditCursor = { at: string; entry: number };
export type AuditPageDirection = "older" | "newer";

/** @param actions all actions in the log, to find those with a prefix such as `snapshot.` */
export function toConditions(filter: AuditQueryFilter, actions: readonly string[]): AuditCondition[] {
  const action = filter.action ?? "";
  const wantedActions = action
    .split(",")
    .map((actionName) => actionName.trim())
    .flatMap((wanted) =>
      wanted.endsWith(".") ? actions.filter((loggedAction) => loggedAction.startsWith(wanted)) : [wanted],
    );
  const possibleConditions: AuditCondition[] = [
    { column: "correlationId", values: toValueList(filter.correlationId) },
    { column: "targetId", values: toValueList(filter.targetId) },
    { column: "snapshotId", values: toValueList(filter.snapshotId) },
    { column: "actorName", values: toValueList(filter.actor) },
    { column: "outcome", values: toValueList(filter.outcome) },
  ];
  const activeConditions = possibleConditions.filter((condition) => condition.values.length > 0);
  // An unknown prefix matches nothing, but it still has to count as a condition.
  return action === ""
    ? activeConditions
    : [{ column: "action", values: [...new Set(wantedActions)] }, ...activeConditions];
}

/** Conditions without an index, checked row by row. */
export const toUnindexedConditions = ({ actorKind }: AuditQueryFilter): AuditCondition[] =>
  actorKind === undefined ? [] : [{ column: "actorKind", values: [actorKind] }];

const toValueList = (value: string | undefined) => (value === undefined || value === "" ? [] : [value]);

/**
 * An entry number from the user, which can be too large: PostgreSQL would give a plain `?` the type of the column
 * beside it.
 */
export const entryParameterSql = "CAST(? AS BIGINT)";

/** A piece of SQL with its values. */
export const auditSql = (text: string, params: AuditSql["params"] = []): AuditSql => ({ text, params });

export const joinSql = (parts: readonly AuditSql[], separator = " UNION ALL "): AuditSql =>
  auditSql(
    parts.map((part) => part.text).join(separator),
    parts.flatMap((part) => part.params),
  );

export function joinConditionsWithAnd(parts: readonly AuditSql[]): AuditSql {
  const { text, params } = joinSql(parts, ") AND (");
  return auditSql(parts.length === 0 ? "true" : `(${text})`, params);
}

/** The time filter. `at` is the last column of every index, so this is an index range. */
export function buildTimeConditions(filter: AuditQueryFilter): AuditSql[] {
  return [
    ...(filter.from === undefined ? [] : [auditSql(`"at" >= ?`, [toStoredTime(filter.from)])]),
    ...(filter.to === undefined ? [] : [auditSql(`"at" < ?`, [toStoredTime(filter.to)])]),
  ];
}

/** First an index range, then the exact condition. SQLite wouldn't use the index for a plain OR. */
export function buildBeyondCursorSql(cursor: AuditCursor | null, direction: AuditPageDirection): AuditSql[] {
  if (cursor === null) return [];
  const sign = direction === "older" ? "<" : ">";
  const text = `"at" ${sign}= ? AND ("at" ${sign} ? OR "entry" ${sign} ${entryParameterSql})`;
  return [auditSql(text, [cursor.at, cursor.at, cursor.entry])];
}

/** The other side of the cursor, including its own row. */
export function buildUpToCursorSql(cursor: AuditCursor | null, direction: AuditPageDirection): AuditSql[] {
  if (cursor === null) return [];
  const sign = direction === "older" ? ">" : "<";
  const text = `"at" ${sign}= ? AND ("at" ${sign} ? OR "entry" ${sign}= ${entryParameterSql})`;
  return [auditSql(text, [cursor.at, cursor.at, cursor.entry])];
}

/**
 * A condition that is checked row by row, written so that the database doesn't choose its index instead of the
 * driver's.
 */
export function buildUnindexedCondition(
  { unindexed, texts }: SqlDialect,
  { column, values }: AuditCondition,
): AuditSql {
  const value = unindexed(`"${column}"`);
  return values.length === 1
    ? auditSql(`${value} = ?`, [...values])
    : auditSql(`${value} IN (${texts("?")})`, [JSON.stringify(values)]);
}

export const toCursorText = (row: AuditCursor): string =>
  Buffer.from(`${row.at} ${row.entry}`).toString("base64url");

/** @returns null for an invalid cursor */
export function parseAuditCursor(text: string): AuditCursor | null {
  const [, at, entry] =
    /^(\S{10,40}) (\d{1,16})$/.exec(Buffer.from(text, "base64url").toString("utf8")) ?? [];
  return at === undefined || entry === undefined ? null : { at, entry: Number(entry) };
}

/** A shorter last word must match completely, because too many words begin with it. */
const beginningCharsMin = 3;

/**
 * Splits the user's text into adjacent words, as the search table does with addresses, IDs and paths. If `isOpen`, the
 * last word can be incomplete, so `req-8f2` finds `req-8f20c4`.
 */
export function parseSearchTerms(q: string): { words: string[]; isOpen: boolean } {
  const words = q.match(/[\p{L}\p{N}\p{Co}]+/gu) ?? [];
  const last = words.at(-1) ?? "";
  return { words, isOpen: last.length >= beginningCharsMin && q.endsWith(last) };
}

/** Normalizes a text as FTS5 does: lower case, and Latin letters without accents. */
export const normalizeSearchText = (text: string): string =>
  text
    .normalize("NFD")
    .replace(/(?<=\p{Script=Latin})\p{M}+/gu, "")
    .normalize("NFC")
    .toLowerCase();
