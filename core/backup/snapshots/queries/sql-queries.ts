import type { Database } from "#core/engine/db/index.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import type { SnapshotSql } from "./page-sql.ts";

/** Queries in plain SQL: their rows, or what each row's column `json` contains. */
export function createSqlQueries(prisma: Database["prisma"]) {
  const queryRows = <T>({ text, params }: SnapshotSql): Promise<T[]> =>
    prisma.$queryRawUnsafe<T[]>(text, ...params);
  const queryJson = async <T>(query: SnapshotSql): Promise<T[]> =>
    (await queryRows<{ json: string }>(query)).map(({ json }) => parseTransientJson<T>(json));
  return { queryRows, queryJson };
}
