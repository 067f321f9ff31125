import type { SchedulePreview } from "#core/backup/schedules/contract.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { apiListQuery } from "../requests/api-query.ts";

export type TimetableQueryInput = { cron: string; timeZone: string };

/**
 * Asks the server to describe a schedule: in words, with its next times, or with the error. The result depends only on
 * the input and the time.
 */
export const timetableQuery = ({ cron, timeZone }: TimetableQueryInput) =>
  apiListQuery<SchedulePreview>("timetable", "/schedules/preview", {
    input: { cron, timeZone },
    every: () => minuteMs,
  });
