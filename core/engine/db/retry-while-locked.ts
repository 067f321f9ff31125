import { setTimeout as pause } from "node:timers/promises";

/** How long the driver itself waits for a lock. This blocks the event loop, and so all requests. */
export const busyTimeoutMs = 10;
const pauseMs = 50;
/** How long another program may lock the database before a write fails. */
const patienceMs = 10_000;

/**
 * Repeats `work` while another program locks the database: a command of Snapkeep, a backup, or `sqlite3`. The pauses
 * don't block the event loop, and reads need no lock.
 * @param work must change nothing if the database is locked
 */
export async function retryWhileLocked<T>(work: () => Promise<T>): Promise<T> {
  const startMs = performance.now();
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!isLockTaken(error) || performance.now() - startMs > patienceMs) throw error;
    }
    await pause(pauseMs);
  }
}

type PrismaError = {
  code?: unknown;
  cause?: { kind?: unknown };
  meta?: { driverAdapterError?: PrismaError };
};

/** The adapter reports a locked database as a timeout. Prisma gives that its own code, or wraps it for raw SQL. */
function isLockTaken(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const { code, cause, meta }: PrismaError = error as PrismaError;
  return (
    code === "P1008" ||
    cause?.kind === "SocketTimeout" ||
    meta?.driverAdapterError?.cause?.kind === "SocketTimeout"
  );
}
