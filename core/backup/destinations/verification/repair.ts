import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { hourMs } from "#core/kernel/time/durations.ts";

/** Limits how often an archive that can't be repaired is downloaded. */
const retryAfterMs = hourMs;

type Deps = {
  snapshots: Pick<SnapshotService, "repairArchive">;
  clock: Clock;
  log: Logger;
};

/** Replaces damaged archives with good copies. */
export function createArchiveRepair({ snapshots, clock, log }: Deps) {
  const triedAtMs = new Map<string, number>();
  return async (damaged: readonly { id: string }[]): Promise<void> => {
    for (const { id } of damaged) {
      if (clock.monotonicMs() - (triedAtMs.get(id) ?? Number.NEGATIVE_INFINITY) < retryAfterMs) continue;
      triedAtMs.set(id, clock.monotonicMs());
      await snapshots
        .repairArchive(id)
        .catch((error: unknown) =>
          log.warn({ err: error, snapshotId: id }, "damaged archive could not be repaired from a copy"),
        );
    }
  };
}
