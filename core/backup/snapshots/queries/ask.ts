import type { Database } from "#core/engine/db/index.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import type { Sql } from "./page-sql.ts";

/** Queries in plain SQL: their rows, or what each row's column `json` contains. */
export function createAsk(prisma: Database["prisma"]) {
  const ask = <T>({ text, params }: Sql): Promise<T[]> => prisma.$queryRawUnsafe<T[]>(text, ...params);
  const askJson = async <T>(query: Sql): Promise<T[]> =>
    (await ask<{ json: string }>(query)).map(({ json }) => parseTransientJson<T>(json));
  return { ask, askJson };
}
