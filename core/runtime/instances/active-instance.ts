import { isIPv6 } from "node:net";
import { networkInterfaces } from "node:os";
import path from "node:path";
import {
  type ActiveInstanceStatus,
  acquireAndKeepLease,
  assertCanTakeOverPostgresql,
  describeIgnoredParameters,
  type Lease,
} from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { type AppError, isAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { getPostgresqlMigrationsFolder } from "../database/open-server-database.ts";
import { createPostgresqlSource } from "../database/postgresql-marks.ts";
import { createRestoredDumpCheck } from "../database/restored-dump-check.ts";
import { assertKeyMatchesMark } from "../keyring/master-key.ts";
import { cleanUpDeletedArchivesOnStandby } from "./deleted-elsewhere.ts";

/** How often a waiting instance checks whether it could take over. */
const checkEveryMs = 10_000;
const cleanUpEveryMs = 600_000;

type Options = {
  env: Env;
  log: Logger;
  url: string;
  migrationsFolder: string;
  onWaiting?: (seen: ActiveInstanceStatus) => void;
  signal?: AbortSignal;
};

/**
 * Waits until this instance is the active one of a PostgreSQL database. Ends the process if it can't stay the
 * active one.
 *
 * @param url the address of the database
 * @param onWaiting called regularly with the active instance while this one waits
 * @param signal ends the waiting
 * @throws AppError if this instance could never take over: the database refuses it or doesn't exist, is of a
 * newer version, or is encrypted with another key
 */
export function waitForActiveLease({
  env,
  log,
  url,
  migrationsFolder,
  onWaiting,
  signal,
}: Options): Promise<Lease> {
  const exitOnLeaseLost = (reason: string): never => {
    log.error({ reason }, "this instance is no longer the active one and ends; once restarted, it stands by");
    process.exit(1);
  };
  for (const warning of describeIgnoredParameters(url)) log.warn(warning);
  const cannotTakeOver = new AbortController();
  const check = createTakeOverCheck({ env, url, migrationsFolder }, (error) => cannotTakeOver.abort(error));
  const cleanUpArchives = throttle(cleanUpEveryMs, () =>
    cleanUpDeletedArchivesOnStandby({ env, migrationsFolder, log }).catch((error: unknown) =>
      log.debug({ err: error }, "deleted snapshots could not be read"),
    ),
  );
  return acquireAndKeepLease({
    ...createPostgresqlSource(env, url),
    address: getInstanceAddress(env),
    obstacle: createRestoredDumpCheck(env),
    onLost: exitOnLeaseLost,
    log,
    signal: signal === undefined ? cannotTakeOver.signal : AbortSignal.any([signal, cannotTakeOver.signal]),
    onWaiting(seen) {
      onWaiting?.(seen);
      if (seen.active === null || seen.fault !== null) return;
      check();
      cleanUpArchives();
    },
  });
}

/** Checks the database regularly, and reports why this instance couldn't take it over. */
function createTakeOverCheck(
  { env, url, migrationsFolder }: Pick<Options, "env" | "url" | "migrationsFolder">,
  onFault: (error: AppError) => void,
): () => void {
  const assertKey = (keyMark: string | null) =>
    assertKeyMatchesMark({ env, dataFolder: path.resolve(env.SNAPKEEP_DATA) }, keyMark);
  const options = {
    ...createPostgresqlSource(env, url),
    migrationsFolder: getPostgresqlMigrationsFolder(migrationsFolder),
    assertKey,
  };
  return throttle(checkEveryMs, () =>
    assertCanTakeOverPostgresql(options).catch((error: unknown) => {
      if (isAppError(error, "conflict")) onFault(error);
    }),
  );
}

function throttle(everyMs: number, work: () => Promise<void>): () => void {
  let dueMs = 0;
  return () => {
    if (performance.now() < dueMs) return;
    dueMs = performance.now() + everyMs;
    void work();
  };
}

/** An instance that only wants encrypted requests appends this to its address. */
export const tunnelAddressSuffix = "#tunnel";

/** The address for other instances. One with `https:` belongs to a proxy, which has a certificate. */
function getInstanceAddress(env: Env): string {
  const origin = env.SNAPKEEP_INSTANCE_URL ?? buildOwnOrigin(env);
  const needsTunnel = env.SNAPKEEP_INSTANCE_ENCRYPTION !== false && origin.startsWith("http:");
  return needsTunnel ? `${origin}${tunnelAddressSuffix}` : origin;
}

function buildOwnOrigin({ SNAPKEEP_HOST: host, SNAPKEEP_PORT: port }: Env): string {
  const isEverywhere = host === "0.0.0.0" || host === "::";
  const ownHost = isEverywhere ? (findExternalAddress() ?? "127.0.0.1") : host;
  return `http://${isIPv6(ownHost) ? `[${ownHost}]` : ownHost}:${port}`;
}

/** The first address of this host that other hosts can reach, IPv4 before IPv6. */
function findExternalAddress(): string | null {
  const interfaceAddresses = Object.values(networkInterfaces())
    .flat()
    .filter((address) => address !== undefined);
  const outside = interfaceAddresses.filter(
    ({ internal, address }) => !internal && !address.startsWith("fe80:"),
  );
  return (outside.find(({ family }) => family === "IPv4") ?? outside[0])?.address ?? null;
}
