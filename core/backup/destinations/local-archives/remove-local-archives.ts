import type { SharedHoldDeps } from "#core/backup/retention/index.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { Driver } from "#core/engine/storage/index.ts";
import { isAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { CopyRecord, CopyStore, DestinationRecord } from "../store.ts";

/** Limits the retries after a failed download. */
const tryEveryMs = 60 * 60_000;

/**
 * Frees disk space: removes local archives with a copy that was read in full within the last day. Never removes the
 * latest good snapshot of a datacenter, or archives that are pinned, in use, or were downloaded today. Downloads
 * archives again if they were pinned since, or if their destination no longer has this setting. Those that
 * were lost with their host are only downloaded when they are needed.
 */
export function createLocalArchiveRemoval(deps: {
  store: CopyStore;
  snapshots: Pick<SnapshotService, "removeLocalArchive" | "downloadArchiveIfRemote">;
  contents: { openForSinglePass(id: string, signal: AbortSignal | null): Promise<ContentsIndex | null> };
  /** Verifies a copy again, unless that has happened today. @returns whether it is good. */
  verifyCopy: (destination: DestinationRecord, driver: Driver, copy: CopyRecord) => Promise<boolean>;
  /** A host that takes over gets the archives of the others, so that each has all of them. */
  hasSeveralHosts?: boolean;
  loadLossHoldFinder: SharedHoldDeps["loadLossHoldFinder"];
  clock: Clock;
  log: Logger;
}) {
  const { store, snapshots, clock, log } = deps;
  const triedMs = new Map<string, number>();

  return {
    async restoreLocalArchives(destinationId: string, signal: AbortSignal): Promise<void> {
      const removedAfter = deps.hasSeveralHosts ? new Date(0) : await store.readArchiveLossTime();
      for (const { id } of await store.listArchivesToDownload(destinationId, removedAfter)) {
        const nowMs = clock.monotonicMs();
        if (signal.aborted) return;
        if (nowMs - (triedMs.get(id) ?? Number.NEGATIVE_INFINITY) < tryEveryMs) continue;
        triedMs.set(id, nowMs);
        await snapshots.downloadArchiveIfRemote(id);
      }
    },
    async removeLocalArchives(destination: DestinationRecord, driver: Driver): Promise<void> {
      const { id, name, giveUpDays } = destination;
      const dayAgo = new Date(clock.nowMs() - dayMs);
      // Archives of other programs were only downloaded to open them.
      const takenBefore = new Date(giveUpDays === null ? 0 : clock.nowMs() - giveUpDays * dayMs);
      for (const copy of await store.listCopiesWithRemovableArchive(id, takenBefore, dayAgo)) {
        if (driver.signal.aborted) return;
        // For a loss that is only a notice, the copy is enough, because notices must not fill the archive disk.
        const findLossHold = await deps.loadLossHoldFinder(copy);
        if (findLossHold(copy, { id: copy.snapshotId, takenAt: copy.takenAt.getTime() }) === "loss") continue;
        if (!(await deps.verifyCopy(destination, driver, copy))) continue;
        // A postponed index can only be created while the archive is here.
        await deps.contents
          .openForSinglePass(copy.snapshotId, null)
          .catch((error: unknown) =>
            log.warn({ err: error, snapshotId: copy.snapshotId }, "contents index could not be read"),
          );
        if (driver.signal.aborted) return;
        try {
          if (!(await snapshots.removeLocalArchive(copy))) continue;
          triedMs.delete(copy.snapshotId);
          log.info({ snapshotId: copy.snapshotId, destination: name }, "local archive removed, copy kept");
        } catch (error) {
          if (!isAppError(error, "conflict")) throw error;
        }
      }
    },
  };
}
