import { formatDatabaseAddress, parsePostgresqlUrl } from "./address.ts";
import { type PostgresqlSource, withConnection } from "./connect.ts";
import type { PostgresqlConnection } from "./connection.ts";
import { type PostgresqlContents, readPostgresqlDataState } from "./contents.ts";
import { createPostgresqlError, deniedCode, readOnlyCode } from "./faults.ts";
import { assertServerVersionAndEncoding } from "./migrations.ts";

type PostgresqlExamination = Pick<PostgresqlConnection, "schema" | "protection"> & {
  address: string;
  state: PostgresqlContents["state"];
  /** Whether the tables are in another schema than the one of the URL. */
  ignoresSchema: boolean;
};

/**
 * Checks whether a server could use a database. It changes nothing there.
 * @throws AppError with the cause and what to do
 */
export const examinePostgresql = (source: PostgresqlSource): Promise<PostgresqlExamination> =>
  withConnection(source, async ({ query, schema, protection, isReadOnly }) => {
    const address = formatDatabaseAddress(source.url);
    await assertServerVersionAndEncoding({ query }, address);
    if (isReadOnly) throw createPostgresqlError(readOnlyCode);
    const { state } = await readPostgresqlDataState(async (text) => (await query(text)).rows as never);
    if (state === "whole") await query(`EXPLAIN UPDATE "Lease" SET "holder" = "holder"`);
    if (state === "empty") {
      const { rows } = await query(`SELECT has_schema_privilege($1, 'CREATE') AS "may"`, [schema]);
      if (rows[0]?.may !== true) throw createPostgresqlError(deniedCode);
    }
    const ignoresSchema = (parsePostgresqlUrl(source.url).parameters.schema ?? schema) !== schema;
    return { address, schema, protection, state, ignoresSchema };
  });
