import { randomUUID } from "node:crypto";
import { toErrorCode } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { systemTimer, type Timer } from "#core/kernel/time/timer.ts";
import type { PostgresqlSource } from "./connect.ts";
import {
  describeDatabaseFaultPublicly,
  diagnosePostgresqlFault,
  needsAdministrator,
  noTableCode,
  toDatabaseConnectionError,
} from "./faults.ts";
import { createLeaseConnection, type LeaseConnection, ProcessSuspendedError } from "./lease-connection.ts";
import { type Lease, leaseLifetimeMs, startRenewingLease } from "./lease-keeping.ts";
import { loadDriver } from "./load-driver.ts";

/** What a waiting instance knows about the active one. */
export type ActiveInstanceStatus = {
  /** Its address. Null: no instance is active. */
  active: string | null;
  /** Why the database can't be used, without names. Null: it can. */
  fault: string | null;
};

type LeaseOptions = PostgresqlSource & {
  /** Where other instances reach this one. */
  address: string;
  /** Asked before each attempt. @returns why nothing may be written yet, or null. */
  obstacle?: (ask: LeaseConnection["queryWithTimeout"]) => Promise<string | null>;
  /** Called twice per second until this instance is active. */
  onWaiting?: (status: ActiveInstanceStatus) => void;
  /** Called when this instance can no longer be the active one. The process must end at once. */
  onLost: (reason: string) => void;
  /** Ends the waiting with a rejection. */
  signal?: AbortSignal;
  log: Logger;
  timer?: Timer;
};

const checkEveryMs = 500;
/** A new server can refuse its first clients, while its users and databases are created. */
const refusedMs = 10_000;

/** The same text as in the migration. The lease is needed before the database is migrated. */
const createTable = `
CREATE TABLE IF NOT EXISTS "Lease" (
    "name" TEXT NOT NULL,
    "holder" TEXT NOT NULL,
    "expiresAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "Lease_pkey" PRIMARY KEY ("name")
)`;
const createRows = `
INSERT INTO "Lease" VALUES ('beat', '', 'epoch'), ('active', '', 'epoch') ON CONFLICT DO NOTHING`;

/** The database's time, so that the clocks of the hosts don't matter. */
const now = `(now() AT TIME ZONE 'UTC')`;
const life = `interval '${leaseLifetimeMs} ms'`;

/**
 * Renews the lease, or takes a free one, or with $2 an expired one. An expiry too far in the future was written before the database's clock was
 * set back. The write doesn't wait for the disk, because losing the last renewal does no harm.
 */
const takeOrRenew = `
UPDATE "Lease" SET "holder" = $1, "expiresAt" = ${now} + ${life}
WHERE "name" = 'beat' AND ("holder" IN ($1, '') OR ($2 AND "expiresAt" NOT BETWEEN ${now} AND ${now} + 2 * ${life}))
  AND set_config('synchronous_commit', 'off', true) = 'off'
RETURNING (SELECT "holder" FROM "Lease" WHERE "name" = 'active') AS "fence"`;

const readHolder = `SELECT "holder", "expiresAt" > ${now} AS "isAlive" FROM "Lease" WHERE "name" = 'beat'`;

/** Only replaces the holder that was read before, because a delayed statement must not replace a later holder. */
const moveFence = `
UPDATE "Lease" SET "holder" = $1
WHERE "name" = 'active' AND "holder" = $2 AND set_config('lock_timeout', '1s', true) IS NOT NULL`;
const lockedCode = "55P03";

/** A suspended or unreachable instance locks the fence for as long as its transaction is open. */
const endOpenTransaction = `
SELECT pg_terminate_backend("pid") FROM pg_stat_activity
WHERE "backend_xid" = (SELECT "xmax" FROM "Lease" WHERE "name" = 'active')`;

const giveBack = `UPDATE "Lease" SET "holder" = '', "expiresAt" = 'epoch' WHERE "holder" = $1`;

/**
 * Waits until this instance is the active one, then keeps the lease. It consists of two rows of the table `Lease`:
 *
 * - `beat` is renewed every second. It expires a few seconds after its holder stopped.
 * - `active` is the fence. Every transaction locks this row first, and fails if it names another instance.
 *
 * If the database doesn't respond, it keeps trying.
 *
 * @throws AppError for a fault that only an administrator can fix, or the reason of `signal`
 */
export async function acquireAndKeepLease(options: LeaseOptions): Promise<Lease> {
  const { address, timer = systemTimer } = options;
  const holder = `${address}#${randomUUID()}`;
  const connection = createLeaseConnection(options, timer);
  // Otherwise, loading it would count as the time of the first statement.
  await loadDriver();
  try {
    const renewedMs = await waitForLease({ ...options, timer }, connection, holder);
    return startRenewingLease({
      ...options,
      timer,
      connection,
      holder,
      renewedMs,
      renew: async () =>
        (await connection.queryWithTimeout(takeOrRenew, [holder, true]))[0]?.fence === holder,
      giveBack: () => connection.queryWithTimeout(giveBack, [holder]),
    });
  } catch (error) {
    connection.close();
    throw error;
  }
}

/** @returns when the attempt began that got the lease. */
async function waitForLease(
  { url, obstacle, onWaiting, signal, log, timer }: LeaseOptions & { timer: Timer },
  connection: LeaseConnection,
  holder: string,
): Promise<number> {
  let status: ActiveInstanceStatus = { active: null, fault: null };
  let failedMs = Number.NEGATIVE_INFINITY;
  let notRefusedMs = 0;
  for (let isFirst = true; ; isFirst = false) {
    const askedMs = timer.monotonicMs();
    try {
      const fault = (await obstacle?.(connection.queryWithTimeout)) ?? null;
      // After an outage, the active instance gets the time to renew its lease, and so to continue its work.
      const other =
        fault === null
          ? await tryTakeLease(connection, holder, askedMs - failedMs > leaseLifetimeMs)
          : { address: null };
      if (other === null) {
        onWaiting?.({ active: null, fault: null });
        return askedMs;
      }
      // The tables can appear in another schema than the one that this connection has chosen.
      if (fault !== null) connection.close();
      if (fault !== null && fault !== status.fault) log.warn(fault);
      status = { active: other.address, fault };
      notRefusedMs = askedMs;
    } catch (error) {
      if (!needsAdministrator(error)) notRefusedMs = askedMs;
      const explained = toDatabaseConnectionError(url, error);
      if (isFirst ? diagnosePostgresqlFault(error).isLasting : askedMs - notRefusedMs >= refusedMs)
        throw explained;
      const fault = describeDatabaseFaultPublicly(error);
      if (!(error instanceof ProcessSuspendedError)) {
        if (fault !== status.fault) log.warn(explained.userMessage);
        failedMs = timer.monotonicMs();
      }
      status = { active: status.active, fault };
    }
    onWaiting?.(status);
    await timer.sleep(checkEveryMs, signal).catch(() => signal?.throwIfAborted());
  }
}

const parseHolderAddress = (holder: string): string => holder.slice(0, holder.lastIndexOf("#"));

/**
 * @param mayTake false: it leaves the lease to another instance, also if it has expired
 * @returns null if the lease and the fence now belong to this instance, else the active instance.
 */
async function tryTakeLease(
  connection: LeaseConnection,
  holder: string,
  mayTake: boolean,
): Promise<{ address: string | null } | null> {
  for (;;) {
    const [ownRow] = await queryOrCreateTable<{ fence: string }>(connection, takeOrRenew, [holder, mayTake]);
    if (ownRow === undefined) {
      const [other] = await connection.queryWithTimeout<{ holder: string; isAlive: boolean }>(readHolder);
      if (other === undefined) await connection.queryWithTimeout(createRows);
      return { address: other?.isAlive === true ? parseHolderAddress(other.holder) : null };
    }
    if (ownRow.fence === holder) return null;
    try {
      await connection.queryWithTimeout(moveFence, [holder, ownRow.fence]);
    } catch (error) {
      if (toErrorCode(error) !== lockedCode) throw error;
      await connection.queryWithTimeout(endOpenTransaction);
    }
  }
}

async function queryOrCreateTable<Row extends Record<string, unknown>>(
  connection: LeaseConnection,
  text: string,
  values: unknown[],
): Promise<Row[]> {
  try {
    return await connection.queryWithTimeout<Row>(text, values);
  } catch (error) {
    if (toErrorCode(error) !== noTableCode) throw error;
    await connection.queryWithTimeout(createTable);
    return [];
  }
}
