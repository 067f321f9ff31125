import type { Client, QueryResultRow } from "pg";
import type { Timer } from "#core/kernel/timer.ts";
import { loadDriver } from "./load-driver.ts";

/** Timeout of a statement, including a new connection. */
export const answerMs = 1_500;
/** If the timeout fires this much too late, this process was suspended or busy. */
const lateMs = 500;

/** The timeout passed while this process was suspended or busy, so the database may well respond. */
export class StoodStill extends Error {}

/**
 * A connection with a short timeout, so that an unreachable database is noticed. It reconnects after each fault. Every
 * statement is its own transaction and leaves nothing in the session, because PgBouncer may run the next one in another
 * session.
 */
export function createLeaseConnection(url: string, timer: Timer) {
  let open: Client | null = null;

  async function connect(): Promise<Client> {
    if (open !== null) return open;
    const driver = await loadDriver();
    const client = new driver.Client({ connectionString: url, connectionTimeoutMillis: 2 * answerMs });
    // The next statement reports a connection that broke in between.
    client.on("error", close);
    open = client;
    await client.connect();
    return client;
  }

  function close(): void {
    void open?.end().catch(() => undefined);
    open = null;
  }

  return {
    close,
    /** @throws after {@link answerMs}. The database may still execute the statement. */
    async ask<Row extends QueryResultRow>(text: string, values: unknown[] = []): Promise<Row[]> {
      const askedMs = timer.monotonicMs();
      const ended = new AbortController();
      const tooLate = new Promise<never>((_, reject) => {
        const giveUp = () => {
          const isLate = timer.monotonicMs() - askedMs > answerMs + lateMs;
          const error = isLate
            ? new StoodStill("this process stood still")
            : new Error("the database doesn't respond");
          // A response that arrived while this process was busy is read first.
          setImmediate(reject, error);
        };
        timer.sleep(answerMs, ended.signal).then(giveUp, () => undefined);
      });
      const answer = connect().then((client) => client.query<Row>(text, values));
      // After the timeout, nobody handles its rejection.
      answer.catch(() => undefined);
      try {
        return (await Promise.race([answer, tooLate])).rows;
      } catch (error) {
        close();
        throw error;
      } finally {
        ended.abort();
      }
    },
  };
}

export type LeaseConnection = ReturnType<typeof createLeaseConnection>;
