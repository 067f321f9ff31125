import { statSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import type { Env } from "#core/kernel/env.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { readSecretFile } from "#core/kernel/secret-file.ts";
import type { ConsulConnection } from "./connection.ts";
import { assertWhole, filesBelow, isPemText } from "./credential-files.ts";
import { connectionFromEnv } from "./environment.ts";

/** The connection of CONSUL_*. Vault's agent, cert-manager and others renew its files while Snapkeep runs. */
export type RenewedConnection = {
  /** Returns the current connection, and the same object as long as nothing changes. */
  read: () => ConsulConnection;
  /** Why a renewed file isn't used and the previous one still is, or null. */
  problem: () => string | null;
};

/** A new file may be incomplete for a moment, and the previous credentials still work for a while. */
const settledMs = 1_000;

/**
 * Reads the connection of CONSUL_*. Each later read checks whether its files changed.
 * @returns null if CONSUL_HTTP_ADDR is not set.
 * @throws AppError `invalid_input` if the first read fails.
 */
export function renewedConnectionFromEnv(env: Env): RenewedConnection | null {
  let taken = stampOf(env);
  const first = connectionFromEnv(env);
  if (first === null) return null;
  let connection = first;
  let lookedMs = Date.now();
  let problem: string | null = null;

  function look(): void {
    const stamp = stampOf(env);
    if (stamp.text === taken.text) {
      problem = null;
      return;
    }
    if (Math.abs(Date.now() - stamp.newestMs) < settledMs) return;
    try {
      const next = connectionFromEnv(env) ?? connection;
      assertRenewed(env, next, connection);
      // If only the modification time changed, existing connections stay open.
      if (!isDeepStrictEqual(next, connection)) connection = next;
      taken = stamp;
      problem = null;
    } catch (error) {
      problem = `${toAppError(error).userMessage} Snapkeep keeps using the previous credentials.`;
    }
  }

  return {
    read: () => {
      if (Math.abs(Date.now() - lookedMs) >= settledMs) {
        lookedMs = Date.now();
        look();
      }
      return connection;
    },
    problem: () => problem,
  };
}

/** Removes all values from files: they can differ at the next start, although the connection is the same. */
export function withoutFiles(connection: ConsulConnection, env: Env): ConsulConnection {
  return {
    ...connection,
    ...(env.CONSUL_HTTP_TOKEN_FILE === undefined ? {} : { token: null }),
    ...(env.CONSUL_CACERT === undefined && env.CONSUL_CAPATH === undefined ? {} : { caPem: "" }),
    ...(env.CONSUL_CLIENT_CERT === undefined ? {} : { clientCertPem: "" }),
    ...(env.CONSUL_CLIENT_KEY === undefined ? {} : { clientKeyPem: "" }),
  };
}

function assertRenewed(env: Env, next: ConsulConnection, before: ConsulConnection): void {
  const tokenFile = env.CONSUL_HTTP_TOKEN_FILE;
  // At the start, an empty file means no token. Here, it is being written.
  if (next.token !== before.token && tokenFile !== undefined)
    readSecretFile("CONSUL_HTTP_TOKEN_FILE", tokenFile);
  assertWhole({ ca: next.caPem, clientCert: next.clientCertPem, clientKey: next.clientKeyPem });
}

/** Detects changes of the files without reading them, also if a symbolic link now points to another file. */
function stampOf(env: Env): { text: string; newestMs: number } {
  const files = [env.CONSUL_HTTP_TOKEN_FILE, env.CONSUL_CACERT, env.CONSUL_CLIENT_CERT, env.CONSUL_CLIENT_KEY]
    .filter((file) => file !== undefined)
    .filter((file) => !isPemText(file));
  let newestMs = 0;
  const parts = [...files, ...caFiles(env)].map((file) => {
    const found = statSync(file, { throwIfNoEntry: false });
    newestMs = Math.max(newestMs, found?.mtimeMs ?? 0);
    return found === undefined ? "none" : `${file} ${found.ino} ${found.size} ${found.mtimeMs}`;
  });
  return { text: parts.join("\n"), newestMs };
}

function caFiles(env: Env): string[] {
  if (env.CONSUL_CAPATH === undefined || env.CONSUL_CACERT !== undefined) return [];
  try {
    return filesBelow(env.CONSUL_CAPATH);
  } catch {
    // The following read reports the reason.
    return [];
  }
}
