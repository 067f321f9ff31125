import { apiListQuery, apiPath, apiQuery } from "#app/_client/requests/api-query.ts";
import { choosePollInterval } from "#app/_client/requests/change-stream.ts";
import type {
  DrillAbility,
  DrillListInput,
  DrillPage,
  DrillRow,
  drillScheduleList,
} from "#core/restore/drills/contract.ts";

type DrillScheduleList = ReturnType<(typeof drillScheduleList)["parse"]>;

const busyMs = 1_000;
const calmMs = 5_000;
const isRunning = (row: DrillRow): boolean => row.state === "running";

/** Drills, newest first. Polled every second while one runs. */
export const drillListQuery = (input: DrillListInput) =>
  apiListQuery<DrillPage>("drills", "/drills", {
    input,
    every: (page) => (page?.rows.some(isRunning) ? busyMs : choosePollInterval(calmMs)),
  });

/** The latest drills of one snapshot, for its page. */
export const toSnapshotDrillsInput = (snapshotId: string): DrillListInput => ({ snapshotId, limit: 5 });

/** A drill that has ended never changes. */
export const drillQuery = (id: string) =>
  apiQuery<DrillRow>("drills", apiPath`/drills/${id}`, {
    every: (row) => (row === undefined || isRunning(row) ? busyMs : false),
  });

export const drillSchedulesQuery = apiQuery<DrillScheduleList>("drills", "/drill-schedules", {
  every: 15_000,
});

/** Checks each time whether Consul is installed, because that can change. */
export const drillAbilityQuery = {
  ...apiQuery<DrillAbility>("drills", "/drills/ability", { every: false }),
  staleTime: 0,
};
