import type { ScheduleList } from "#core/backup/schedules/contract.ts";
import { apiQuery } from "../requests/api-query.ts";

/** Every schedule, with the next and the last run in each datacenter. */
export const schedulesQuery = apiQuery<ScheduleList>("schedules", "/schedules");
