import type { ScheduledDatacenter, ScheduleList } from "#core/backup/schedules/contract.ts";

/** Preselects a datacenter without a schedule, because users most likely want to add one for it. */
export const firstWithoutSchedule = (list: ScheduleList | undefined): ScheduledDatacenter | null =>
  list?.places.find(({ scheduleId }) => scheduleId === null) ?? null;
