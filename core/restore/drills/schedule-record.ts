import type { Tx } from "#core/engine/db/index.ts";
import { noSuch } from "#core/kernel/errors.ts";
import { newDrillScheduleId } from "#core/kernel/ids.ts";
import type { DrillStore, ScheduleRecord } from "./store.ts";

/** A new schedule, or the changed one of this datacenter. Its first time is the next one. */
export async function toScheduleRecord(
  store: DrillStore,
  input: Pick<ScheduleRecord, "clusterId" | "datacenter" | "cron" | "timeZone" | "enabled">,
  { byName, nowMs, tx }: { byName: string; nowMs: number; tx: Tx },
): Promise<{ before: ScheduleRecord | null; after: ScheduleRecord }> {
  const before = await store.findScheduleAt(input.clusterId, input.datacenter, tx);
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

export async function scheduleOf(store: DrillStore, id: string): Promise<ScheduleRecord> {
  const schedule = await store.findSchedule(id);
  if (schedule === null) throw noSuch("drill schedule");
  return schedule;
}
