import { fetchFreshBeforeSave } from "#app/_client/requests/fetch-saved.ts";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import { drillSchedulesQuery } from "#app/(console)/drills/index.ts";
import type { Retention } from "#core/backup/retention/contract.ts";
import type { Schedule } from "#core/backup/schedules/contract.ts";
import type { DrillSchedule } from "#core/restore/drills/contract.ts";
import { retentionsQuery } from "../queries.ts";

/** The saved settings of all datacenters. */
export type SavedLists = { schedules: Schedule[]; retentions: Retention[]; drills: DrillSchedule[] };

export async function fetchSchedulesAndRetentions(): Promise<SavedLists> {
  const [{ schedules }, { retentions }, drills] = await Promise.all([
    fetchFreshBeforeSave(schedulesQuery),
    fetchFreshBeforeSave(retentionsQuery),
    fetchFreshBeforeSave(drillSchedulesQuery),
  ]);
  return { schedules, retentions, drills: drills.schedules };
}
