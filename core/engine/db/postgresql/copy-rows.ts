import type Sqlite from "better-sqlite3";
import { createConflictError } from "#core/kernel/errors.ts";
import { openSqlite } from "../open-sqlite.ts";
import type { PostgresqlConnection } from "./connection.ts";
import { hashedNull } from "./hashed-null.ts";
import { replaceNullCharacters } from "./null-characters.ts";

const batchRows = 1_000;
/** PostgreSQL has its own rows in these. The audit log fills its search table. */
const skippedTables = ["_prisma_migrations", "Lease", "AuditSearch"];
/** Their texts are hashed, so they have to be read back as they were. */
const hashedTables = ["AuditEntry"];

type Table = { name: string; columns: Map<string, string> };
type Row = Record<string, unknown>;

/** Whether the database contains data of Snapkeep. */
export async function hasSnapkeepData(client: PostgresqlConnection): Promise<boolean> {
  const { rows } = await client.query(
    `SELECT EXISTS (SELECT 1 FROM "AuditEntry") OR EXISTS (SELECT 1 FROM "Setting") OR EXISTS (SELECT 1 FROM "Snapshot") AS "found"`,
  );
  return rows[0]?.found === true;
}

/**
 * Copies every row of a SQLite file into an empty database of the same version. For use in a transaction.
 * @returns the number of rows by table, counted on both sides.
 * @throws AppError `conflict` if a row can't be stored, or if the numbers differ.
 */
export async function copyRowsFromSqlite(
  file: string,
  client: PostgresqlConnection,
): Promise<Record<string, number>> {
  using source = openSqlite(file, { readonly: true, fileMustExist: true });
  source.defaultSafeIntegers(true);
  const counts: Record<string, number> = {};
  for (const table of await listTables(client)) {
    const expected = Number(source.prepare(`SELECT count(*) FROM "${table.name}"`).pluck().get());
    await copyTable(source, client, table);
    const { rows } = await client.query(`SELECT count(*) AS "count" FROM "${table.name}"`);
    const rowCount = Number(rows[0]?.count);
    if (rowCount !== expected)
      throw createConflictError(
        `${table.name} has ${expected} rows in ${file}, but ${rowCount} arrived in PostgreSQL.`,
      );
    counts[table.name] = rowCount;
  }
  await resetSequences(client);
  return counts;
}

/** Tables with the types of their columns. Tables with references to others come last. */
async function listTables(client: PostgresqlConnection): Promise<Table[]> {
  const { rows } = await client.query<{ table: string; column: string; type: string; refers: boolean }>(
    `SELECT "c".table_name AS "table", column_name AS "column", data_type AS "type",
        EXISTS (SELECT 1 FROM pg_constraint WHERE contype = 'f' AND conrelid = format('%I', "c".table_name)::regclass) AS "refers"
      FROM information_schema.columns AS "c" JOIN information_schema.tables AS "t" USING (table_schema, table_name)
      WHERE table_schema = current_schema() AND table_type = 'BASE TABLE' AND NOT "c".table_name = ANY($1)
      ORDER BY "refers", "table", ordinal_position`,
    [skippedTables],
  );
  const tables = new Map<string, Table>();
  for (const { table: name, column, type } of rows) {
    tables.getOrInsert(name, { name, columns: new Map() }).columns.set(column, type);
  }
  return [...tables.values()];
}

async function copyTable(
  source: Sqlite.Database,
  client: PostgresqlConnection,
  { name, columns }: Table,
): Promise<void> {
  const list = [...columns.keys()].map((column) => `"${column}"`).join(", ");
  // One JSON text for many rows: it has no limit of 65,535 values, and each value gets its column's type.
  const text = `INSERT INTO "${name}" (${list}) SELECT ${list} FROM json_populate_recordset(NULL::"${name}", $1::json)`;
  let batch: Row[] = [];
  const flush = async () => {
    if (batch.length > 0) await client.query(text, [JSON.stringify(batch)]);
    batch = [];
  };
  for (const row of source.prepare<[], Row>(`SELECT ${list} FROM "${name}"`).iterate()) {
    for (const [column, value] of Object.entries(row))
      row[column] =
        hashedTables.includes(name) && typeof value === "string"
          ? value.replaceAll("\0", hashedNull)
          : toPostgresql(value, columns.get(column) ?? "");
    batch.push(row);
    if (batch.length === batchRows) await flush();
  }
  await flush();
}

/** SQLite has numbers for flags, and for times that old versions wrote. */
function toPostgresql(value: unknown, type: string): unknown {
  if (typeof value === "string") return replaceNullCharacters(value);
  if (typeof value !== "bigint") return value;
  if (type === "boolean") return value !== 0n;
  return type.startsWith("timestamp") ? new Date(Number(value)).toISOString() : value.toString();
}

/** Sets the sequences of numbered columns to the highest number. */
async function resetSequences(client: PostgresqlConnection): Promise<void> {
  const { rows } = await client.query<{ table: string; column: string }>(
    `SELECT table_name AS "table", column_name AS "column" FROM information_schema.columns
      WHERE table_schema = current_schema() AND column_default LIKE 'nextval(%'`,
  );
  for (const { table, column } of rows)
    await client.query(
      `SELECT setval(pg_get_serial_sequence('"${table}"', '${column}'), coalesce(max("${column}"), 0) + 1, false) FROM "${table}"`,
    );
}
