import { hashedColumns } from "../chain/canonical.ts";
import { auditSql, parseSearchTerms } from "../reading/filter-sql.ts";
import { buildInsertSql } from "../reading/row-sql.ts";
import { type AuditDialect, searchedColumns } from "./dialect.ts";

const appendedColumns = [...hashedColumns, "hash", "seal", "previousHash", "headSeal"];
/** A view whose trigger adds the row and moves the head. It is defined in the migration. */
const appendSql = buildInsertSql("AuditAppend", appendedColumns);
const positionTakenErrors = [
  "the head of the audit log has moved",
  "UNIQUE constraint failed: AuditEntry.entry",
];

/** Uses FTS5 for the search table, which triggers update. */
export const sqliteAuditDialect: AuditDialect = {
  async append(tx, { fields, hash, seal, previousHash, headSeal }) {
    try {
      await tx.$executeRawUnsafe(appendSql, ...fields.slice(1), hash, seal, previousHash, headSeal);
      return true;
    } catch (error) {
      if (error instanceof Error && positionTakenErrors.some((words) => error.message.includes(words)))
        return false;
      throw error;
    }
  },

  fillSearch: () => Promise.resolve(0),

  buildFullTextQuery(terms, { outcome = "", actor = "" }, isOpen) {
    const termQueries = terms.map(({ text, keys, outcomes = [], ids = [] }, at) => {
      const end = isOpen && at === terms.length - 1 ? "*" : "";
      const texts = toColumnPhrases(searchedColumns, text).map((phrase) => phrase + end);
      const keyPhrases = keys.flatMap((key) => toColumnPhrases(["keys"], key));
      const results = outcomes.flatMap((result) => toColumnPhrases(["outcome"], result));
      const objects = ids.flatMap((id) => toColumnPhrases(searchedColumns, id));
      return `(${[...texts, ...objects, ...keyPhrases, ...results].join(" OR ")})`;
    });
    return [
      ...termQueries,
      ...toColumnPhrases(["outcome"], outcome),
      ...toColumnPhrases(["actorName"], actor),
    ].join(" AND ");
  },

  findMatches: (queryEntries, phrase, range, direction, limit) =>
    queryEntries(
      auditSql(
        `SELECT json_group_array("rowid") AS "json" FROM (SELECT "rowid" FROM "AuditSearch" WHERE "AuditSearch" MATCH ?
          AND "rowid" BETWEEN ? AND ? ORDER BY "rowid" ${direction === "older" ? "DESC" : "ASC"} LIMIT ${limit})`,
        [phrase, range.low, range.high],
      ),
    ),

  /** Reads the matches of the search only once. */
  buildMatchesAmongSql: (wantedSql) =>
    `WITH "wanted" AS MATERIALIZED (${wantedSql})
        SELECT json_group_array("rowid") AS "json" FROM (SELECT "rowid" FROM "AuditSearch" WHERE "AuditSearch" MATCH ?
          AND "rowid" BETWEEN (SELECT min("entry") FROM "wanted") AND (SELECT max("entry") FROM "wanted")
          AND +"rowid" IN (SELECT "entry" FROM "wanted") ORDER BY "rowid" DESC)`,
};

/** Converts the user's text to a phrase without any FTS5 syntax. Empty if the text has no words. */
function toColumnPhrases(columns: readonly string[], text: string): string[] {
  const { words } = parseSearchTerms(text.normalize("NFC"));
  return words.length === 0 ? [] : [`{${columns.join(" ")}} : "${words.join(" ")}"`];
}
