import type { z } from "zod";
import type { Database } from "#core/engine/db/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { listInput } from "../contract.ts";
import { type Cursor, idsSql, matchingSql, countsSql as pageCountsSql, storedSql } from "./page-sql.ts";
import { newestFirst } from "./row-filters.ts";
import { createSqlQueries } from "./sql-queries.ts";

/** The list of snapshots, page by page. */
export function createPageStore(db: Database) {
  const { prisma, dialect } = db;
  const { queryRows } = createSqlQueries(prisma);

  async function storedIn(reach: Reach) {
    const [stored] = await queryRows<{ count: bigint; bytes: number }>(storedSql(reach));
    return { storedCount: Number(stored?.count), storedBytes: Number(stored?.bytes) };
  }

  return {
    async page(input: z.output<typeof listInput>, reach: Reach) {
      const matching = matchingSql(dialect, input, reach);
      const cursor = input.cursor === undefined ? null : parseCursor(input.cursor);
      const backwards = cursor?.direction === "newer";
      const idRows = await queryRows<{ id: string }>(idsSql(dialect, matching, cursor, input.limit + 1));
      const ids = idRows.slice(0, input.limit).map(({ id }) => id);
      const rows = await prisma.snapshot.findMany({ where: { id: { in: ids } }, orderBy: newestFirst });
      const first = rows[0];
      const isAll = cursor === null && idRows.length <= input.limit;
      const [counts] =
        isAll || first === undefined
          ? [{ total: idRows.length, offset: 0 }]
          : await queryRows<{ total: bigint; offset: bigint }>(
              pageCountsSql(dialect, matching, cursor === null ? null : first),
            );
      const { total, offset } = { total: Number(counts?.total), offset: Number(counts?.offset) };
      const stored = await storedIn(reach);
      const last = rows.at(-1);
      const moreOlder = backwards ? true : idRows.length > input.limit;
      return {
        rows,
        total,
        offset,
        ...stored,
        nextCursor: last !== undefined && moreOlder ? toCursor(last, "older") : null,
        previousCursor: first !== undefined && offset > 0 ? toCursor(first, "newer") : null,
      };
    },

    storedIn,
  };
}

function toCursor(row: { takenAt: Date; id: string }, direction: Cursor["direction"]): string {
  return Buffer.from(`${direction} ${row.takenAt.toISOString()} ${row.id}`).toString("base64url");
}

function parseCursor(text: string): Cursor {
  const [direction, time = "", id = ""] = Buffer.from(text, "base64url").toString("utf8").split(" ");
  const takenAt = new Date(time);
  if ((direction !== "older" && direction !== "newer") || Number.isNaN(takenAt.getTime()) || id === "") {
    throw new AppError({
      code: "invalid_input",
      field: "cursor",
      userMessage: "Invalid page. Go back to the first page.",
    });
  }
  return { direction, takenAt, id };
}
