import { checkServerIdentity, TLSSocket } from "node:tls";
import type { ClientConfig, QueryConfig, QueryResult, QueryResultRow } from "pg";
import type { Address, Server } from "./address.ts";
import { loadDriver } from "./load-driver.ts";
import { driverParameters } from "./parameters.ts";
import { prepareSession } from "./session.ts";
import type { TlsAttempt } from "./tls-attempts.ts";

export type Connection = {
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
  { user, password, database, parameters }: Address,
  { server, ssl, ...options }: { server: Server; ssl: TlsAttempt; limitMs: number; keepsTables: boolean },
): Promise<Connection> {
  const { Client } = await loadDriver();
  const connectMs =
    1_000 * (Number(parameters.connect_timeout) > 0 ? Number(parameters.connect_timeout) : defaultConnectS);
  const client = new Client({
    fallback_application_name: "snapkeep",
    ...Object.fromEntries(Object.entries(parameters).filter(([name]) => driverParameters.includes(name))),
    ...server,
    user,
    password,
    database,
    ssl,
    enableChannelBinding: parameters.channel_binding === "require",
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
    (ms: number): Connection["query"] =>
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
    await client.connect();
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

function classifyProtection(stream: unknown, { host }: Server): Connection["protection"] {
  if (!(stream instanceof TLSSocket)) return host.startsWith("/") ? "socket" : "none";
  const isValid = stream.authorized && checkServerIdentity(host, stream.getPeerCertificate()) === undefined;
  return isValid ? "verified" : "encrypted";
}
