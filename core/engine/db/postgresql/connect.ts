import { defer } from "#core/kernel/disposal.ts";
import { toErrorCode } from "#core/kernel/errors.ts";
import { diagnoseTlsFault } from "#core/kernel/network/tls-faults.ts";
import {
  formatHostAndPort,
  isSocket,
  type PostgresqlServer,
  parsePostgresqlUrl,
  withRenewedLogin,
} from "./address.ts";
import { openConnection, type PostgresqlConnection } from "./connection.ts";
import {
  createPostgresqlError,
  diagnosePostgresqlFault,
  noTlsMessage,
  readOnlyCode,
  toDatabaseConnectionError,
} from "./faults.ts";
import { planTlsAttempts } from "./tls-attempts.ts";

/** A database, and the servers whose certificates have passed the full check before, as `host:port`. */
export type PostgresqlSource = {
  url: string;
  /** The URL as its file has it now. New connections use its user and password. */
  renewedUrl?: () => string | undefined;
  verified?: { has(server: string): boolean; add(server: string): unknown };
  /** An existing database can have its tables in `public`, although its URL names another schema. */
  keepsTables?: boolean;
};

/** As long as a transaction can take. */
export const statementMs = 30_000;
/** For migrations and the move, which can rewrite large tables. */
export const longStatementMs = 3_600_000;

/** Whether the server may accept the same user with TLS instead of without, or the reverse. */
const isAboutTls = (error: unknown): boolean =>
  toErrorCode(error) === "28000" ||
  (error instanceof Error &&
    (error.message === noTlsMessage ||
      /SSL required/.test(error.message) ||
      diagnoseTlsFault(error) !== null));

/**
 * @returns a function that connects to the first server of the URL that accepts writes. It starts with the one that did
 * so last.
 * @throws AppError `invalid_input` for an invalid URL
 */
export function createPostgresqlConnector(
  { url, renewedUrl, verified, keepsTables = false }: PostgresqlSource,
  limitMs = statementMs,
): () => Promise<PostgresqlConnection> {
  let address = parsePostgresqlUrl(url);
  const { parameters } = address;
  let { servers } = address;
  // Commands that only read can use a single read-only server.
  const mustWrite =
    servers.length > 1 || /^(?:read-write|primary)$/.test(parameters.target_session_attrs ?? "");

  async function connectTo(server: PostgresqlServer): Promise<PostgresqlConnection> {
    const name = formatHostAndPort(server);
    const attempts = isSocket(server)
      ? [false as const]
      : planTlsAttempts(parameters, verified?.has(name) === true);
    const errors: unknown[] = [];
    for (const ssl of attempts) {
      try {
        const connection = await openConnection(address, { server, ssl, limitMs, keepsTables });
        if (connection.protection === "verified") verified?.add(name);
        return connection;
      } catch (error) {
        errors.push(error);
        if (!isAboutTls(error)) throw error;
      }
    }
    throw errors.find((error) => !(error instanceof Error && error.message === noTlsMessage)) ?? errors[0];
  }

  return async () => {
    address = withRenewedLogin(address, renewedUrl?.() ?? url);
    const errors: unknown[] = [];
    for (const server of servers) {
      try {
        const connection = await connectTo(server);
        if (mustWrite && connection.isReadOnly) {
          connection.close();
          throw createPostgresqlError(readOnlyCode);
        }
        servers = [server, ...address.servers.filter((other) => other !== server)];
        return connection;
      } catch (error) {
        errors.push(error);
      }
    }
    // A replica is no fault while the primary is unreachable, but a wrong password is.
    const others = errors.filter((error) => toErrorCode(error) !== readOnlyCode);
    throw others.find((error) => diagnosePostgresqlFault(error).isLasting) ?? others[0] ?? errors[0];
  };
}

/** Runs `work` on a connection of its own. What it doesn't commit is rolled back. @throws AppError with advice */
export async function withConnection<T>(
  source: PostgresqlSource,
  work: (connection: PostgresqlConnection) => Promise<T>,
  limitMs = statementMs,
): Promise<T> {
  try {
    const connection = await createPostgresqlConnector(source, limitMs)();
    using _connection = defer(() => connection.close());
    return await work(connection);
  } catch (cause) {
    throw toDatabaseConnectionError(source.url, cause);
  }
}
