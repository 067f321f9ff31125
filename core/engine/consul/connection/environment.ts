import type { Env } from "#core/kernel/env.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { readSecretFile } from "#core/kernel/files/secret-file.ts";
import { readProxies } from "#core/kernel/network/proxies.ts";
import { tidyAddress } from "#core/kernel/text/pasted-text.ts";
import { parseConsulAddress } from "./address.ts";
import type { ConsulConnection } from "./connection.ts";
import { readCa, readPem, stripPrivateKey } from "./credential-files.ts";

/**
 * Adds the scheme, so that the saved address means the same without the variable. As in Consul's command line,
 * CONSUL_HTTP_SSL also turns `http://` into https.
 */
function normalizeConsulHttpAddr(written: string, ssl: boolean): string {
  const tidy = tidyAddress(written);
  const isPlain = !tidy.includes("://") || tidy.startsWith("http://");
  const address = isPlain ? `${ssl ? "https" : "http"}://${tidy.replace(/^http:\/\//, "")}` : tidy;
  try {
    parseConsulAddress(address);
  } catch (cause) {
    const why = isAppError(cause) ? cause.userMessage : String(cause);
    throw new AppError("invalid_input", `CONSUL_HTTP_ADDR: ${why}`, { cause });
  }
  return address;
}

/** A non-empty token file wins over CONSUL_HTTP_TOKEN, as in Consul's command line. */
function readToken(env: Env): string | null {
  const file = env.CONSUL_HTTP_TOKEN_FILE;
  const fromFile =
    file === undefined
      ? ""
      : readSecretFile("CONSUL_HTTP_TOKEN_FILE", file, { isToken: true, mayBeEmpty: true });
  return fromFile === "" ? (env.CONSUL_HTTP_TOKEN ?? null) : fromFile;
}

/**
 * Reads the connection from Consul's own variables, with the same meaning as for its command line.
 * @returns null if CONSUL_HTTP_ADDR is not set.
 * @throws AppError `invalid_input` with the names of the variable and the file.
 */
export function readConnectionFromEnv(env: Env): ConsulConnection | null {
  if (env.CONSUL_HTTP_ADDR === undefined) return null;
  return {
    addresses: [normalizeConsulHttpAddr(env.CONSUL_HTTP_ADDR, env.CONSUL_HTTP_SSL ?? false)],
    token: readToken(env),
    httpAuth: env.CONSUL_HTTP_AUTH ?? null,
    caPem: readCa(env),
    clientCertPem: stripPrivateKey(readPem("CONSUL_CLIENT_CERT", env.CONSUL_CLIENT_CERT)),
    clientKeyPem: readPem("CONSUL_CLIENT_KEY", env.CONSUL_CLIENT_KEY),
    tlsServerName: env.CONSUL_TLS_SERVER_NAME ?? "",
    tlsVerify: env.CONSUL_HTTP_SSL_VERIFY ?? true,
    proxies: readProxies(env),
  };
}
