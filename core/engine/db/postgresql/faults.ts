import { AppError, isAppError, toErrorCode } from "#core/kernel/errors.ts";
import { describeNetworkFault, findInnermostFault } from "#core/kernel/network/network-faults.ts";
import { diagnoseTlsFault } from "#core/kernel/network/tls-faults.ts";
import { formatDatabaseAddress, parsePostgresqlUrl } from "./address.ts";

/** Quoted for SQL. */
type Names = { user: string; database: string; schema: string };

type PostgresqlFault = {
  /** A clause without names, for clients that aren't signed in. */
  cause: string;
  /** Whether it stays until an administrator acts. */
  isLasting: boolean;
  advice?: (names: Names) => string;
};

const setting = "SNAPKEEP_DATABASE_URL";
const createLastingFault = (cause: string, advice: (names: Names) => string): PostgresqlFault => ({
  cause,
  isLasting: true,
  advice,
});
const createTemporaryFault = (cause: string, advice: string): PostgresqlFault => ({
  cause,
  isLasting: false,
  advice: () => advice,
});

export const readOnlyCode = "25006";
export const noTableCode = "42P01";
export const deniedCode = "42501";
export const noSchemaCode = "3F000";
export const pooledSchemaCode = "pooled schema";
export const noChannelBindingCode = "no channel binding";
export const noTlsMessage = "The server does not support SSL connections";

const describeSchemaGrant = ({ user, database, schema }: Names) =>
  `As its owner, run in ${database}: CREATE SCHEMA IF NOT EXISTS ${schema}; GRANT ALL ON SCHEMA ${schema} TO ${user};`;
const describePasswordAdvice = () => `Check the user and the password in ${setting}.`;
const checkRunning = `Check that PostgreSQL is running, and its address in ${setting}.`;

/** By the code of PostgreSQL or Node. */
const byCode: Record<string, PostgresqlFault> = {
  "28P01": createLastingFault("the user or the password is wrong", describePasswordAdvice),
  "28000": createLastingFault(
    "the server refuses the user",
    () => `Check the user in ${setting}, and pg_hba.conf of the server.`,
  ),
  "3D000": createLastingFault(
    "it doesn't exist",
    ({ user, database }) =>
      `Create it: CREATE DATABASE ${database} OWNER ${user} ENCODING 'UTF8' TEMPLATE template0;`,
  ),
  [deniedCode]: createLastingFault("the user has no permission to create tables", describeSchemaGrant),
  [noSchemaCode]: createLastingFault(
    "the schema doesn't exist, or the user has no permission for it",
    describeSchemaGrant,
  ),
  [pooledSchemaCode]: createLastingFault(
    "a pooler such as PgBouncer doesn't keep the schema of the URL",
    ({ user, database, schema }) =>
      `Run this, then restart the pooler: ALTER ROLE ${user} IN DATABASE ${database} SET search_path = ${schema};`,
  ),
  [noChannelBindingCode]: createLastingFault(
    "the server didn't authenticate with channel binding, which the URL requires",
    () =>
      `Check that this is your server. It needs TLS, and scram-sha-256 in pg_hba.conf. If it can't offer that, replace channel_binding in ${setting} with sslmode=verify-full.`,
  ),
  [readOnlyCode]: createLastingFault(
    "the server is read-only",
    ({ database }) =>
      `Name the primary in ${setting}, or all servers with commas between them. If it is the primary, run: ALTER DATABASE ${database} SET default_transaction_read_only = off;`,
  ),
  "53100": createTemporaryFault("the server's disk is full", "Free up disk space there."),
  "53300": createTemporaryFault("the server has no free connection", "Snapkeep needs up to 12."),
  "57P01": createTemporaryFault("the server has ended the connection", checkRunning),
  "57P03": createTemporaryFault("the server is starting or stopping", checkRunning),
  ECONNREFUSED: createTemporaryFault("connection refused", checkRunning),
  ENOTFOUND: createTemporaryFault("the hostname can't be resolved", `Check the host name in ${setting}.`),
};

/** Errors without a code, or whose code has several causes. The first match counts. */
const byText: [RegExp, PostgresqlFault][] = [
  [
    /^permission denied for database/,
    createLastingFault(
      "the user has no permission to connect",
      ({ user, database }) => `As its owner, run: GRANT CONNECT ON DATABASE ${database} TO ${user};`,
    ),
  ],
  [
    /^permission denied for (?:table|sequence)/,
    createLastingFault(
      "the user has no permission for the tables",
      ({ user, database, schema }) =>
        `As their owner, run in ${database}: GRANT ALL ON ALL TABLES IN SCHEMA ${schema} TO ${user}; GRANT ALL ON ALL SEQUENCES IN SCHEMA ${schema} TO ${user}; To upgrade Snapkeep, the user has to own them.`,
    ),
  ],
  [/client password must be/, createLastingFault("the server asks for a password", describePasswordAdvice)],
  // PgBouncer has one code for all of its errors.
  [
    /^server login has been failing|^pgbouncer cannot connect/,
    createTemporaryFault("PgBouncer can't connect to the server", checkRunning),
  ],
  [
    /^no such database/,
    createLastingFault("PgBouncer doesn't know it", () => "Add it to [databases] in pgbouncer.ini."),
  ],
  [
    /^(?:SASL|password) authentication failed/,
    createLastingFault("the user or the password is wrong", describePasswordAdvice),
  ],
  [
    new RegExp(noTlsMessage),
    createLastingFault(
      "the server offers no TLS",
      () => `Turn on ssl there, or set sslmode=disable in ${setting}.`,
    ),
  ],
  [
    /^the database doesn't respond|^timeout expired|^this process stood still/,
    createTemporaryFault("it doesn't respond", checkRunning),
  ],
  [/^Connection terminated/, createTemporaryFault("the connection was closed", checkRunning)],
];

const caAdvice = `Add the file of its CA to ${setting}: sslrootcert=/path/to/ca.pem, or sslrootcert=system for the CAs of the Snapkeep host.`;

function toTlsFault(error: unknown): PostgresqlFault | null {
  const tls = diagnoseTlsFault(findInnermostFault(error));
  if (tls === null) return null;
  if (tls.problem === "other_name")
    return createLastingFault(
      "the server's certificate is for another name",
      () => `Use a name of the certificate in ${setting}.`,
    );
  if (tls.problem === "unknown_ca" || tls.problem === "self_signed")
    return createLastingFault(tls.what, () => caAdvice);
  return { cause: tls.what, isLasting: tls.problem !== "closed" };
}

/** An error like those of the server, for a fault that Snapkeep finds before a statement fails. */
export const createPostgresqlError = (code: string): Error =>
  Object.assign(new Error(byCode[code]?.cause), { code });

export function diagnosePostgresqlFault(error: unknown): PostgresqlFault {
  if (isAppError(error)) return { cause: "a file that its URL names can't be used", isLasting: true };
  const message = error instanceof Error ? error.message : "";
  const explanation = byText.find(([text]) => text.test(message))?.[1] ?? byCode[toErrorCode(error)];
  if (explanation !== undefined) return explanation;
  // The server's own words can contain names.
  if (error instanceof Error && "severity" in error)
    return { cause: `the server reports error ${toErrorCode(error)}`, isLasting: false };
  return toTlsFault(error) ?? { cause: describeNetworkFault(error), isLasting: false };
}

/** Whether waiting is useless. During a failover, a server can be read-only for a while. */
export const needsAdministrator = (error: unknown): boolean =>
  diagnosePostgresqlFault(error).isLasting && toErrorCode(error) !== readOnlyCode;

/** For pages and `/readyz`. */
export const describeDatabaseFaultPublicly = (error: unknown): string =>
  `Can't use the database: ${diagnosePostgresqlFault(error).cause}.`;

export const quoteIdentifier = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** Explains why a database can't be used, and what to do. For the log and the command line. */
export function toDatabaseConnectionError(url: string, cause: unknown): AppError {
  if (isAppError(cause)) return cause;
  const {
    user = process.env.PGUSER ?? process.env.USER ?? "snapkeep",
    database,
    parameters,
  } = parsePostgresqlUrl(url);
  const schema =
    /^permission denied for schema (.+)/.exec(describeNetworkFault(cause))?.[1] ?? parameters.schema;
  const advice = diagnosePostgresqlFault(cause).advice?.({
    user: quoteIdentifier(user),
    database: quoteIdentifier(database ?? process.env.PGDATABASE ?? user),
    schema: quoteIdentifier(schema ?? "public"),
  });
  const isFromServer = cause instanceof Error && "severity" in cause;
  const reason = isFromServer
    ? cause.message
    : (diagnoseTlsFault(findInnermostFault(cause))?.what ?? diagnosePostgresqlFault(cause).cause);
  return new AppError(
    "storage_failed",
    `Can't use the database ${formatDatabaseAddress(url)}: ${reason}.${advice === undefined ? "" : ` ${advice}`}`,
    { retryable: true, cause },
  );
}
