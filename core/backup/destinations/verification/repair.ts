import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { hourMs } from "#core/kernel/durations.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { createFromCopies } from "../local-archives/from-copies.ts";
import type { CopyStore } from "../store.ts";

/** Limits how often an archive that can't be repaired is downloaded. */
const retryAfterMs = hourMs;

type Deps = {
  store: Pick<CopyStore, "replaceBad" | "repairable">;
  snapshots: Pick<SnapshotService, "replaceArchive">;
  fromCopies: ReturnType<typeof createFromCopies>;
  clock: Clock;
  log: Logger;
};

/** Queues a damaged copy of a good archive to be written again, and replaces a damaged archive with a good copy. */
export function createRepair({ store, snapshots, fromCopies, clock, log }: Deps): () => Promise<void> {
  const triedAtMs = new Map<string, number>();
  return async () => {
    await store.replaceBad();
    for (const { id } of await store.repairable()) {
      if (clock.monotonicMs() - (triedAtMs.get(id) ?? Number.NEGATIVE_INFINITY) < retryAfterMs) continue;
      triedAtMs.set(id, clock.monotonicMs());
      await fromCopies(id, (source) => snapshots.replaceArchive(id, source)).catch((error: unknown) =>
        log.warn({ err: error, snapshotId: id }, "damaged archive could not be repaired from a copy"),
      );
    }
  };
}
