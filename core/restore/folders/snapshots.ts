import { setTimeout as sleep } from "node:timers/promises";
import { sourceByCaller, takeInput } from "#core/backup/snapshots/contract.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Database, OperationRunContext } from "#core/engine/db/index.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { newSnapshotId, type SnapshotId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Caller, findFolderToken } from "#core/kernel/operations/operation.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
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
const sharedNote = "Shared by folder tokens";
const clockCheckMs = 250;

/** Takes the snapshots that folders are reverted to. Beyond their limits, folder tokens share one. */
export function createFolderSnapshots({ store, snapshots, audit, db, clock, log }: FolderSnapshotDeps) {
  /** They have no row yet, which would hold up the schedule. So a restart forgets them, and their callers fail. */
  const sharedSnapshots = new Set<SharedSnapshot>();
  const runningWork = new Set<Promise<unknown>>();
  const stopping = new AbortController();

  /** Without those that failed. */
  async function listOwnSnapshotIds(caller: Caller, withinMs: number): Promise<string[]> {
    if (caller.kind !== "token") return [];
    const requests = await store.listSnapshotRequests(caller.tokenId, new Date(clock.nowMs() - withinMs));
    const ids = [...new Set(requests.map(({ snapshotId }) => snapshotId))];
    const failedIds = await store.listFailedSnapshotIds(ids);
    return ids.filter((id) => !failedIds.includes(id));
  }

  const hasReachedLimit = async (caller: Caller, dc: Datacenter): Promise<boolean> =>
    (await store.countTokenSnapshots(dc, new Date(clock.nowMs() - hourMs))) >= unsharedSnapshotsPerHour ||
    (await store.countRunningTokenSnapshots(dc)) >= unsharedSnapshotsAtOnce ||
    (await listOwnSnapshotIds(caller, hourMs)).length >= snapshotsPerTokenHour;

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
        return audit.write(subject, (await shared.isTaken) ? "ok" : "failed", "shared with other tokens");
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
    context: OperationRunContext,
  ): Promise<PreparedJob> {
    const { caller, tx } = context;
    const by = toStartedBy(context);
    const isFolderToken = findFolderToken(caller) !== null;
    if (isFolderToken && (await hasReachedLimit(caller, dc))) {
      const open = [...sharedSnapshots].find(
        (shared) => shared.isOpen && toScopeKey(shared.dc) === toScopeKey(dc),
      );
      return joinSharedSnapshot(open ?? { id: newSnapshotId(), dc, isOpen: true, isTaken: null }, by);
    }
    const input = takeInput.parse({ ...dc, note });
    return snapshots.prepareTake(input, { ...by, source: sourceByCaller[caller.kind] }, tx);
  }

  return {
    /** Without a folder, a token asks for all of its own. Call `start` after the commit. */
    async prepareTake(
      dc: Datacenter,
      input: { note: string; folder?: string | undefined },
      context: OperationRunContext,
    ): Promise<PreparedJob> {
      const token = findFolderToken(context.caller);
      const { note } = input;
      const folders = input.folder === undefined ? (token?.folders ?? []) : [input.folder];
      const job = await prepareOrShare(dc, note, context);
      if (folders.length === 0) return job;
      const callerId = token?.tokenId ?? "";
      const requests = folders.map((folder, position) => ({
        id: position === 0 ? context.correlationId : `${context.correlationId}-${position}`,
        snapshotId: job.id,
        folder,
        note,
        callerId,
        byName: context.caller.name,
        at: new Date(clock.nowMs()),
      }));
      await store.removeObsoleteRequests(callerId, new Date(clock.nowMs() - dayMs), context.tx);
      await store.addSnapshotRequests(requests, context.tx);
      return job;
    },

    /** The datacenter of a shared snapshot that hasn't started, or null. */
    findWaitingSnapshot: (id: string): Datacenter | null =>
      [...sharedSnapshots].find((shared) => shared.id === id)?.dc ?? null,

    /** Whether this token has asked for the snapshot within the last day. */
    isOwnRecentSnapshot: async (caller: Caller, id: string): Promise<boolean> =>
      (await listOwnSnapshotIds(caller, dayMs)).includes(id),

    isTakenForFolder: store.isTakenForFolder,

    async stop(): Promise<void> {
      stopping.abort();
      await Promise.all(runningWork);
    },
  };
}
