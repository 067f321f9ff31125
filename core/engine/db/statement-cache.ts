import type { PrismaBetterSqlite3 } from "@prisma/adapter-better-sqlite3";
import type Sqlite from "better-sqlite3";
import { setRecentlyUsed } from "#core/kernel/collections/recently-used.ts";

type Factory = InstanceType<typeof PrismaBetterSqlite3>;
type Statement = Sqlite.Statement<unknown[]>;
type CachedStatement = { statement: Statement; columns: Sqlite.ColumnDefinition[] | null };
/** The part of a statement that Prisma's adapter uses. */
type BoundStatement = Pick<Statement, "reader" | "run" | "columns"> & { raw: () => { all: () => unknown[] } };

/**
 * Matches statements that select all columns, which aren't cached. Another program can add a column, but a
 * statement's column list is only updated when it runs.
 */
const everyColumn = /[\s,.]\*/;
/** A page uses about twenty different statements; lists of IDs cause one for each length. */
const cacheSizeMax = 200;

/** SQLite plans a statement again whenever a plain `LIMIT ?` gets a value, and Prisma has one in nearly every read. */
const hideLimits = (sql: string): string => sql.replaceAll(" LIMIT ?", " LIMIT +?");

/**
 * Caches prepared statements. SQLite parses and plans a statement whenever it is prepared, which takes twenty times as
 * long as finding a row.
 */
export function addStatementCache(factory: Factory): Factory {
  const connect = factory.connect.bind(factory);
  factory.connect = async () => {
    const adapter = await connect();
    cacheStatements((adapter as unknown as { client: Sqlite.Database }).client);
    return adapter;
  };
  return factory;
}

function cacheStatements(connection: Sqlite.Database): void {
  const prepare = connection.prepare.bind(connection);
  const cache = new Map<string, CachedStatement>();

  function prepareCached(sql: string): CachedStatement {
    const cached = cache.get(sql) ?? { statement: prepare<unknown[]>(hideLimits(sql)), columns: null };
    if (everyColumn.test(sql)) return cached;
    setRecentlyUsed(cache, sql, cached, cacheSizeMax);
    return cached;
  }

  connection.prepare = ((sql: string) => {
    const cached = prepareCached(sql);
    const { statement } = cached;
    // The driver binds values permanently, so they are passed with each run instead.
    const bind = (values: unknown[] = []): BoundStatement => ({
      reader: statement.reader,
      run: () => statement.run(values),
      columns: () => {
        cached.columns ??= statement.columns();
        return cached.columns;
      },
      raw: () => ({ all: () => statement.raw(true).all(values) }),
    });
    return { ...bind(), bind };
  }) as unknown as Sqlite.Database["prepare"];
}
