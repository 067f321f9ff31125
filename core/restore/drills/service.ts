import type { z } from "zod";
import type { OperationRunContext, Tx } from "#core/engine/db/index.ts";
import { createConflictError, createNotFoundError, toAppError } from "#core/kernel/errors.ts";
import { newDrillId, newDrillScheduleId } from "#core/kernel/ids.ts";
import { completeEdit } from "#core/kernel/operations/edit-input.ts";
import type { OperationCause } from "#core/kernel/operations/operation.ts";
import { parseTimeCursor, toTimePage } from "#core/kernel/operations/time-pages.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import {
  assertCronSchedule,
  assertUnambiguousZone,
  describeCron,
  findNextRunTime,
} from "#core/kernel/time/cron.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import {
  createCancelledByError,
  createJobs,
  type PreparedJob,
  toStartedBy,
} from "#core/platform/jobs/index.ts";
import {
  assertDrillDiskSpace,
  findConsulBinary,
  locateConsul,
  removeDrillLeftovers,
} from "#core/restore/temp-consul/index.ts";
import {
  type DrillAbility,
  type DrillPage,
  type DrillRow,
  type DrillSchedule,
  type drillListInput,
  type editDrillScheduleInput,
  saveDrillScheduleInput,
} from "./contract.ts";
import { toDrillRow } from "./rows.ts";
import {
  type DrillDeps,
  type DrillJobProgress,
  drillInterruptedText,
  endInterruptedDrills,
  runDrillJob,
} from "./run.ts";
import { type DrillRecord, type DrillScheduleRecord, type DrillStore, formatDrillSlotName } from "./store.ts";

export type DrillService = ReturnType<typeof createDrillService>;
type Slot = Extract<OperationCause, { kind: "slot" }>;

/**
 * Restores archives into temporary Consul servers, one at a time, because each needs as much memory and disk as a real
 * server.
 */
export function createDrillService(deps: DrillDeps & { managed: ManagedSettings }) {
  const { store, snapshots, clusters, clock, log, db, audit, managed } = deps;
  const jobs = createJobs<DrillJobProgress>({ audit, db, log, noun: "drill" });

  const toView = (row: DrillRecord): DrillRow => toDrillRow(row, jobs.get(row.id)?.progress.phase ?? null);

  async function getRecord(id: string): Promise<DrillRecord> {
    const record = await store.find(id);
    if (record === null) throw createNotFoundError("drill");
    return record;
  }

  /** @throws AppError with the reason why no drill can start now. */
  async function assertCanStart(slot: Slot | null, tx: Tx): Promise<void> {
    jobs.assertNotStopping();
    const [runningDrill] = await store.listRunning(tx);
    if (runningDrill !== undefined)
      throw createConflictError(
        `A drill of ${runningDrill.snapshotId} is already running. Wait until it finishes.`,
      );
    if (slot !== null && (await store.isSlotUsed(formatDrillSlotName(slot.scheduleId, slot.due), tx)))
      throw createConflictError("This scheduled drill has already run.");
  }

  async function loadScheduleView(record: DrillScheduleRecord): Promise<DrillSchedule> {
    const { id, clusterId, datacenter, cron, timeZone, enabled, byName } = record;
    const name = (await clusters.list()).find((cluster) => cluster.id === clusterId)?.name;
    const lastRecord = await store.findLatestBySchedule(id);
    const next = enabled ? findNextRunTime(record, new Date(clock.nowMs())) : null;
    return {
      id,
      clusterId,
      clusterName: name ?? clusterId,
      datacenter,
      cron,
      timeZone,
      words: describeCron(cron),
      enabled,
      fixed: managed.getManagedReason(id),
      byName,
      updatedAt: record.updatedAt.toISOString(),
      nextAt: next?.toISOString() ?? null,
      lastSlotAt: record.lastSlotAt?.toISOString() ?? null,
      lastDrill: lastRecord === null ? null : toView(lastRecord),
    };
  }

  return {
    /** @param reach where the caller can read; null: everywhere. */
    async listPage(input: z.output<typeof drillListInput>, reach: Reach = null): Promise<DrillPage> {
      const records = await store.listPage(
        input.snapshotId,
        parseTimeCursor(input.cursor),
        input.limit,
        reach,
      );
      const { rows, nextCursor } = toTimePage(records, input.limit, ({ startedAt }) => startedAt);
      const able = await locateConsul(deps.where).then(
        () => true,
        () => false,
      );
      return { rows: rows.map(toView), nextCursor, able };
    },
    get: async (id: string): Promise<DrillRow> => toView(await getRecord(id)),

    async checkDrillAvailability(): Promise<DrillAbility> {
      try {
        const { version } = await findConsulBinary(deps.where);
        return { able: true, consulVersion: version, problem: "" };
      } catch (error) {
        return { able: false, consulVersion: null, problem: toAppError(error).userMessage };
      }
    },

    /** Writes the row. Call `start` after the commit. */
    async prepareDrillJob(snapshotId: string, context: OperationRunContext): Promise<PreparedJob> {
      const { tx, request } = context;
      const starter = toStartedBy(context);
      const slot = request.cause?.kind === "slot" ? request.cause : null;
      await assertCanStart(slot, tx);
      await locateConsul(deps.where);
      const archive = await snapshots.openIntact(snapshotId, "used for a drill");
      const snapshot = await snapshots.get(snapshotId);
      await assertDrillDiskSpace(deps.folder, snapshot.stateBytes ?? archive.bytes);
      const now = new Date(clock.nowMs());
      const created = await store.create(
        {
          id: newDrillId(),
          state: "running",
          phase: "starting",
          snapshotId,
          clusterId: snapshot.clusterId,
          clusterName: snapshot.clusterName,
          datacenter: snapshot.datacenter,
          trigger: slot === null ? "manual" : "schedule",
          scheduleId: slot?.scheduleId ?? null,
          slot: slot === null ? null : formatDrillSlotName(slot.scheduleId, slot.due),
          byUserId: starter.userId,
          byName: starter.name,
          startedAt: now,
          heartbeatAt: now,
          snapshotVersion: snapshot.consulVersion,
          archiveSha256: archive.sha256,
          correlationId: starter.correlationId,
          runner: deps.runner,
        },
        tx,
      );
      if (slot !== null) await store.setLastSlot(slot.scheduleId, slot.due, clock, tx);
      const start = (subject: AuditSubject) =>
        jobs.start(created.id, {
          progress: { phase: "starting" },
          run: (job) => runDrillJob(deps, created, job, subject),
        }).done;
      return { id: created.id, start };
    },

    /** @throws AppError `conflict` if the drill ended before it could be cancelled. */
    async cancel(id: string, byName: string): Promise<void> {
      const job = jobs.get(id);
      if (job === null) throw createConflictError("This drill has already finished.");
      job.abort(createCancelledByError(byName));
      await job.done;
      const { state, outcomeText } = await getRecord(id);
      if (state !== "cancelled" || outcomeText?.startsWith(drillInterruptedText))
        throw createConflictError("The drill finished before it could be cancelled.");
    },

    /** Whether no drill can start now. */
    isBusy: async (): Promise<boolean> => jobs.isStopping() || (await store.listRunning()).length > 0,

    listSchedules: async (reach: Reach): Promise<DrillSchedule[]> =>
      Promise.all((await store.listSchedules(reach)).map(loadScheduleView)),
    getSchedule: (id: string) => loadDrillSchedule(store, id),
    async saveSchedule(edit: z.output<typeof editDrillScheduleInput>, byName: string, tx: Tx) {
      const before = await store.findScheduleByDatacenter(edit.clusterId, edit.datacenter, tx);
      if (before !== null) managed.assertNotManaged(before.id);
      const input = completeEdit(saveDrillScheduleInput, before, edit);
      const now = new Date(clock.nowMs());
      assertCronSchedule(input, now);
      assertUnambiguousZone(input.timeZone, before?.timeZone);
      const after: DrillScheduleRecord = {
        ...input,
        id: before?.id ?? newDrillScheduleId(),
        byName,
        createdAt: before?.createdAt ?? now,
        updatedAt: now,
        lastSlotAt: null,
        lastSeenAt: null,
      };
      await store.putSchedule(after, tx);
      return { before, after };
    },
    async removeSchedule(id: string, tx: Tx): Promise<DrillScheduleRecord> {
      const schedule = await loadDrillSchedule(store, id);
      managed.assertNotManaged(id);
      await store.removeSchedule(id, tx);
      return schedule;
    },

    /** Runs once at start: ends the Consul servers of a killed process and cancels their drills. */
    async cleanUpAfterCrash(): Promise<number> {
      try {
        const folders = await removeDrillLeftovers(deps.folder);
        if (folders > 0) log.warn({ folders }, "cleaned up after interrupted drills");
      } catch (error) {
        // Not a reason to stop: users need the console in an outage, not drills.
        log.error({ err: error, folder: deps.folder }, "cleanup after an interrupted drill failed");
      }
      return endInterruptedDrills(deps, jobs.saveEnd);
    },

    /** Ends the running drill and waits until its files are removed. */
    stop: () => jobs.stop(),
  };
}

async function loadDrillSchedule(store: DrillStore, id: string): Promise<DrillScheduleRecord> {
  const schedule = await store.findSchedule(id);
  if (schedule === null) throw createNotFoundError("drill schedule");
  return schedule;
}
