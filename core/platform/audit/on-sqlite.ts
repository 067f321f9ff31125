import { sqliteDialect } from "#core/engine/db/index.ts";
import { hashedColumns } from "./canonical.ts";
import { sql, toWords } from "./filter-sql.ts";
import { type OnDatabase, searchedColumns } from "./on-database.ts";
import { walks } from "./page-sql.ts";

const appended = [...hashedColumns, "hash", "seal", "previousHash", "headSeal"];
/** A view whose trigger adds the row and moves the head. It is defined in the migration. */
const appendSql = `INSERT INTO "AuditAppend" (${appended.map((name) => `"${name}"`).join(", ")})
  VALUES (${appended.map(() => "?").join(", ")})`;
const positionIsTaken = ["the head of the audit log has moved", "UNIQUE constraint failed: AuditEntry.entry"];

/** Uses FTS5 for the search table, which triggers update. */
export const onSqlite: OnDatabase = {
  async append(tx, { fields, hash, seal, previousHash, headSeal }) {
    try {
      await tx.$executeRawUnsafe(appendSql, ...fields.slice(1), hash, seal, previousHash, headSeal);
      return true;
    } catch (error) {
      if (error instanceof Error && positionIsTaken.some((words) => error.message.includes(words)))
        return false;
      throw error;
    }
  },

  fillSearch: () => Promise.resolve(0),

  phrasesOf({ q, action, outcome, actor }) {
    const { whole, open } = toPhrases(q ?? "");
    const conditions = Object.entries({ action, outcome, actorName: actor }).flatMap(([column, value]) => {
      const { whole: words } = toPhrases(value ?? "");
      return words === '""' ? [] : [`AND {${column}} : ${words}`];
    });
    const among = (phrase: string) =>
      [`({${searchedColumns.join(" ")}} : ${phrase})`, ...conditions].join(" ");
    return { whole: among(whole), open: open === null ? null : among(open) };
  },

  matches: (ask, phrase, range, direction, limit) =>
    ask(
      sql(
        `SELECT json_group_array("rowid") AS "json" FROM (SELECT "rowid" FROM "AuditSearch" WHERE "AuditSearch" MATCH ?
          AND "rowid" BETWEEN ? AND ? ORDER BY "rowid" ${direction === "older" ? "DESC" : "ASC"} LIMIT ${limit})`,
        [phrase, range.low, range.high],
      ),
    ),

  /** Reads the matches of the search only once. */
  rareMatchesSql(phrase, plan) {
    const found = walks(sqliteDialect, plan, []).map((where) =>
      sql(`SELECT "entry" FROM "AuditEntry" WHERE ${where.text}`, where.params),
    );
    if (found.length === 0) return sql(`SELECT '[]' AS "json"`);
    return sql(
      `WITH "wanted" AS MATERIALIZED (${found.map((one) => one.text).join(" UNION ALL ")})
        SELECT json_group_array("rowid") AS "json" FROM (SELECT "rowid" FROM "AuditSearch" WHERE "AuditSearch" MATCH ?
          AND "rowid" BETWEEN (SELECT min("entry") FROM "wanted") AND (SELECT max("entry") FROM "wanted")
          AND +"rowid" IN (SELECT "entry" FROM "wanted") ORDER BY "rowid" DESC)`,
      [...found.flatMap((one) => one.params), phrase],
    );
  },
};

/** Converts the user's text to a phrase for FTS5. In `open`, the last word can be incomplete. */
export function toPhrases(q: string): { whole: string; open: string | null } {
  const { words, isOpen } = toWords(q);
  const whole = `"${words.join(" ")}"`;
  return { whole, open: isOpen ? `${whole}*` : null };
}
