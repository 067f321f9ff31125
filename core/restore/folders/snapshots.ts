import { setTimeout as sleep } from "node:timers/promises";
import { sourceByCaller, takeInput } from "#core/backup/snapshots/contract.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Database, OperationRunContext } from "#core/engine/db/index.ts";
import { isInFolders } from "#core/kernel/consul/key-folders.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { newSnapshotId, type SnapshotId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { type Datacenter, type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { findFolderCallerId, listOwnFolders } from "#core/platform/access/index.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import { type PreparedJob, type StartedBy, toStartedBy } from "#core/platform/jobs/index.ts";
import {
  sharedSnapshotWaitMs,
  snapshotsPerTokenHour,
  unsharedSnapshotsAtOnce,
  unsharedSnapshotsPerHour,
} from "./names.ts";
import type { FolderStore } from "./store.ts";

export type FolderSnapshotDeps = {
  store: FolderStore;
  snapshots: Pick<SnapshotService, "prepareTake" | "get">;
  audit: AuditService;
  db: Database;
  clock: Clock;
  log: Logger;
};
/** `isOpen`: Consul hasn't been asked yet, so it will have every write of a caller who joins now. */
type SharedSnapshot = { id: SnapshotId; dc: Datacenter; isOpen: boolean; isTaken: Promise<boolean> | null };

/** The note of one caller would be shown to the others. */
const sharedNote = "Shared by several teams";
const clockCheckMs = 250;

/** Takes the snapshots that folders are reverted to. Beyond their limits, callers with the folder role share one. */
export function createFolderSnapshots({ store, snapshots, audit, db, clock, log }: FolderSnapshotDeps) {
  /** They have no row yet, which would hold up the schedule. So a restart forgets them, and their callers fail. */
  const sharedSnapshots = new Set<SharedSnapshot>();
  const runningWork = new Set<Promise<unknown>>();
  const stopping = new AbortController();

  /** Without those that failed. */
  async function listSnapshotIdsOfLastHour(callerId: string): Promise<string[]> {
    const requests = await store.listSnapshotRequests(callerId, new Date(clock.nowMs() - hourMs));
    const ids = [...new Set(requests.map(({ snapshotId }) => snapshotId))];
    const failedIds = await store.listFailedSnapshotIds(ids);
    return ids.filter((id) => !failedIds.includes(id));
  }

  const hasReachedLimit = async (callerId: string, dc: Datacenter): Promise<boolean> =>
    (await store.countTokenSnapshots(dc, new Date(clock.nowMs() - hourMs))) >= unsharedSnapshotsPerHour ||
    (await store.countRunningTokenSnapshots(dc)) >= unsharedSnapshotsAtOnce ||
    (await listSnapshotIdsOfLastHour(callerId)).length >= snapshotsPerTokenHour;

  /** @returns whether it is verified. The audit log has the outcome for `subject` then. */
  async function waitAndTake(shared: SharedSnapshot, by: StartedBy, subject: AuditSubject): Promise<boolean> {
    const { id, dc } = shared;
    const dueMs = clock.monotonicMs() + sharedSnapshotWaitMs;
    let job: PreparedJob;
    try {
      while (clock.monotonicMs() < dueMs) await sleep(clockCheckMs, null, { signal: stopping.signal });
      shared.isOpen = false;
      const input = takeInput.parse({ ...dc, note: sharedNote });
      job = await db.transaction((tx) => snapshots.prepareTake(input, { ...by, source: "api", id }, tx));
    } catch (error) {
      await store.removeSnapshotRequests(id);
      await audit.write(
        subject,
        "failed",
        stopping.signal.aborted ? "Snapkeep stopped." : toAppError(error).userMessage,
      );
      return false;
    } finally {
      sharedSnapshots.delete(shared);
    }
    await job.start(subject);
    return (await snapshots.get(id)).state === "verified";
  }

  function joinSharedSnapshot(shared: SharedSnapshot, by: StartedBy): PreparedJob {
    sharedSnapshots.add(shared);
    async function takeOrAwait(subject: AuditSubject): Promise<unknown> {
      if (shared.isTaken !== null)
        return audit.write(subject, (await shared.isTaken) ? "ok" : "failed", "shared with other callers");
      shared.isTaken = waitAndTake(shared, by, subject);
      return shared.isTaken;
    }
    return {
      id: shared.id,
      start(subject): void {
        const work = takeOrAwait(subject)
          .catch((error: unknown) =>
            log.warn({ err: error, snapshotId: shared.id }, "shared snapshot failed"),
          )
          .finally(() => runningWork.delete(work));
        runningWork.add(work);
      },
    };
  }

  async function prepareOrShare(
    dc: Datacenter,
    note: string,
    callerId: string | null,
    context: OperationRunContext,
  ): Promise<PreparedJob> {
    const { caller, tx } = context;
    const by = toStartedBy(context);
    if (callerId !== null && (await hasReachedLimit(callerId, dc))) {
      const open = [...sharedSnapshots].find(
        (shared) => shared.isOpen && toScopeKey(shared.dc) === toScopeKey(dc),
      );
      return joinSharedSnapshot(open ?? { id: newSnapshotId(), dc, isOpen: true, isTaken: null }, by);
    }
    const input = takeInput.parse({ ...dc, note });
    // The limits and retention go by the source, and are the same for a team's tokens and members.
    const source = callerId === null ? sourceByCaller[caller.kind] : "api";
    return snapshots.prepareTake(input, { ...by, source }, tx);
  }

  return {
    /** Without a folder, it is for all folders of the caller. Call `start` after the commit. */
    async prepareTake(
      dc: Datacenter,
      input: { note: string; folder?: string },
      context: OperationRunContext,
    ): Promise<PreparedJob> {
      const { caller, subject } = context;
      const folderCallerId = findFolderCallerId(caller, "folder.restore", subject.target.scopes);
      const { note } = input;
      const folders = input.folder === undefined ? listOwnFolders(caller, dc) : [input.folder];
      const job = await prepareOrShare(dc, note, folderCallerId, context);
      if (folders.length === 0) return job;
      const callerId = folderCallerId ?? "";
      const requests = folders.map((folder, position) => ({
        id: position === 0 ? context.correlationId : `${context.correlationId}-${position}`,
        snapshotId: job.id,
        folder,
        note,
        callerId,
        byName: caller.name,
        at: new Date(clock.nowMs()),
      }));
      await store.removeObsoleteRequests(callerId, new Date(clock.nowMs() - dayMs), context.tx);
      await store.addSnapshotRequests(requests, context.tx);
      return job;
    },

    /** The datacenter of a shared snapshot that hasn't started, or null. */
    findWaitingSnapshot: (id: string): Datacenter | null =>
      [...sharedSnapshots].find((shared) => shared.id === id)?.dc ?? null,

    /** Whether it was asked for within the last day, by anyone, for each of the caller's folders that is to be reverted. */
    async isOwnRecentSnapshot(caller: Caller, scopes: readonly Scope[], id: string): Promise<boolean> {
      const requests = await store.listRequestsOfSnapshots([id]);
      const recentRequests = requests.filter(({ at }) => at.getTime() >= clock.nowMs() - dayMs);
      return scopes.every((scope) => {
        const ownFolders = listOwnFolders(caller, scope).filter((folder) => scope.folder?.startsWith(folder));
        return recentRequests.some(({ folder }) => isInFolders(folder, ownFolders));
      });
    },

    listRequestedFolders: async (id: string): Promise<string[]> =>
      (await store.listRequestsOfSnapshots([id])).map(({ folder }) => folder),

    async stop(): Promise<void> {
      stopping.abort();
      await Promise.all(runningWork);
    },
  };
}
