import type { PrismaPg } from "@prisma/adapter-pg";
import type { Lease } from "./lease-keeping.ts";
import { sanitizeNullsInQueries } from "./null-characters.ts";

type Factory = InstanceType<typeof PrismaPg>;
type Transaction = Awaited<ReturnType<Awaited<ReturnType<Factory["connect"]>>["startTransaction"]>>;
export type WriterLease = Pick<
  Lease,
  "holder" | "getConnectionEra" | "runAcrossOutages" | "beginTransaction" | "stopAndReportLeaseLost"
>;

/** If a host disappears during a transaction, the next instance must not wait for it. */
const limitIdle = `set_config('idle_in_transaction_session_timeout', '40000', true)`;

export const takenOverText = "Another Snapkeep instance has taken over.";
export const databaseDivergedText =
  "The database has lost changes, or has saved one that it reported as failed.";

const lockForCommand = `SELECT '', ${limitIdle} FROM (SELECT 1 FROM "Lease" WHERE "name" = 'active' FOR UPDATE) AS "active"`;
/** The fence never expires, so its time counts the transactions of instances, a millisecond for each. */
const lockAndCount = `
UPDATE "Lease" SET "expiresAt" = "expiresAt" + interval '1 ms' WHERE "name" = 'active' AND "holder" = $1
RETURNING (extract(epoch FROM "expiresAt") * 1000)::bigint::text, ${limitIdle}`;

/**
 * Starts every transaction of a driver by locking one row. This allows only one writer, as with SQLite, so data can't
 * change between reading and writing in a transaction.
 * @param lease of the instance that must be active; null: a command, which may always write
 */
export function addWriterLock(factory: Factory, lease: WriterLease | null): Factory {
  const connect = factory.connect.bind(factory);
  const lock =
    lease === null
      ? (transaction: Transaction) => lockFenceRow(transaction, null)
      : createCountingLock(lease);
  factory.connect = async () => {
    const adapter = sanitizeNullsInQueries(await connect());
    const startTransaction = adapter.startTransaction.bind(adapter);
    const queryRaw = adapter.queryRaw.bind(adapter);
    async function start(): Promise<Transaction> {
      // At a higher level, it wouldn't see what was committed while it waited for the lock.
      const transaction = sanitizeNullsInQueries(await startTransaction("READ COMMITTED"));
      try {
        await lock(transaction);
        return transaction;
      } catch (error) {
        // The driver's rollback only returns the connection to the pool.
        await transaction.executeRaw({ sql: "ROLLBACK", args: [], argTypes: [] }).catch(() => undefined);
        await transaction.rollback();
        throw error;
      }
    }
    adapter.startTransaction = () => lease?.beginTransaction(start) ?? start();
    // Outside a transaction, there are only reads.
    adapter.queryRaw = (query) => lease?.runAcrossOutages(() => queryRaw(query)) ?? queryRaw(query);
    return adapter;
  };
  return factory;
}

async function lockFenceRow(transaction: Transaction, holder: string | null): Promise<number> {
  const { rows } = await transaction.queryRaw(
    holder === null
      ? { sql: lockForCommand, args: [], argTypes: [] }
      : { sql: lockAndCount, args: [holder], argTypes: [{ scalarType: "string", arity: "scalar" }] },
  );
  if (rows.length === 0) throw new Error(takenOverText);
  return Number(rows[0]?.[0]);
}

/**
 * An instance can only continue after an outage if the database has exactly the transactions that it confirmed. A failover
 * or a restored dump can lose some, and a commit can succeed without a response. Rows would then stay in progress for
 * ever. A start ends them.
 */
function createCountingLock(lease: WriterLease) {
  let confirmed: Promise<number | null> = Promise.resolve(null);

  return async (transaction: Transaction): Promise<void> => {
    const count = await lockFenceRow(transaction, lease.holder);
    if (((await confirmed) ?? count - 1) !== count - 1) {
      lease.stopAndReportLeaseLost(databaseDivergedText);
      throw new Error(databaseDivergedText);
    }
    // After a failed statement, COMMIT rolls back without an error.
    let hasFailed = false;
    const trackFailure = <T>(result: Promise<T>): Promise<T> =>
      result.catch((error: unknown) => {
        hasFailed = true;
        throw error;
      });
    const { queryRaw, executeRaw } = transaction;
    transaction.queryRaw = (query) => trackFailure(queryRaw.call(transaction, query));
    transaction.executeRaw = (query) => {
      const result = trackFailure(executeRaw.call(transaction, query));
      if (query.sql === "COMMIT")
        confirmed = result.catch(() => undefined).then(() => (hasFailed ? count - 1 : count));
      return result;
    };
  };
}
