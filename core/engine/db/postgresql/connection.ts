import { checkServerIdentity, TLSSocket } from "node:tls";
import type { ClientConfig, QueryConfig, QueryResult, QueryResultRow } from "pg";
import type { PostgresqlAddress, PostgresqlServer } from "./address.ts";
import { connectWithChannelBinding } from "./channel-binding.ts";
import { createPostgresqlError, noSchemaCode, pooledSchemaCode, quoteIdentifier } from "./faults.ts";
import { loadDriver } from "./load-driver.ts";
import { driverParameters } from "./parameters.ts";
import type { TlsAttempt } from "./tls-attempts.ts";

export type PostgresqlConnection = {
  /** @throws after the limit, and closes the connection. The database may have executed the statement. */
  query<Row extends QueryResultRow = QueryResultRow>(
    statement: string | QueryConfig,
    values?: unknown[],
  ): Promise<QueryResult<Row>>;
  /** The schema of Snapkeep's tables. */
  schema: string;
  isReadOnly: boolean;
  /** `verified`: the server's certificate is valid for its name. */
  protection: "socket" | "none" | "encrypted" | "verified";
  /** Whether it is open, and outside a transaction. */
  isFree(): boolean;
  close(): void;
};

const defaultConnectS = 5;
/** A silent server never confirms the end of a connection. */
const closeMs = 1_000;

/** @param options.limitMs for each statement. The server's own limit can't end one on a connection that went silent. */
export async function openConnection(
  { user, password, database, parameters }: PostgresqlAddress,
  {
    server,
    ssl,
    ...options
  }: { server: PostgresqlServer; ssl: TlsAttempt; limitMs: number; keepsTables: boolean },
): Promise<PostgresqlConnection> {
  const { Client } = await loadDriver();
  const connectMs =
    1_000 * (Number(parameters.connect_timeout) > 0 ? Number(parameters.connect_timeout) : defaultConnectS);
  const needsChannelBinding = !["disable", "prefer", ""].includes(parameters.channel_binding ?? "");
  const client = new Client({
    fallback_application_name: "snapkeep",
    ...Object.fromEntries(Object.entries(parameters).filter(([name]) => driverParameters.includes(name))),
    ...server,
    user,
    password,
    database,
    ssl,
    enableChannelBinding: needsChannelBinding,
    connectionTimeoutMillis: connectMs,
    keepAlive: true,
  } as ClientConfig);
  let isOpen = true;
  const destroy = (error?: Error) => client.connection.stream.destroy(error);
  function close(): void {
    isOpen = false;
    const timer = setTimeout(destroy, closeMs).unref();
    client.end(() => clearTimeout(timer));
  }
  // The running or the next statement reports the error.
  client.on("error", close);

  const createTimedQuery =
    (ms: number): PostgresqlConnection["query"] =>
    async (statement, values) => {
      let isOver = false;
      // A response that arrived while this process was busy is read first.
      const giveUp = () => setImmediate(() => isOver || destroy(new Error("the database doesn't respond")));
      const timer = setTimeout(giveUp, ms);
      try {
        return await client.query(statement, values);
      } finally {
        isOver = true;
        clearTimeout(timer);
      }
    };

  try {
    await (needsChannelBinding ? connectWithChannelBinding(client) : client.connect());
    const { processID: pid } = client as unknown as { processID: number | null };
    const session = await prepareSession(createTimedQuery(connectMs), {
      ...options,
      schema: parameters.schema,
      pid,
    });
    return {
      ...session,
      query: createTimedQuery(options.limitMs),
      protection: classifyProtection(client.connection.stream, server),
      isFree: () => isOpen && client.getTransactionStatus() === "I",
      close,
    };
  } catch (error) {
    close();
    throw error;
  }
}

function classifyProtection(stream: unknown, { host }: PostgresqlServer): PostgresqlConnection["protection"] {
  if (!(stream instanceof TLSSocket)) return host.startsWith("/") ? "socket" : "none";
  const isValid = stream.authorized && checkServerIdentity(host, stream.getPeerCertificate()) === undefined;
  return isValid ? "verified" : "encrypted";
}

type Facts = { pid: number; path: string[]; tablesIn: string | null; isReadOnly: boolean };

/** PgBouncer keeps these four for each client, also if it gives every transaction another session. */
const readFacts = `
SELECT pg_backend_pid() AS "pid", array_remove(current_schemas(false), 'pg_catalog')::text[] AS "path",
  (SELECT "nspname" FROM pg_class JOIN pg_namespace ON pg_namespace."oid" = "relnamespace"
    WHERE pg_class."oid" = to_regclass('"AuditHead"')) AS "tablesIn",
  current_setting('transaction_read_only') = 'on' AS "isReadOnly",
  set_config('DateStyle', 'ISO, MDY', false), set_config('TimeZone', 'UTC', false),
  set_config('client_encoding', 'UTF8', false), set_config('standard_conforming_strings', 'on', false)`;

const findTables = `SELECT FROM pg_tables WHERE "schemaname" = $1 AND "tablename" = 'AuditHead'`;

/** Only for a direct connection, because a pooler would pass these settings on to other clients. */
const setOwn = `
SELECT set_config('default_transaction_isolation', 'read committed', false),
  set_config('extra_float_digits', '1', false), set_config('statement_timeout', $1, false),
  set_config('search_path', coalesce($2, current_setting('search_path')), false)`;

/**
 * Sets what the code relies on, whatever the defaults of the server, the database and the user are.
 *
 * @param options.schema of the URL. Without it, Snapkeep's tables stay where they are, or go into the user's first schema.
 * @param options.keepsTables whether existing tables count before a schema of the URL that has none
 * @param options.pid the process that the server named at the start. A pooler invents one.
 */
async function prepareSession(
  query: <Row extends QueryResultRow>(text: string, values?: unknown[]) => Promise<{ rows: Row[] }>,
  options: { schema: string | undefined; keepsTables: boolean; pid: number | null; limitMs: number },
): Promise<{ schema: string; isReadOnly: boolean }> {
  const [facts] = (await query<Facts>(readFacts)).rows;
  let requestedSchema = options.schema;
  if (requestedSchema !== undefined && options.keepsTables && facts?.tablesIn === "public")
    requestedSchema =
      (await query(findTables, [requestedSchema])).rows.length > 0 ? requestedSchema : undefined;
  const schema = requestedSchema ?? facts?.tablesIn ?? facts?.path[0];
  if (facts === undefined || schema === undefined) throw createPostgresqlError(noSchemaCode);
  const { pid, path, isReadOnly } = facts;
  // Other schemas can have tables of the same names.
  const isAlone = path.length === 1 && path[0] === schema;
  if (pid === options.pid)
    await query(setOwn, [String(options.limitMs), isAlone ? null : quoteIdentifier(schema)]);
  else if (requestedSchema !== undefined && path[0] !== schema) throw createPostgresqlError(pooledSchemaCode);
  return { schema, isReadOnly };
}
