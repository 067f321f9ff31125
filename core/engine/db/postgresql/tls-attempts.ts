import { readFileSync } from "node:fs";
import type { ConnectionOptions } from "node:tls";
import { AppError } from "#core/kernel/errors.ts";
import { readCaFile } from "#core/kernel/network/ca-file.ts";
import { findSystemCaFile } from "#core/kernel/network/host-cas.ts";
import type { PostgresqlAddress } from "./address.ts";

/** false: without TLS. */
export type TlsAttempt = ConnectionOptions | false;

/** The `sslmode` that a URL asks for, also with node-postgres's own parameters. Undefined: none. */
function resolveSslMode({
  sslmode,
  ssl,
  sslrootcert,
  sslcert,
  sslnegotiation,
}: PostgresqlAddress["parameters"]) {
  if (sslmode === "disable") return sslmode;
  if (sslrootcert === "system") return "verify-full";
  if (sslmode !== undefined) return sslmode;
  if (sslrootcert !== undefined || sslcert !== undefined || sslnegotiation === "direct") return "require";
  if (ssl === undefined || ssl === "no-verify") return ssl;
  return ssl === "0" || ssl === "false" ? "disable" : "require";
}

function readFileNamedInUrl(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const userMessage = `Can't read ${file}, which the URL of the database names: ${code}.`;
    throw new AppError("invalid_input", userMessage, { cause });
  }
}

/** The files are read for each connection, so that renewed ones are used. */
function readTlsFiles({
  sslrootcert,
  sslcert,
  sslkey,
  sslpassword,
}: PostgresqlAddress["parameters"]): ConnectionOptions {
  const caFile = sslrootcert === "system" ? findSystemCaFile() : sslrootcert;
  const ca = readCaFile(caFile);
  return {
    ca,
    ...(sslcert === undefined ? {} : { cert: readFileNamedInUrl(sslcert) }),
    ...(sslkey === undefined ? {} : { key: readFileNamedInUrl(sslkey) }),
    passphrase: sslpassword,
  };
}

/**
 * How to connect to a server, in libpq's order.
 *
 * @param wasVerified whether its certificate has passed the full check before. It then has to pass again, because
 * saved URLs with `allow`, `prefer`, `require` or `verify-ca` can rely on the checks of `verify-full`.
 */
export function planTlsAttempts(
  parameters: PostgresqlAddress["parameters"],
  wasVerified: boolean,
): TlsAttempt[] {
  const mode = resolveSslMode(parameters);
  if (mode === "disable") return [false];
  const full = readTlsFiles(parameters);
  const unchecked = { ...full, rejectUnauthorized: false };
  if (mode === undefined) return [unchecked, false];
  if (mode === "no-verify") return [unchecked];
  const wasLikeLibpq =
    parameters.uselibpqcompat === "true" && parameters.sslmode !== undefined && mode !== "allow";
  if (wasVerified && !wasLikeLibpq) return [full];
  // Without a CA of its own, the name is checked: everyone can get a certificate from a public CA.
  const byCa = full.ca === undefined ? null : { ...full, checkServerIdentity: () => undefined };
  const byMode: Record<string, TlsAttempt[]> = {
    // The full check comes first, so that a server that passed it with an earlier version is recorded.
    allow: [full, false, byCa ?? unchecked],
    prefer: [byCa ?? unchecked, false],
    require: [byCa ?? unchecked],
    "verify-ca": [byCa ?? full],
  };
  return byMode[mode] ?? [full];
}
