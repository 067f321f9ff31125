// 1.x didn't follow the records of an ended loss. They are needed to reopen it after an undo or another restore.
import { z } from "zod";
import { createNameSet } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { toWatchedPrefixes } from "../names.ts";
import { findAbsentWithinLoss } from "../search/find-absent.ts";
import { createSnapshotInventory } from "./inventory.ts";
import { getLargestLossParts, isNoticeOrSmaller, lossKeptMs, type StoredLoss } from "./loss.ts";
import {
  type MissingRecordSet,
  markAllAsExpectedDeletions,
  mergeMissing,
  storedRecordSet,
} from "./missing.ts";
import { getLossState } from "./state.ts";
import type { LossStore } from "./store.ts";

type Deps = {
  store: LossStore;
  clusters: Pick<ClusterService, "list">;
  contents: Pick<ContentsService, "openWithoutCreating">;
  clock: SeenClock;
};

/** `beforeRestore`: what was missing before a full restore. Only later versions have `isBackByName`. */
export const storedFormerMissing = defineStoredJson(
  "the records of an ended loss",
  z.object({ beforeRestore: storedRecordSet.optional(), isBackByName: z.boolean().optional() }),
);

export async function recallRecordsOfEndedLosses({ store, clusters, contents, clock }: Deps): Promise<void> {
  const watchedFolders = new Map(
    (await clusters.list()).map(({ id, watchedFolders }) => [id, watchedFolders]),
  );
  const open = async (id: string | null) =>
    id === null ? null : contents.openWithoutCreating(id).catch(() => null);
  await store.upgradeBackSince(new Date(clock.nowMs() - lossKeptMs), async (loss, missingJson) => {
    const { beforeRestore, isBackByName } = storedFormerMissing.readOr(missingJson, {});
    const wasLost = getLossState(loss) !== "passed" || loss.missingInId !== null || loss.restoredBy !== null;
    if (isBackByName !== undefined || !wasLost) return null;
    const complete = await open(loss.snapshotId);
    const folders = toWatchedPrefixes(watchedFolders.get(loss.clusterId) ?? []);
    const lost =
      beforeRestore ??
      (complete &&
        (await findLostRecords(loss, complete, await open(loss.missingInId), folders).catch(() => null)));
    if (lost === null) return null;
    const back = isNoticeOrSmaller(loss.level) ? markAllAsExpectedDeletions(lost) : lost;
    return { ...mergeMissing(), back, isBackByName: loss.restoredBy === null };
  });
}

/** Without a snapshot that lacks the records, only the folders that were lost as a whole are known. */
async function findLostRecords(
  loss: StoredLoss,
  complete: ContentsIndex,
  lacking: ContentsIndex | null,
  watchedFolders: readonly string[],
): Promise<MissingRecordSet | null> {
  const parts = getLargestLossParts(loss);
  const inventory = createSnapshotInventory(lacking ?? complete);
  if (lacking !== null)
    return findAbsentWithinLoss({ ...loss, parts }, complete, { inventory }, watchedFolders);
  const wholeFolders = parts.filter(({ kind, count, of }) => kind === "kv" && count === of);
  if (wholeFolders.length === 0) return null;
  inventory.readNames = async (kind) => (kind === "kv" ? createNameSet() : null);
  return findAbsentWithinLoss(
    { parts: wholeFolders, lostCounts: [] },
    complete,
    { inventory },
    watchedFolders,
  );
}
