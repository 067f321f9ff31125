import type { SnapshotService, StoredArchive } from "#core/backup/snapshots/index.ts";
import { createOneJobPerKey } from "#core/kernel/concurrency/one-job-per-key.ts";
import { type ErrorCode, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { createJobQueue } from "#core/platform/jobs/index.ts";

/** Each needs a thread. With two, a large datacenter doesn't hold up the others. */
const parallelCreationsMax = 2;
/** The disk may have space or be mounted again at any moment, so the next reader tries again. */
const diskFaults: readonly ErrorCode[] = ["storage_full", "storage_failed", "not_found"];
/** After any other failure, every reader would read the whole archive in vain. */
const pauseMs = hourMs;

/**
 * Creates the indexes that the search for losses depends on, when their first reader asks. The database says which
 * ones are due, so a restart forgets none.
 */
export function createDueIndexBuilder(deps: {
  snapshots: Pick<SnapshotService, "isIndexDue">;
  create: (archive: StoredArchive, signal: AbortSignal) => Promise<unknown>;
  clock: Clock;
  log: Logger;
}) {
  const { snapshots, clock, log } = deps;
  const stopping = new AbortController();
  const { signal } = stopping;
  const turns = createJobQueue(parallelCreationsMax);
  const creations = createOneJobPerKey();
  const pausedUntilMs = new Map<string, number>();

  async function createInTurn(archive: StoredArchive): Promise<void> {
    const { id } = archive;
    try {
      await turns.run({ signal, system: id }, () => deps.create(archive, signal));
    } catch (error) {
      if (signal.aborted) return;
      log.warn({ err: error, snapshotId: id }, "contents index could not be created");
      if (!diskFaults.includes(toAppError(error).code)) pausedUntilMs.set(id, clock.monotonicMs() + pauseMs);
    }
  }

  return {
    /** For an archive without a readable index. @returns whether it may have one now */
    async createIfDue(archive: StoredArchive): Promise<boolean> {
      const { id, store } = archive;
      if (clock.monotonicMs() < (pausedUntilMs.get(id) ?? Number.NEGATIVE_INFINITY)) return false;
      if ((await store.stat(id)) === null || !(await snapshots.isIndexDue(id))) return false;
      await creations.startUnlessBusy(id, () => createInTurn(archive));
      return true;
    },
    async stop(): Promise<void> {
      stopping.abort();
      await creations.idle();
    },
  };
}
