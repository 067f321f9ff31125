import type { PrismaPg } from "@prisma/adapter-pg";

type Adapter = Awaited<ReturnType<InstanceType<typeof PrismaPg>["connect"]>>;
type Queries = Pick<Adapter, "queryRaw" | "executeRaw">;

/** Replaces the character 0 by its symbol, ␀. SQLite can store it, PostgreSQL can't. */
export const replaceNullCharacters = (text: string): string =>
  text.includes("\0") ? text.replaceAll("\0", "␀") : text;

/** Does this for every value of a statement, so that a key name or header from outside can't make it fail. */
export function sanitizeNullsInQueries<Of extends Queries>(queries: Of): Of {
  const { queryRaw, executeRaw } = queries;
  const sanitizeValue = (value: unknown): unknown =>
    typeof value === "string" ? replaceNullCharacters(value) : value;
  queries.queryRaw = (query) => queryRaw.call(queries, { ...query, args: query.args.map(sanitizeValue) });
  queries.executeRaw = (query) => executeRaw.call(queries, { ...query, args: query.args.map(sanitizeValue) });
  return queries;
}
