import type { Logger } from "#core/kernel/logger.ts";

/** Writes an event now or later. Never throws. */
export type WriteEvent = (work: () => Promise<void>) => Promise<void>;

/** How many unwritten events are kept while the database fails. The latest events are the most useful. */
const keptMax = 200;

/**
 * Steps and log lines are only informative, so a failed write must not change the outcome of a restore. Failed writes
 * are repeated before the next one, in order.
 */
export function createEventWriter(log: Logger): WriteEvent {
  const waiting: (() => Promise<void>)[] = [];
  let tail: Promise<void> = Promise.resolve();

  async function flushPendingEvents(): Promise<void> {
    for (let next = waiting[0]; next !== undefined; next = waiting[0]) {
      try {
        await next();
      } catch (error) {
        log.warn({ err: error, waiting: waiting.length }, "an event of a restore could not be written yet");
        return;
      }
      waiting.shift();
    }
  }

  return (work) => {
    waiting.push(work);
    // Drops the second oldest event, because the oldest may be being written.
    if (waiting.length > keptMax) waiting.splice(1, 1);
    tail = tail.then(flushPendingEvents);
    return tail;
  };
}
