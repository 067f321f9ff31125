import { randomUUID } from "node:crypto";
import { chmodSync } from "node:fs";
import pg from "pg";
import { reservePorts } from "../free-ports.ts";
import { makeTempFolder, registerChild, removeTempFolder } from "../leftovers.ts";
import { startPostgresqlServer } from "../postgresql-server.ts";
import { pathOfProgram } from "../programs/find-program.ts";

export type Postgres = Awaited<ReturnType<typeof startPostgres>>;

/** Starts an empty PostgreSQL on loopback, for as long as this process or test file runs. */
export async function startPostgres({ isDurable = false, hasSocket = false } = {}) {
  const programs = await pathOfProgram("postgresql");
  const folder = makeTempFolder("snapkeep-postgresql-");
  chmodSync(folder, 0o755);
  const block = await reservePorts(1);
  const port = block.ports[0] ?? 0;
  const { child, url } = await startPostgresqlServer({ programs, folder, port, isDurable, hasSocket });
  registerChild(child);
  const ended = new Promise((resolve) => child.once("exit", resolve));
  return {
    /** The address of the database `postgres`. */
    url,
    port,
    /** Has the socket, and the folder `data`. */
    folder,
    createDatabase: () => createDatabase(url),
    async stop(): Promise<void> {
      child.kill("SIGQUIT");
      await ended;
      block.release();
      removeTempFolder(folder);
    },
  };
}

/** Creates an empty database. @returns its address. */
export async function createDatabase(
  serverUrl: string,
  { name = `test_${randomUUID().replaceAll("-", "")}` } = {},
): Promise<string> {
  await askPostgres(serverUrl, `CREATE DATABASE "${name}" TEMPLATE template0`);
  return new URL(name, serverUrl).href;
}

/** One statement over a connection of its own. */
export async function askPostgres<Row extends pg.QueryResultRow>(
  url: string,
  text: string,
  values: unknown[] = [],
): Promise<Row[]> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    return (await client.query<Row>(text, values)).rows;
  } finally {
    await client.end();
  }
}
