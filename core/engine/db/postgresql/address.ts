import { existsSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { AppError } from "#core/kernel/errors.ts";
import { findSimilarParameter, listIgnoredParameters } from "./parameters.ts";

/** A host that starts with a slash is the folder of a socket. */
export type PostgresqlServer = { host: string; port: number };

export type PostgresqlAddress = {
  servers: PostgresqlServer[];
  /** Undefined: the driver uses `PGUSER`, `PGPASSWORD` and `PGDATABASE`, or its defaults. */
  user: string | undefined;
  password: string | undefined;
  database: string | undefined;
  parameters: Readonly<Record<string, string | undefined>>;
};

const defaultPort = 5432;
/** Without a host, libpq uses a socket. Saved URLs without a host can also mean localhost. */
const defaultHosts = ["localhost", "/var/run/postgresql"];

const createInvalidUrlError = (why: string) =>
  new AppError("invalid_input", `The URL of the database is invalid: ${why}.`);

/** A percent sign that starts no valid escape stands for itself. */
const decodePercentEscapes = (text: string): string =>
  text.replace(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes;
    }
  });

/**
 * Reads a URL as libpq does. `URL` can't: it rejects several hosts, and a user without a host.
 * @param env the variables that libpq uses for parts that the URL doesn't have
 * @throws AppError `invalid_input`, which never contains the password
 */
export function parsePostgresqlUrl(
  url: string,
  env: Record<string, string | undefined> = process.env,
): PostgresqlAddress {
  const [, authority, rest = ""] = /^postgres(?:ql)?:\/\/([^/?#]*)(.*)$/is.exec(url) ?? [];
  if (authority === undefined) throw createInvalidUrlError("it must start with postgresql://");
  assertPasswordEscaped(authority, rest);
  const [, path = "", query = ""] = /^\/?([^?#]*)\??([^#]*)/s.exec(rest) ?? [];
  const parameters = Object.fromEntries([...new URLSearchParams(query)].filter(([, value]) => value !== ""));
  for (const name of listIgnoredParameters(parameters)) {
    const similar = findSimilarParameter(name);
    if (similar !== null)
      throw createInvalidUrlError(
        `it has the unknown parameter ${JSON.stringify(name)}. Write ${similar}, or remove it`,
      );
  }
  const at = authority.lastIndexOf("@");
  const [user = "", ...password] = authority.slice(0, Math.max(at, 0)).split(":");
  const sslmode = parameters.sslmode ?? chooseDefaultSslMode(parameters, env.PGSSLMODE || undefined);
  return {
    servers: parseServers(authority.slice(at + 1), parameters, env),
    user: parameters.user ?? (decodePercentEscapes(user) || undefined),
    password: parameters.password ?? (decodePercentEscapes(password.join(":")) || undefined),
    database: decodePercentEscapes(path) || parameters.dbname,
    parameters: {
      sslmode,
      ...chooseDefaultCa(sslmode ?? parameters.ssl, env.PGSSLROOTCERT),
      ...parameters,
    },
  };
}

/** Saved URLs with the file of a certificate rely on being verified, so `PGSSLMODE` can't weaken them. */
function chooseDefaultSslMode(
  { ssl, sslrootcert, sslcert }: PostgresqlAddress["parameters"],
  mode: string | undefined,
) {
  const namesFile = sslrootcert !== undefined || sslcert !== undefined;
  return ssl !== undefined || (namesFile && !mode?.startsWith("verify-")) ? undefined : mode;
}

/**
 * `PGSSLROOTCERT` may be set for other programs, so it never turns TLS on, and a missing file is no error.
 * @param mode the value of `sslmode` or `ssl`
 */
function chooseDefaultCa(mode = "", sslrootcert = ""): PostgresqlAddress["parameters"] {
  const requiresTls = /^(?:require|verify.*|true|1)$/.test(mode);
  return requiresTls && (sslrootcert === "system" || existsSync(sslrootcert)) ? { sslrootcert } : {};
}

/** These characters end the host, so the user would be taken for a host, and the password shown in errors. */
function assertPasswordEscaped(authority: string, rest: string): void {
  const [beforeParameters = ""] = rest.split(/\?\w+=/);
  const isInDatabaseName = authority.includes("@") && /^\/[^/?#]*$/.test(beforeParameters);
  if (!beforeParameters.includes("@") || isInDatabaseName) return;
  const character = rest.charAt(0);
  throw createInvalidUrlError(
    `the password contains "${character}". Write it as ${encodeURIComponent(character)}`,
  );
}

function parseServers(
  text: string,
  parameters: PostgresqlAddress["parameters"],
  env: PostgresqlAddress["parameters"],
): PostgresqlServer[] {
  const serversInUrl = text.split(",").map((serverText) => {
    const [, bracketed, plain = "", port = ""] = /^(?:\[(.*)\]|([^:]*))(?::(.*))?$/s.exec(serverText) ?? [];
    return { host: decodePercentEscapes(bracketed ?? plain), port };
  });
  const hostList = parameters.host ?? (serversInUrl.map(({ host }) => host).join(",") || parameters.hostaddr);
  const hosts = (hostList || env.PGHOST)?.split(",") ?? defaultHosts;
  const ports = parameters.port?.split(",") ?? serversInUrl.map(({ port }) => port);
  if (ports.length > 1 && ports.length !== hosts.length)
    throw createInvalidUrlError(`it has ${ports.length} ports, but ${hosts.length} hosts`);
  return hosts.map((host, index) => {
    const port = Number(ports[ports.length === 1 ? 0 : index] || env.PGPORT || defaultPort);
    if (!Number.isInteger(port) || port < 1 || port > 65_535)
      throw createInvalidUrlError("a port must be a number from 1 to 65535");
    return { host: host || "localhost", port };
  });
}

/** Takes the user and the password from a renewed URL of the same database. A running Snapkeep never changes that. */
export function withRenewedLogin(address: PostgresqlAddress, url: string): PostgresqlAddress {
  try {
    const { servers, database, user, password } = parsePostgresqlUrl(url);
    // Without a name, PostgreSQL uses the database that is named like the user.
    const isSame =
      isDeepStrictEqual(servers, address.servers) &&
      (database ?? user) === (address.database ?? address.user);
    return isSame ? { ...address, user, password } : address;
  } catch {
    return address;
  }
}

export const isSocket = ({ host }: PostgresqlServer): boolean => host.startsWith("/");

export const formatHostAndPort = ({ host, port }: PostgresqlServer): string =>
  `${host.includes(":") ? `[${host}]` : host}:${port}`;

/** The address of a database without the password, for messages. */
export function formatDatabaseAddress(url: string): string {
  const { servers, database = "" } = parsePostgresqlUrl(url);
  return `${servers.map(formatHostAndPort).join(",")}/${database}`;
}

/** A warning for each parameter without effect. It has no values, which can be passwords. */
export const describeIgnoredParameters = (url: string): string[] =>
  listIgnoredParameters(parsePostgresqlUrl(url).parameters).map(
    (name) => `Snapkeep ignores the parameter ${JSON.stringify(name)} in the URL of the database.`,
  );
