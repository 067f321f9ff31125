import type { Readable } from "node:stream";
import type { z } from "zod";
import type { DeletionService } from "#core/backup/deletion/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { AppError, createConflictError, createNotFoundError, toAppError } from "#core/kernel/errors.ts";
import { newSnapshotId, type SnapshotId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import {
  createCancelledByError,
  createJobQueue,
  type createJobs,
  type PreparedJob,
  type StartedBy,
} from "#core/platform/jobs/index.ts";
import type { MountCheck } from "./checking/mount-check.ts";
import { type SnapshotSource, type SnapshotState, statesWithArchive, type takeInput } from "./contract.ts";
import { createClientDelivery, type Delivery } from "./downloading/delivery.ts";
import { type SnapshotStore, toPinEndColumns } from "./store.ts";
import type { SnapshotOutcomes } from "./storing/outcomes.ts";
import type { OnOutline } from "./storing/store-archive.ts";
import {
  createTransferProgress,
  type TransferJob,
  type TransferTracker,
} from "./storing/transfer-progress.ts";
import type { EarlyCounts } from "./taking/early-counts.ts";
import { runSnapshotJob, type TakeDeps } from "./taking/take.ts";
import { type TemporaryOptions, type TemporaryToKeep, takeTemporary } from "./taking/temporary.ts";
import type { LabelCheckDeps } from "./uploading/label-check.ts";
import { toFileMarkColumns } from "./uploading/name-mark.ts";
import { runUpload, type UploadContext } from "./uploading/upload.ts";

type TakeRequest = z.output<typeof takeInput>;

/** Handles new snapshots, both taken and uploaded, from their first row to their end. */
export function createNewSnapshots(deps: {
  store: SnapshotStore;
  archives: ArchiveStore;
  deletion: Pick<DeletionService, "removeUnlistedArchive">;
  outcomes: SnapshotOutcomes;
  jobs: ReturnType<typeof createJobs<TransferTracker>>;
  mountCheck: MountCheck;
  clusters: ClusterService;
  audit: AuditService;
  clock: SeenClock;
  log: Logger;
  runner: string;
  timeouts: { firstByteMs: number; idleMs: number };
  fingerprintKey: string;
  takesAtOnce: number;
  assertOwnServers: TakeDeps["assertOwnServers"];
  findOtherWriter: LabelCheckDeps["findOtherWriter"];
  isUnreachable: TakeDeps["isUnreachable"];
  earlyCounts: EarlyCounts;
}) {
  const { store, archives, outcomes, jobs, mountCheck, clusters, audit, clock, log, fingerprintKey } = deps;
  const turns = createJobQueue(deps.takesAtOnce);
  /** Archives that a client is waiting for, until it requests them. */
  const deliveries = new Map<string, Delivery>();
  let onBehind: TakeDeps["onBehind"] = async () => undefined;

  function buildInitialRow(id: string, state: SnapshotState, source: SnapshotSource, nowMs: number) {
    const now = new Date(nowMs);
    return {
      id,
      state,
      source,
      takenAt: now,
      startedAt: now,
      seenAt: new Date(clock.seenMs()),
      heartbeatAt: now,
      runner: deps.runner,
      phase: "asking",
    } as const;
  }

  /**
   * Someone waits for every snapshot that Snapkeep doesn't take on its own. It gets an outline, and its index later.
   * @returns undefined: the index is written while the archive is verified
   */
  function createOutlineReceiver(
    id: string,
    { source, onOutline }: { source: SnapshotSource; onOutline?: OnOutline },
  ): OnOutline | undefined {
    if (onOutline === undefined && source === "schedule") return undefined;
    return (outline) => {
      deps.earlyCounts.set(id, outline.counts);
      onOutline?.(outline);
    };
  }

  return {
    /** Writes the row of a new snapshot. Call `start` after the commit. */
    async prepareTake(
      input: TakeRequest,
      by: StartedBy & {
        source: SnapshotSource;
        /** An ID that callers already have. */
        id?: SnapshotId;
        pinnedMs?: number;
        isDelivered?: true;
        temporary?: TemporaryToKeep;
        onOutline?: OnOutline;
      },
      tx: Tx,
    ): Promise<PreparedJob<SnapshotId>> {
      // A waiting client gets the archive even if it can't be stored.
      const fault = await mountCheck.assertMounted().then(() => null, toAppError);
      if (fault !== null && by.isDelivered !== true) throw fault;
      const cluster = await clusters.get(input.clusterId);
      const { id = newSnapshotId(), temporary } = by;
      const onOutline = createOutlineReceiver(id, by);
      const nowMs = temporary?.takenAtMs ?? clock.nowMs();
      const previous = await store.findPrevious(input.clusterId, input.datacenter, new Date(nowMs), tx);
      const bytesExpected = previous?.archiveBytes ?? null;
      const created = await store.create(
        {
          ...buildInitialRow(id, "taking", by.source, nowMs),
          ...(temporary && {
            seenAt: new Date(clock.seenMs() - (clock.monotonicMs() - temporary.startedMs)),
          }),
          clusterId: cluster.id,
          clusterName: cluster.name,
          datacenter: input.datacenter,
          mode: input.mode,
          maxStaleMs: input.mode === "stale" ? input.maxStaleMs : null,
          note: input.note,
          pinned: input.pin,
          ...toPinEndColumns(by.pinnedMs === undefined ? null : new Date(nowMs + by.pinnedMs), clock),
          byUserId: by.userId,
          byName: by.name,
          requestId: by.requestId,
          correlationId: by.correlationId,
          bytesExpected,
        },
        tx,
      );
      const start = (subject: AuditSubject) => {
        const progress = createTransferProgress(clock, bytesExpected === null ? null : Number(bytesExpected));
        const delivery = by.isDelivered === true ? createClientDelivery() : undefined;
        if (delivery !== undefined) deliveries.set(id, delivery);
        const archiveStore = fault === null ? archives : { ...archives, create: () => Promise.reject(fault) };
        const takeDeps = { ...deps, archives: archiveStore, turns, onBehind };
        const run = (job: TransferJob) =>
          runSnapshotJob(
            takeDeps,
            { row: created, input, subject, delivery, temporary, onOutline, before: previous },
            job,
          );
        return jobs.start(id, { progress, run }).done;
      };
      return { id, start };
    },

    setLaggingFollowerListener(listener: TakeDeps["onBehind"]): void {
      onBehind = listener;
    },

    /** Returns the delivery for the client that requested the archive. Only works once. */
    claimDelivery(id: string): Delivery {
      const delivery = deliveries.get(id);
      deliveries.delete(id);
      if (delivery === undefined) throw createNotFoundError("snapshot");
      return delivery;
    },

    /** @throws AppError `conflict` if the snapshot isn't running in this process any more. */
    async cancel(id: string, byName: string): Promise<void> {
      const job = jobs.get(id);
      if (job === null) throw createConflictError("This snapshot is no longer running.");
      job.abort(createCancelledByError(byName, "Nothing was stored."));
      await job.done;
      const endedRow = await store.find(id);
      if (endedRow !== null && statesWithArchive.includes(endedRow.state)) {
        const userMessage = "The snapshot was stored before it could be cancelled. It is kept.";
        throw createConflictError(userMessage);
      }
    },

    /**
     * Receives an upload with a valid ticket.
     * @returns its ID, or that of the snapshot within `reach` that already has its archive.
     * @throws AppError with the reason. Nothing is stored then.
     */
    async receiveUpload(
      upload: {
        id: string;
        context: UploadContext;
        source: Readable;
        correlationId: string;
        /** null: an API token sent it. */
        userId: string | null;
        reach: Reach;
      },
      subject: AuditSubject,
    ): Promise<string> {
      const { id, context, source, reach } = upload;
      await mountCheck.assertMounted();
      const created = await store
        .create({
          ...buildInitialRow(id, "uploading", "upload", clock.nowMs()),
          ...toFileMarkColumns(context.fileName),
          clusterId: context.clusterId,
          clusterName: context.clusterName,
          datacenter: context.datacenter,
          mode: "file",
          note: context.note === "" ? context.fileName : context.note,
          pinned: context.pin,
          byUserId: upload.userId,
          byName: context.byName,
          requestId: context.requestId,
          correlationId: upload.correlationId,
          bytesExpected: BigInt(context.bytes),
          requestLine: `file ${context.fileName}`,
        })
        .catch(async (error: unknown) => {
          await audit.write(subject, "failed", toAppError(error).userMessage);
          throw error;
        });
      const { idleMs } = deps.timeouts;
      const uploadDeps = {
        archives,
        deletion: deps.deletion,
        findOtherWriter: deps.findOtherWriter,
        clusters,
        store,
        outcomes,
        clock,
        log,
        idleMs,
        fingerprintKey,
      };
      // The result if Snapkeep stops before it can save the end. It must not report a success.
      let result: string | AppError = new AppError(
        "stopping",
        "Snapkeep stopped before it could save the result of the upload. Check the snapshot list.",
        { retryable: true },
      );
      const job = jobs.start(id, {
        progress: createTransferProgress(clock, context.bytes),
        run: async (job) => {
          result = await runUpload(
            uploadDeps,
            { row: created, source, subject, reach, findsDatacenter: context.findDatacenter },
            job,
          );
        },
      });
      await job.done;
      if (typeof result !== "string") throw result;
      return result;
    },

    /** Takes a temporary snapshot of the current cluster into `store`, without a row in the history. */
    takeTemporary: (options: TemporaryOptions) => takeTemporary(deps, options),
  };
}
