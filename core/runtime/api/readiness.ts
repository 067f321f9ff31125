import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { type Database, probeDatabaseWrite } from "#core/engine/db/index.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { type Supervisor, stalledAfterMinutes } from "#core/kernel/workers/supervisor.ts";

/** These checks need no permission, so the disk is checked only this often. */
const freshMs = 5_000;
const patienceMs = 10_000;
/** Locks of other programs have ended by then, so only a restart helps. */
const stuckMs = 120_000;

type Deps = {
  db: Database;
  snapshots: Pick<SnapshotService, "readDiskFault">;
  /** When the schedules were last looked at. */
  getLastCheckMs: () => number;
  supervisor: Pick<Supervisor, "listWorkerStates">;
  isStopping: () => boolean;
  clock: Clock;
  log: Logger;
};

/** Problems that stop Snapkeep from working, described without internal details. */
export function createReadiness({ db, snapshots, getLastCheckMs, supervisor, isStopping, clock, log }: Deps) {
  let probe: { sinceMs: number; fault: Promise<string | null>; isOver: boolean } | null = null;

  /** Tests writing to the database, unless a test is running or was just done. */
  function checkDatabaseWritable(): Promise<string | null> {
    const nowMs = clock.monotonicMs();
    if (probe !== null && (!probe.isOver || nowMs - probe.sinceMs < freshMs)) return probe.fault;
    const next = { sinceMs: nowMs, isOver: false, fault: Promise.resolve<string | null>(null) };
    next.fault = probeDatabaseWrite(db)
      .then(() => null)
      .catch((error: unknown) => {
        log.warn({ err: error }, "database not writable");
        return "Can't write to the database.";
      })
      .finally(() => {
        next.isOver = true;
      });
    probe = next;
    return next.fault;
  }

  const awaitDatabaseFaultOrTimeout = (fault: Promise<string | null>): Promise<string | null> => {
    const late = new Promise<string>((resolve) =>
      setTimeout(resolve, patienceMs, "The database is not responding.").unref(),
    );
    return Promise.race([fault, late]);
  };

  return {
    /** Problems that only a restart can fix. A full disk isn't one, because archives can still be read. */
    async alive(): Promise<string[]> {
      void checkDatabaseWritable();
      const isStuck = probe !== null && !probe.isOver && clock.monotonicMs() - probe.sinceMs > stuckMs;
      const isLate = !isStopping() && clock.monotonicMs() - getLastCheckMs() > stuckMs;
      // A check that fails would fail after a restart, too.
      const isHung = supervisor
        .listWorkerStates()
        .some(({ name, state }) => name === "alerts" && state === "hangs");
      return [
        ...(isStuck ? ["The database has not responded for two minutes."] : []),
        ...(isLate ? ["Schedules have not been checked for two minutes."] : []),
        ...(isHung ? [`Alert checks have made no progress for ${stalledAfterMinutes} minutes.`] : []),
      ];
    },
    /** Problems that make pages fail. Without its database, an instance answers as a standby instead. */
    serving: async (): Promise<string[]> => (isStopping() ? ["Snapkeep is stopping."] : []),
    /** Problems that would make the next snapshot fail. */
    async ready(): Promise<string[]> {
      if (isStopping()) return ["Snapkeep is stopping."];
      const faults = await Promise.all([
        awaitDatabaseFaultOrTimeout(checkDatabaseWritable()),
        snapshots.readDiskFault(),
      ]);
      return faults.filter((fault) => fault !== null);
    },
  };
}
