import { formatDatabaseAddress, parseAddress } from "./address.ts";
import { type Source, withConnection } from "./connect.ts";
import type { Connection } from "./connection.ts";
import { type Contents, readContents } from "./contents.ts";
import { createPostgresqlError, deniedCode, readOnlyCode } from "./faults.ts";
import { assertServer } from "./migrations.ts";

export type Examined = Pick<Connection, "schema" | "protection"> & {
  address: string;
  state: Contents["state"];
  /** Whether the tables are in another schema than the one of the URL. */
  ignoresSchema: boolean;
};

/**
 * Checks whether a server could use a database. It changes nothing there.
 * @throws AppError with the cause and what to do
 */
export const examinePostgresql = (source: Source): Promise<Examined> =>
  withConnection(source, async ({ query, schema, protection, isReadOnly }) => {
    const address = formatDatabaseAddress(source.url);
    await assertServer({ query }, address);
    if (isReadOnly) throw createPostgresqlError(readOnlyCode);
    const { state } = await readContents(async (text) => (await query(text)).rows as never);
    if (state === "whole") await query(`EXPLAIN UPDATE "Lease" SET "holder" = "holder"`);
    if (state === "empty") {
      const { rows } = await query(`SELECT has_schema_privilege($1, 'CREATE') AS "may"`, [schema]);
      if (rows[0]?.may !== true) throw createPostgresqlError(deniedCode);
    }
    const ignoresSchema = (parseAddress(source.url).parameters.schema ?? schema) !== schema;
    return { address, schema, protection, state, ignoresSchema };
  });
