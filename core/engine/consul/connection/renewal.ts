import { createSecretFileReader, type Env } from "#core/kernel/env.ts";
import { readSecretFile } from "#core/kernel/files/secret-file.ts";
import { createFileReloader, type FollowedFiles } from "#core/kernel/settings/follow-files.ts";
import type { ConsulConnection } from "./connection.ts";
import { assertCompletePem, isPemText, listCredentialFiles } from "./credential-files.ts";
import { readConnectionFromEnv } from "./environment.ts";

export type RenewedConnection = FollowedFiles<ConsulConnection>;

/**
 * Reads the connection of CONSUL_*. Each later read checks whether its files changed.
 * @returns null if CONSUL_HTTP_ADDR is not set.
 * @throws AppError `invalid_input` if the first read fails.
 */
export function followConnectionFromEnv(env: Env): RenewedConnection | null {
  const first = readConnectionFromEnv(env);
  if (first === null) return null;
  const httpAuth = createSecretFileReader(env, "CONSUL_HTTP_AUTH");
  const read = () => readConnectionFromEnv({ ...env, CONSUL_HTTP_AUTH: httpAuth() }) ?? first;
  return createFileReloader({
    files: () => listWatchedFiles(env),
    first: read,
    next(before) {
      const next = read();
      assertRenewedFilesComplete(env, next, before);
      return next;
    },
  });
}

/** Removes all values from files: they can differ at the next start, although the connection is the same. */
export function omitValuesFromFiles(connection: ConsulConnection, env: Env): ConsulConnection {
  return {
    ...connection,
    ...(env.CONSUL_HTTP_TOKEN_FILE === undefined ? {} : { token: null }),
    ...(env.CONSUL_HTTP_AUTH_FILE === undefined ? {} : { httpAuth: null }),
    ...(env.CONSUL_CACERT === undefined && env.CONSUL_CAPATH === undefined ? {} : { caPem: "" }),
    ...(env.CONSUL_CLIENT_CERT === undefined ? {} : { clientCertPem: "" }),
    ...(env.CONSUL_CLIENT_KEY === undefined ? {} : { clientKeyPem: "" }),
  };
}

function assertRenewedFilesComplete(env: Env, next: ConsulConnection, before: ConsulConnection): void {
  const tokenFile = env.CONSUL_HTTP_TOKEN_FILE;
  // At the start, an empty file means no token. Here, it is being written.
  if (next.token !== before.token && tokenFile !== undefined)
    readSecretFile("CONSUL_HTTP_TOKEN_FILE", tokenFile);
  assertCompletePem({ ca: next.caPem, clientCert: next.clientCertPem, clientKey: next.clientKeyPem });
}

function listWatchedFiles(env: Env): string[] {
  const fileSettings = [
    env.CONSUL_HTTP_TOKEN_FILE,
    env.CONSUL_HTTP_AUTH_FILE,
    env.CONSUL_CACERT,
    env.CONSUL_CLIENT_CERT,
    env.CONSUL_CLIENT_KEY,
  ];
  return [
    ...fileSettings.filter((file) => file !== undefined).filter((file) => !isPemText(file)),
    ...listCaFiles(env),
  ];
}

function listCaFiles(env: Env): string[] {
  if (env.CONSUL_CAPATH === undefined || env.CONSUL_CACERT !== undefined) return [];
  try {
    return listCredentialFiles(env.CONSUL_CAPATH);
  } catch {
    // The following read reports the reason.
    return [];
  }
}
