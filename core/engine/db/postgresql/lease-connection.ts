import type { QueryResultRow } from "pg";
import { defer } from "#core/kernel/disposal.ts";
import type { Timer } from "#core/kernel/time/timer.ts";
import { createPostgresqlConnector, type PostgresqlSource } from "./connect.ts";
import type { PostgresqlConnection } from "./connection.ts";

/** Timeout of a statement, including a new connection. */
export const leaseStatementTimeoutMs = 1_500;
/** If the timeout fires this much too late, this process was suspended or busy. */
const lateMs = 500;

/** The timeout passed while this process was suspended or busy, so the database may well respond. */
export class ProcessSuspendedError extends Error {}

/**
 * A connection with a short timeout, so that an unreachable database is noticed. It reconnects after each fault. Every
 * statement is its own transaction and leaves nothing in the session, because PgBouncer may run the next one in another
 * session.
 */
export function createLeaseConnection(source: PostgresqlSource, timer: Timer) {
  const connect = createPostgresqlConnector(source);
  let open: PostgresqlConnection | null = null;
  /** Outlives a timeout: with several servers, or a distant one, connecting can take longer than a statement may. */
  let opening: Promise<PostgresqlConnection> | null = null;
  let opened = 0;

  async function ensureConnection(): Promise<PostgresqlConnection> {
    if (open?.isFree() === true) return open;
    opening ??= connect()
      .then((connection) => {
        opened += 1;
        open = connection;
        return connection;
      })
      .finally(() => {
        opening = null;
      });
    return opening;
  }

  function drop(): void {
    open?.close();
    open = null;
  }

  return {
    /** How many connections it has opened. A new one means that the previous one was interrupted. */
    countOpened: () => opened,
    close(): void {
      drop();
      opening?.then(drop, () => undefined);
    },
    /** @throws after {@link leaseStatementTimeoutMs}. The database may still execute the statement. */
    async queryWithTimeout<Row extends QueryResultRow>(text: string, values: unknown[] = []): Promise<Row[]> {
      const askedMs = timer.monotonicMs();
      const ended = new AbortController();
      const tooLate = new Promise<never>((_, reject) => {
        const rejectAsTimedOut = () => {
          const isLate = timer.monotonicMs() - askedMs > leaseStatementTimeoutMs + lateMs;
          const error = isLate
            ? new ProcessSuspendedError("this process stood still")
            : new Error("the database doesn't respond");
          // A response that arrived while this process was busy is read first.
          setImmediate(reject, error);
        };
        timer.sleep(leaseStatementTimeoutMs, ended.signal).then(rejectAsTimedOut, () => undefined);
      });
      const answer = ensureConnection().then((connection) => {
        ended.signal.throwIfAborted();
        return connection.query<Row>(text, values);
      });
      // After the timeout, nobody handles its rejection.
      answer.catch(() => undefined);
      using _ended = defer(() => ended.abort());
      try {
        return (await Promise.race([answer, tooLate])).rows;
      } catch (error) {
        drop();
        throw error;
      }
    },
  };
}

export type LeaseConnection = ReturnType<typeof createLeaseConnection>;
