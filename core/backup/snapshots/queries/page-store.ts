import type { z } from "zod";
import type { Database } from "#core/engine/db/index.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import { defaultSort, type snapshotListInput } from "../contract.ts";
import { formatHistoryCursor, parseHistoryCursor } from "./page-cursor.ts";
import {
  buildPageIdsSql,
  buildSnapshotFilterSql,
  buildStoredTotalsSql,
  buildPageCountsSql as pageCountsSql,
  toPositionAfter,
} from "./page-sql.ts";
import { createSqlQueries } from "./sql-queries.ts";

type RankedId = { id: string; rank: string };

/** The list of snapshots, page by page. */
export function createPageStore(db: Database) {
  const { prisma, dialect } = db;
  const { queryRows } = createSqlQueries(prisma);

  async function readStoredTotals(reach: Reach) {
    const [stored] = await queryRows<{ count: bigint; localCount: bigint; bytes: number }>(
      buildStoredTotalsSql(reach),
    );
    return {
      storedCount: Number(stored?.count),
      localCount: Number(stored?.localCount),
      storedBytes: Number(stored?.bytes),
    };
  }

  async function loadRankedRows(idRows: readonly RankedId[]) {
    const rows = await prisma.snapshot.findMany({ where: { id: { in: idRows.map(({ id }) => id) } } });
    return idRows
      .map(({ id, rank }) => {
        const row = rows.find((candidate) => candidate.id === id);
        return row === undefined ? null : { ...row, rank: Number(rank) };
      })
      .filter((row) => row !== null);
  }

  return {
    async listPage(input: z.output<typeof snapshotListInput>, reach: Reach) {
      const { sort = defaultSort } = input;
      const listing = { matching: buildSnapshotFilterSql(dialect, input, reach), sort };
      const cursor = input.cursor === undefined ? null : parseHistoryCursor(input.cursor, sort);
      const idRows = await queryRows<RankedId>(buildPageIdsSql(dialect, listing, cursor, input.limit + 1));
      const rows = await loadRankedRows(idRows.slice(0, input.limit));
      if (cursor?.isBackwards) rows.reverse();
      // All rows behind a cursor can have been deleted. The empty page then begins right after the last row.
      const first =
        rows[0] ?? (cursor === null || cursor.isBackwards ? undefined : toPositionAfter(cursor, sort));
      const isAll = cursor === null && idRows.length <= input.limit;
      const [counts] = isAll
        ? [{ total: idRows.length, offset: 0 }]
        : await queryRows<{ total: bigint; offset: bigint }>(
            pageCountsSql(dialect, listing, cursor === null ? null : (first ?? null)),
          );
      const { total, offset } = { total: Number(counts?.total), offset: Number(counts?.offset) };
      const { storedCount, storedBytes } = await readStoredTotals(reach);
      const last = rows.at(-1);
      const hasNext = cursor?.isBackwards ? offset + rows.length < total : idRows.length > input.limit;
      return {
        rows,
        total,
        offset,
        storedCount,
        storedBytes,
        nextCursor:
          last !== undefined && hasNext ? formatHistoryCursor({ ...last, isBackwards: false }, sort) : null,
        previousCursor:
          first !== undefined && offset > 0
            ? formatHistoryCursor({ ...first, isBackwards: true }, sort)
            : null,
      };
    },

    readStoredTotals,
  };
}
