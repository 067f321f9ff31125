import { EventEmitter } from "node:events";
import type { Pool, QueryConfig } from "pg";
import { defer } from "#core/kernel/disposal.ts";
import type { PostgresqlConnection } from "./connection.ts";
import { loadDriver } from "./load-driver.ts";

const connectionsMax = 10;
/** Shorter than the limit of a statement, so that connections that went silent together cost that time only once. */
const idleMs = 10_000;

type Pooled = { connection: PostgresqlConnection; era: number; timer?: NodeJS.Timeout };

/**
 * The connections of Prisma's adapter. The driver's own pool can't try several servers.
 * @param getEra connections of an earlier era aren't used again
 */
export async function createPool(
  connect: () => Promise<PostgresqlConnection>,
  getEra: () => number,
): Promise<Pool> {
  const idle: Pooled[] = [];
  const waiting: (() => void)[] = [];
  let inUse = 0;
  let isEnded = false;

  function drop(pooled: Pooled): void {
    clearTimeout(pooled.timer);
    if (idle.includes(pooled)) idle.splice(idle.indexOf(pooled), 1);
    pooled.connection.close();
  }
  function freeSlot(): void {
    const next = waiting.shift();
    if (next === undefined) inUse -= 1;
    else next();
  }

  async function acquireConnection(): Promise<Pooled> {
    if (inUse < connectionsMax) inUse += 1;
    else await new Promise<void>((resolve) => waiting.push(resolve));
    const era = getEra();
    for (const pooled of idle.filter((candidate) => candidate.era !== era || !candidate.connection.isFree()))
      drop(pooled);
    const idleConnection = idle.pop();
    clearTimeout(idleConnection?.timer);
    try {
      return idleConnection ?? { connection: await connect(), era };
    } catch (error) {
      freeSlot();
      throw error;
    }
  }

  async function lendConnection() {
    const pooled = await acquireConnection();
    let isLent = true;
    // The adapter listens for errors of a connection, but only to log them.
    return Object.assign(new EventEmitter(), {
      query: (statement: QueryConfig) =>
        isLent ? pooled.connection.query(statement) : Promise.reject(new Error("the transaction has ended")),
      release(error?: unknown): void {
        if (!isLent) return;
        isLent = false;
        if (error === undefined && !isEnded && pooled.connection.isFree()) {
          pooled.timer = setTimeout(drop, idleMs, pooled).unref();
          idle.push(pooled);
        } else drop(pooled);
        freeSlot();
      },
    });
  }

  // The adapter only accepts an instance of the driver's class.
  return Object.assign(new (await loadDriver()).Pool(), {
    connect: lendConnection,
    async query(statement: QueryConfig) {
      const lent = await lendConnection();
      using _lent = defer(() => lent.release());
      try {
        return await lent.query(statement);
      } catch (error) {
        lent.release(error);
        throw error;
      }
    },
    async end(): Promise<void> {
      isEnded = true;
      for (const pooled of [...idle]) drop(pooled);
    },
  });
}
