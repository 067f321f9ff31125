import type { RecentRuns, ScheduleRun } from "./contract.ts";

type Bad = RecentRuns["bad"][number];

/** Groups runs by datacenter, state and reason, with the latest run and the number of each group. */
export function inKinds(runs: readonly ScheduleRun[]): Bad[] {
  const kinds = new Map<string, Bad>();
  for (const run of runs) {
    const key = JSON.stringify([run.clusterId, run.datacenter, run.state, run.text]);
    const known = kinds.get(key);
    if (known === undefined) kinds.set(key, { ...run, runs: run.times });
    else known.runs += run.times;
  }
  return [...kinds.values()];
}
