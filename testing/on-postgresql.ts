import pg from "pg";
import { migratePostgresql } from "#core/db/postgresql/migrations.ts";
import bundlePrograms from "./bundled-programs.ts";
import { createDatabase, postgresqlPrograms, startPostgres } from "./postgres.ts";
import { postgresqlMigrations, templateName } from "./test-records.ts";

/** Before the first integration test on PostgreSQL: one server for all of them, with a database to copy. */
export default async function preparePostgresql(): Promise<() => Promise<void>> {
  const removePrograms = await bundlePrograms();
  const server = await startPostgres();
  const url = await createDatabase(server.url, { name: templateName });
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  await migratePostgresql(client, { url, folder: postgresqlMigrations, mayMigrate: true });
  await client.end();
  process.env.POSTGRESQL_BIN = postgresqlPrograms;
  process.env.TEST_POSTGRESQL = server.url;
  return async () => {
    removePrograms();
    await server.stop();
  };
}
