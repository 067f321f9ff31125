import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { DayOutcome, StripCell } from "#app/_ui/status/outcome-strip.tsx";
import { type BadgeSpec, type StateAndWord, toBadgeSpec } from "#app/_ui/status/states.ts";
import type { RunMark, RunState, Schedule } from "#core/backup/schedules/contract.ts";

const stateNames = {
  running: ["running", "Taking"],
  retrying: ["warning", "Retrying"],
  verified: ["verified", "Verified"],
  stale: ["stale", "Stale"],
  failed: ["failed", "Failed"],
  missed: ["overdue", "Missed"],
  skipped: ["cancelled", "Skipped"],
} as const satisfies Record<RunState, StateAndWord>;

/** The state of a run as shown in a row. */
export function toRunBadge(state: RunState): BadgeSpec {
  return toBadgeSpec(stateNames[state]);
}

const outcomes: Record<RunState, DayOutcome> = {
  running: "none",
  retrying: "failed",
  verified: "good",
  stale: "stale",
  failed: "failed",
  missed: "missing",
  skipped: "missing",
};
const cellsMost = 30;

/** Draws one cell for each scheduled run. */
export function toRunStripCells(runs: readonly RunMark[]): StripCell[] {
  const cells: StripCell[] = [];
  for (const { dueAt, state, times } of runs) {
    const word = toRunBadge(state).word.toLowerCase();
    const text = times === 1 ? word : `${word}, ${times} runs in a row`;
    for (let index = 0; index < Math.min(times, cellsMost); index += 1)
      cells.push({ outcome: outcomes[state], at: dueAt, key: `${dueAt} ${index}`, text });
  }
  return cells.slice(-cellsMost);
}

/** What a schedule is for: `prod/dc1`, or `all datacenters in prod`. */
export const describeScheduleScope = ({
  datacenter,
  ...cluster
}: Pick<Schedule, "clusterId" | "clusterName" | "datacenter">): string =>
  datacenter === null
    ? `all datacenters in ${cluster.clusterName}`
    : formatDatacenterLabel({ ...cluster, datacenter });
