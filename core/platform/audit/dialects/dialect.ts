import type { Tx } from "#core/engine/db/index.ts";
import type { CanonicalFields } from "../chain/canonical.ts";
import type { AuditPageDirection, AuditQueryFilter, AuditSql } from "../reading/filter-sql.ts";
import type { AuditEntryRange } from "../reading/page-sql.ts";
import type { AuditSearchTerm } from "../search/terms.ts";

/** A row with the values that are written with it. */
export type ChainedAuditRow = {
  fields: CanonicalFields;
  hash: string;
  seal: string;
  previousHash: string;
  headSeal: string;
};

/** The parts of the audit log that differ between the databases. All other SQL works on both. */
export type AuditDialect = {
  /**
   * Adds a row after the head and moves the head. One statement, because every action waits for it.
   * @returns false if the head has moved or the position is taken. Nothing is written then, and the transaction continues.
   */
  append: (tx: Tx, row: ChainedAuditRow) => Promise<boolean>;
  /** Adds entries to the search table that were written in another way. @returns how many */
  fillSearch: (tx: Tx) => Promise<number>;
  /**
   * Converts terms to a query for the search table. It includes the filter's outcome and actor, so that a frequent text
   * and a rare outcome are combined there, not row by row. Those are checked again in any case.
   * @param isOpen whether the last word of the last term can be incomplete
   */
  buildFullTextQuery: (
    terms: readonly AuditSearchTerm[],
    filter: AuditQueryFilter,
    isOpen: boolean,
  ) => string;
  /** Entries of a range that a phrase finds, in the direction's order of entries. */
  findMatches: (
    ask: (query: AuditSql) => Promise<number[]>,
    phrase: string,
    range: AuditEntryRange,
    direction: AuditPageDirection,
    limit: number,
  ) => Promise<number[]>;
  /** The entries of a subquery that match a phrase, newest first. The phrase is its last parameter. */
  buildMatchesAmongSql: (wantedSql: string) => string;
};

/** The columns that a text is looked for in. */
export const searchedColumns = [
  "target",
  "targetId",
  "snapshotId",
  "actorName",
  "address",
  "requestId",
  "reason",
  "detail",
] as const;
