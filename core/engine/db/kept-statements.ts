import type { PrismaBetterSqlite3 } from "@prisma/adapter-better-sqlite3";
import type Sqlite from "better-sqlite3";

type Factory = InstanceType<typeof PrismaBetterSqlite3>;
type Statement = Sqlite.Statement<unknown[]>;
type Kept = { statement: Statement; columns: Sqlite.ColumnDefinition[] | null };
/** The used part of a statement. */
type Bound = Pick<Statement, "reader" | "run" | "columns"> & { raw: () => { all: () => unknown[] } };

/**
 * Matches statements that select all columns. Another program can add a column, but a statement's column list is only
 * updated when it runs.
 */
const everyColumn = /[\s,.]\*/;
/** A page uses about twenty different statements; lists of IDs cause one for each length. */
const keptMax = 200;

/**
 * Caches prepared statements. SQLite parses and plans a statement whenever it is prepared, which takes twenty times as
 * long as finding a row.
 */
export function keepingStatements(factory: Factory): Factory {
  const connect = factory.connect.bind(factory);
  factory.connect = async () => {
    const adapter = await connect();
    keepStatements((adapter as unknown as { client: Sqlite.Database }).client);
    return adapter;
  };
  return factory;
}

function keepStatements(connection: Sqlite.Database): void {
  const prepare = connection.prepare.bind(connection);
  const kept = new Map<string, Kept>();

  function keptOf(text: string): Kept {
    const found = kept.get(text) ?? { statement: prepare<unknown[]>(text), columns: null };
    if (everyColumn.test(text)) return found;
    // Sorted by last use, so that the first is removed.
    kept.delete(text);
    kept.set(text, found);
    const [oldest] = kept.keys();
    if (kept.size > keptMax && oldest !== undefined) kept.delete(oldest);
    return found;
  }

  connection.prepare = ((text: string) => {
    const found = keptOf(text);
    const { statement } = found;
    // The driver binds values permanently, so they are passed with each run instead.
    const bind = (values: unknown[] = []): Bound => ({
      reader: statement.reader,
      run: () => statement.run(values),
      columns: () => {
        found.columns ??= statement.columns();
        return found.columns;
      },
      raw: () => ({ all: () => statement.raw(true).all(values) }),
    });
    return { ...bind(), bind };
  }) as unknown as Sqlite.Database["prepare"];
}
