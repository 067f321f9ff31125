import { postgresqlDialect } from "#core/engine/db/index.ts";
import { type CanonicalFields, getAuditColumn, getEntryNumber, hashedColumns } from "../chain/canonical.ts";
import { type AuditPageDirection, auditSql, normalizeSearchText } from "../reading/filter-sql.ts";
import type { AuditEntryRange } from "../reading/page-sql.ts";
import { buildOwnOrIntentSql, buildStoredRowSql } from "../reading/row-sql.ts";
import { parseStoredRow } from "../reading/rows.ts";
import { type AuditDialect, searchedColumns } from "./dialect.ts";

const buildHexSql = (text: string): string => `encode(convert_to(coalesce(${text}, ''), 'UTF8'), 'hex')`;
/** The keys of `terms.ts` for the entry `"row"`. */
const keysSql = `('=zza' || ${buildHexSql(`"row"."action"`)} || ' =zzc' || ${buildHexSql(buildOwnOrIntentSql("clusterId"))}
  || CASE WHEN ("row"."actorKind" = 'token') THEN ' =zzt' || ${buildHexSql(`"row"."actorId"`)} ELSE '' END)::tsvector`;

const insertedColumns = [...hashedColumns, "hash", "seal"];
// If the head has moved, this selects and so writes nothing. An error would end the transaction.
const appendSql = `WITH "added" AS (INSERT INTO "AuditEntry" (${insertedColumns.map((name) => `"${name}"`).join(", ")})
    SELECT ${insertedColumns.map(() => "?").join(", ")} FROM "AuditHead" WHERE "id" = 1 AND "entry" = ? AND "hash" = ?
    ON CONFLICT DO NOTHING RETURNING "entry", "actorKind", "actorId", "action", "clusterId", "correlationId"),
  "searchable" AS (INSERT INTO "AuditSearch" ("entry", "words") SELECT "entry", ?::tsvector || ${keysSql} FROM "added" AS "row")
  UPDATE "AuditHead" SET "entry" = "added"."entry", "hash" = ?, "seal" = ? FROM "added" WHERE "id" = 1`;

const unsearchableSql = `SELECT ${buildStoredRowSql(postgresqlDialect)} AS "json" FROM "AuditEntry"
  WHERE "entry" > (SELECT coalesce(max("entry"), 0) FROM "AuditSearch") ORDER BY "entry" LIMIT 2000`;
const fillSql = `INSERT INTO "AuditSearch" ("entry", "words")
  SELECT "entry", ("given"."value" ->> 1)::tsvector || ${keysSql} FROM ${postgresqlDialect.elements("?", "given")}
  JOIN "AuditEntry" AS "row" ON "entry" = ("given"."value" ->> 0)::integer`;

/**
 * The search table stores the words of each entry with their positions. They are split here, because PostgreSQL's rules
 * for letters and capitals depend on the locale of the database.
 */
export const postgresqlAuditDialect: AuditDialect = {
  async append(tx, { fields, hash, seal, previousHash, headSeal }) {
    const before = Number(getAuditColumn(fields, "entry")) - 1;
    const values = [
      ...fields.slice(1),
      hash,
      seal,
      before,
      previousHash,
      toSearchVector(fields),
      hash,
      headSeal,
    ];
    return (await tx.$executeRawUnsafe(appendSql, ...values)) > 0;
  },

  async fillSearch(tx) {
    for (let filled = 0; ;) {
      const unindexedRows = await tx.$queryRawUnsafe<{ json: string }[]>(unsearchableSql);
      if (unindexedRows.length === 0) return filled;
      const rows = unindexedRows.map(({ json }) => parseStoredRow(json));
      await tx.$executeRawUnsafe(
        fillSql,
        JSON.stringify(rows.map((row) => [getEntryNumber(row), toSearchVector(row[0])])),
      );
      filled += rows.length;
    }
  },

  buildFullTextQuery(terms, { outcome, actor = "" }, isOpen) {
    const termQueries = terms.map(({ text, keys, outcomes = [], ids = [] }, at) => {
      const end = isOpen && at === terms.length - 1 ? ":*" : "";
      const texts = text === "" ? [] : [splitTypedText(text).join(" <-> ") + end];
      const objects = ids.map((id) => splitTypedText(id).join(" <-> "));
      return `(${[...texts, ...objects, ...[...keys, ...outcomes].map((key) => `=${key}`)].join(" | ")})`;
    });
    return [...termQueries, ...toUnsearchableTokens(outcome), ...splitTypedText(actor)].join(" & ");
  },

  /**
   * PostgreSQL finds all matches before it sorts them, which takes long for a frequent text. So this first searches a
   * small part of the range, and then as much as should have the missing matches.
   */
  async findMatches(queryEntries, phrase, { low, high }, direction, limit) {
    const matchingEntries: number[] = [];
    let searchedCount = 0;
    while (searchedCount <= high - low && matchingEntries.length < limit) {
      const missing = limit - matchingEntries.length;
      const next =
        searchedCount === 0
          ? firstEntries
          : Math.ceil((1.2 * searchedCount * missing) / matchingEntries.length);
      const part =
        direction === "older"
          ? { low: Math.max(low, high - searchedCount - next + 1), high: high - searchedCount }
          : { low: low + searchedCount, high: Math.min(high, low + searchedCount + next - 1) };
      matchingEntries.push(...(await queryEntries(buildMatchesSql(phrase, part, direction, missing))));
      searchedCount += next;
    }
    return matchingEntries;
  },

  buildMatchesAmongSql: (wantedSql) =>
    `SELECT ${entriesSql} FROM (SELECT "entry" FROM "AuditSearch" JOIN (${wantedSql}) AS "wanted" USING ("entry")
        WHERE "words" @@ ?::tsquery ORDER BY "entry" DESC) AS "found"`,
};

/** The number of entries that show how frequent a text is. */
const firstEntries = 20_000;

const buildMatchesSql = (
  phrase: string,
  { low, high }: AuditEntryRange,
  direction: AuditPageDirection,
  limit: number,
) =>
  auditSql(
    `SELECT ${entriesSql} FROM (SELECT "entry" FROM "AuditSearch" WHERE "words" @@ ?::tsquery
      AND "entry" BETWEEN ?::bigint AND ?::bigint ORDER BY "entry" ${direction === "older" ? "DESC" : "ASC"} LIMIT ${limit}) AS "found"`,
    [phrase, low, high],
  );

const entriesSql = `${postgresqlDialect.jsonText(postgresqlDialect.jsonList(`"entry"`))} AS "json"`;

/** Separates columns, so that no phrase matches across them. Stored texts never contain it. */
const gap = "\0";
/** PostgreSQL rejects words of 2 KB, so longer ones are split into adjacent words. */
const wordOrGap = /[\p{L}\p{N}\p{Co}]{1,500}|\0/gu;

/** The words of an entry in the format of a `tsvector`: `dc1:1 s:2 7f3k2m:3 … =ok`. */
function toSearchVector(fields: CanonicalFields): string {
  const getColumnText = (column: (typeof hashedColumns)[number]) =>
    String(getAuditColumn(fields, column) ?? "");
  const words = splitWordsAndGaps(searchedColumns.map(getColumnText).join(gap));
  const placed = words
    .map((word, index) => (word === gap ? null : `${word}:${index + 1}`))
    .filter((lexeme) => lexeme !== null);
  return [...placed, ...toUnsearchableTokens(getColumnText("outcome"))].join(" ");
}

/** Words that users can't search for. */
const toUnsearchableTokens = (text = ""): string[] => splitWordsAndGaps(text).map((word) => `=${word}`);

const splitWordsAndGaps = (text: string): string[] => normalizeSearchText(text).match(wordOrGap) ?? [];
const splitTypedText = (text: string): string[] => splitWordsAndGaps(text).filter((word) => word !== gap);
