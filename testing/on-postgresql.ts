import type { TestProject } from "vitest/node";
import { withConnection } from "#core/engine/db/postgresql/connect.ts";
import { migratePostgresql } from "#core/engine/db/postgresql/migrations.ts";
import makeProgramFolder from "./bundled-programs.ts";
import { pathOfProgram } from "./programs/find-program.ts";
import { createDatabase, startPostgres } from "./servers/postgres.ts";
import { postgresqlMigrations, templateName } from "./test-records.ts";

/** Before the first integration test on PostgreSQL: one server for all of them, with a database to copy. */
export default async function preparePostgresql(project: TestProject): Promise<() => Promise<void>> {
  const programs = await pathOfProgram("postgresql");
  const removePrograms = makeProgramFolder();
  const server = await startPostgres();
  const url = await createDatabase(server.url, { name: templateName });
  await withConnection({ url }, (client) =>
    migratePostgresql(client, { url, folder: postgresqlMigrations, mayMigrate: true }),
  );
  // Only for this project, because the tests on SQLite can be a part of the same run.
  Object.assign(project.config.env, { POSTGRESQL_BIN: programs, TEST_POSTGRESQL: server.url });
  return async () => {
    removePrograms();
    await server.stop();
  };
}
