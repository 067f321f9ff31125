import { setTimeout as sleep } from "node:timers/promises";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { isRemoteOnly } from "#core/backup/snapshots/names.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { type IndexDeps, openIndexWithRetry } from "../losses/inventory.ts";

export type BaseDownloadDeps = IndexDeps & {
  snapshots: Pick<SnapshotService, "get">;
  /** A download has ended, so comparisons that lacked an index are worth another try. */
  onDownloadEnd: () => void;
  clock: Clock;
  log: Logger;
};
type Download = { snapshotId: string; untilMs: number };

const patienceMs = 10 * minuteMs;

/**
 * After the loss of Snapkeep's host, the snapshot that the next one is compared with is only in a destination. Without
 * its index, nothing that was deleted in between would become a loss. Each such snapshot gets one download, in the
 * background.
 * @param resume continues the search of a datacenter that has waited
 */
export function createBaseDownloads(
  deps: BaseDownloadDeps,
  stopping: AbortSignal,
  resume: (dc: Datacenter) => Promise<unknown>,
) {
  const { contents, snapshots, clock, log } = deps;
  const downloads = new Map<string, Download>();
  let resumed: Promise<unknown> = Promise.resolve();

  async function downloadAndResumeLossSearch(dc: Datacenter, download: Download): Promise<void> {
    const { snapshotId } = download;
    await Promise.race([
      contents.openForSinglePass(snapshotId, stopping),
      sleep(patienceMs, null, { ref: false }),
    ]).catch((error: unknown) => log.warn({ err: error, snapshotId }, "earlier snapshot could not be read"));
    // The next start tries again.
    if (stopping.aborted) return;
    download.untilMs = Number.NEGATIVE_INFINITY;
    deps.onDownloadEnd();
    const search = resume(dc).catch((error: unknown) =>
      log.warn({ err: error, datacenter: dc.datacenter }, "snapshots could not be searched for losses"),
    );
    resumed = Promise.all([resumed, search]);
  }

  const lacksIndex = async (snapshotId: string): Promise<boolean> =>
    (await openIndexWithRetry(deps, snapshotId)) === null;

  return {
    lacksIndex,
    /** Creates the index if this snapshot has none. @returns whether the search has to wait for a download */
    async prepareIndexAndCheckMustWait(dc: Datacenter, snapshotId: string): Promise<boolean> {
      const runningDownload = downloads.get(toScopeKey(dc));
      if (runningDownload?.snapshotId === snapshotId) return clock.monotonicMs() < runningDownload.untilMs;
      if (!(await lacksIndex(snapshotId))) return false;
      if (!isRemoteOnly(await snapshots.get(snapshotId))) {
        // The copy job downloads a datacenter's latest archive, too, but creates no index.
        await openIndexWithRetry(deps, snapshotId, stopping);
        return false;
      }
      const download = { snapshotId, untilMs: clock.monotonicMs() + patienceMs };
      downloads.set(toScopeKey(dc), download);
      void downloadAndResumeLossSearch(dc, download);
      return true;
    },
    /** Resolves when the searches that downloads have resumed are done. */
    waitUntilIdle: async (): Promise<void> => void (await resumed),
  };
}
