import type { RecentRuns, ScheduleRun } from "./contract.ts";

type Bad = RecentRuns["bad"][number];

/** Groups runs by datacenter, state and reason, with the latest run and the number of each group. */
export function groupSimilarRuns(runs: readonly ScheduleRun[]): Bad[] {
  const kinds = new Map<string, Bad>();
  for (const run of runs) {
    const key = JSON.stringify([run.clusterId, run.datacenter, run.state, run.text]);
    const group = kinds.get(key);
    if (group === undefined) kinds.set(key, { ...run, runs: run.times });
    else group.runs += run.times;
  }
  return [...kinds.values()];
}
