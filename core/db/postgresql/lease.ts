import { randomUUID } from "node:crypto";
import type { Logger } from "#core/kernel/logger.ts";
import { systemTimer, type Timer } from "#core/kernel/timer.ts";
import { connectionFault } from "./address.ts";
import { answerMs, createLeaseConnection, type LeaseConnection, StoodStill } from "./lease-connection.ts";

/** What a waiting instance knows about the active one. */
export type Seen = {
  /** Its address. Null: no instance is active. */
  active: string | null;
  /** Why the database can't be asked. Null: it responds. */
  fault: string | null;
};

export type Lease = {
  /** The name of this instance in the fence. */
  holder: string;
  /** Lets another instance take over at once. Call it after the last write. */
  release(): Promise<void>;
};

export type LeaseOptions = {
  url: string;
  /** Where other instances reach this one. */
  address: string;
  /** Called twice per second until this instance is active. */
  onWaiting?: ((seen: Seen) => void) | undefined;
  /** Called when another instance may have taken over. The process must end at once. */
  onLost: (reason: string) => void;
  /** Ends the waiting with a rejection. */
  signal?: AbortSignal | undefined;
  log: Logger;
  timer?: Timer;
};

const renewEveryMs = 1_000;
const checkEveryMs = 500;
const retryEveryMs = 250;
/** The lease expires this long after its last renewal. */
const lifeMs = 6_000;
/** Time for the process to end before its lease expires. */
const endMs = 250;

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
const life = `interval '${lifeMs} ms'`;

/**
 * Renews the lease, or takes an expired one. An expiry too far in the future was written before the database's clock was
 * set back. The write doesn't wait for the disk, because losing the last renewal does no harm.
 */
const takeOrRenew = `
UPDATE "Lease" SET "holder" = $1, "expiresAt" = ${now} + ${life}
WHERE "name" = 'beat' AND ("holder" = $1 OR "expiresAt" NOT BETWEEN ${now} AND ${now} + 2 * ${life})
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
 * @throws AppError if the database refuses the user or doesn't exist, or the reason of `signal`
 */
export async function holdLease(options: LeaseOptions): Promise<Lease> {
  const { url, address, onWaiting, onLost, signal, log, timer = systemTimer } = options;
  const holder = `${address}#${randomUUID()}`;
  const connection = createLeaseConnection(url, timer);
  let seen: Seen | null = null;
  for (;;) {
    const askedMs = timer.monotonicMs();
    try {
      const other = await take(connection, holder);
      if (other === null) {
        onWaiting?.({ active: null, fault: null });
        return keep({ connection, holder, renewedMs: askedMs, onLost, log, timer });
      }
      seen = { active: other.address, fault: null };
    } catch (error) {
      if (seen === null && isRefused(error)) throw connectionFault(url, error);
      const fault = error instanceof Error ? error.message : String(error);
      const isNew = fault !== seen?.fault && !(error instanceof StoodStill);
      if (isNew) log.warn({ err: error }, "can't ask the database which instance is active");
      seen = { active: seen?.active ?? null, fault };
    }
    onWaiting?.(seen);
    try {
      await timer.sleep(checkEveryMs, signal);
    } catch {
      connection.close();
      throw signal?.reason;
    }
  }
}

const codeOf = (error: unknown): string =>
  error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : "";

/** The user, the password or the name of the database is wrong. */
const isRefused = (error: unknown): boolean => /^(?:28...|3D000)$/.test(codeOf(error));

const addressOf = (holder: string): string => holder.slice(0, holder.lastIndexOf("#"));

/** @returns null if the lease and the fence now belong to this instance, else the active instance. */
async function take(connection: LeaseConnection, holder: string): Promise<{ address: string | null } | null> {
  for (;;) {
    const [mine] = await askOrCreate<{ fence: string }>(connection, takeOrRenew, [holder]);
    if (mine === undefined) {
      const [other] = await connection.ask<{ holder: string; isAlive: boolean }>(readHolder);
      if (other === undefined) await connection.ask(createRows);
      return { address: other?.isAlive === true ? addressOf(other.holder) : null };
    }
    if (mine.fence === holder) return null;
    try {
      await connection.ask(moveFence, [holder, mine.fence]);
    } catch (error) {
      if (codeOf(error) !== lockedCode) throw error;
      await connection.ask(endOpenTransaction);
    }
  }
}

async function askOrCreate<Row extends Record<string, unknown>>(
  connection: LeaseConnection,
  text: string,
  values: unknown[],
): Promise<Row[]> {
  try {
    return await connection.ask<Row>(text, values);
  } catch (error) {
    const tableIsMissing = codeOf(error) === "42P01";
    if (!tableIsMissing) throw error;
    await connection.ask(createTable);
    return [];
  }
}

type Keeping = Pick<LeaseOptions, "onLost" | "log"> & {
  connection: LeaseConnection;
  holder: string;
  renewedMs: number;
  timer: Timer;
};

function keep({ connection, holder, renewedMs, onLost, log, timer }: Keeping): Lease {
  const released = new AbortController();

  /** @returns why the lease was lost. Null: it was released. */
  async function renew(): Promise<string | null> {
    let lastMs = renewedMs;
    let pauseMs = renewEveryMs;
    for (;;) {
      await timer.sleep(pauseMs, released.signal).catch(() => undefined);
      if (released.signal.aborted) return null;
      const askedMs = timer.monotonicMs();
      try {
        const [mine] = await connection.ask<{ fence: string }>(takeOrRenew, [holder]);
        if (mine?.fence !== holder) return "Another instance has taken over.";
        lastMs = askedMs;
        pauseMs = renewEveryMs;
      } catch (error) {
        log.warn({ err: error }, "could not tell the database that this instance is active");
        pauseMs = retryEveryMs;
        // The next attempt must time out before the lease expires. After a suspension, only the database knows who is active.
        const isLast = timer.monotonicMs() + pauseMs + answerMs + endMs > lastMs + lifeMs;
        if (isLast && !(error instanceof StoodStill)) return "The database doesn't respond.";
      }
    }
  }

  const kept = renew().then((reason) => {
    if (reason !== null) onLost(reason);
  });
  return {
    holder,
    async release() {
      released.abort();
      await kept;
      await connection
        .ask(giveBack, [holder])
        .catch((error: unknown) =>
          log.warn({ err: error }, "another instance takes over some seconds later"),
        );
      connection.close();
    },
  };
}
