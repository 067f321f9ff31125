import type { Tx } from "#core/engine/db/index.ts";
import { createNotFoundError } from "#core/kernel/errors.ts";
import { newDrillScheduleId } from "#core/kernel/ids.ts";
import type { DrillStore, ScheduleRecord } from "./store.ts";

/** Builds the datacenter's new or changed schedule. It first runs at the next scheduled time after now. */
export async function toScheduleRecord(
  store: DrillStore,
  input: Pick<ScheduleRecord, "clusterId" | "datacenter" | "cron" | "timeZone" | "enabled">,
  { byName, nowMs, tx }: { byName: string; nowMs: number; tx: Tx },
): Promise<{ before: ScheduleRecord | null; after: ScheduleRecord }> {
  const before = await store.findScheduleByDatacenter(input.clusterId, input.datacenter, tx);
  const now = new Date(nowMs);
  const after: ScheduleRecord = {
    id: before?.id ?? newDrillScheduleId(),
    clusterId: input.clusterId,
    datacenter: input.datacenter,
    cron: input.cron,
    timeZone: input.timeZone,
    enabled: input.enabled,
    byName,
    createdAt: before?.createdAt ?? now,
    updatedAt: now,
    lastSlotAt: null,
    lastSeenAt: null,
  };
  return { before, after };
}

export async function loadDrillSchedule(store: DrillStore, id: string): Promise<ScheduleRecord> {
  const schedule = await store.findSchedule(id);
  if (schedule === null) throw createNotFoundError("drill schedule");
  return schedule;
}
