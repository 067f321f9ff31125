import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { isRestoreMonitored } from "#app/_client/shared-data/restore-state.ts";
import type { RestoreRow } from "#core/restore/full/contract.ts";
import { formatAge } from "../text/format.ts";

/** `8 min left`; empty if unknown or nearly over. */
export function formatTimeLeft(until: string | null, now: number): string {
  const leftMs = until === null ? 0 : Date.parse(until) - now;
  return leftMs < 1_000 ? "" : `${formatAge(leftMs)} left`;
}

type JobFacts = Pick<
  RestoreRow,
  "state" | "phase" | "clusterName" | "datacenter" | "watchUntil" | "returnOf"
>;

/** For the top bar: `Monitoring dc1, 8 min left`. */
export function describeRestoreJob(row: JobFacts, now: number, percent: number | null): string {
  if (row.state === "interrupted") return `Verifying ${formatDatacenterLabel(row)}`;
  if (isRestoreMonitored(row)) {
    return [`Monitoring ${formatDatacenterLabel(row)}`, formatTimeLeft(row.watchUntil, now)]
      .filter(Boolean)
      .join(", ");
  }
  const doing = `${row.returnOf === null ? "Restoring" : "Rolling back"} ${formatDatacenterLabel(row)}`;
  switch (row.phase) {
    case "sending":
      return `${doing}${percent === null ? "" : `, ${percent}%`}`;
    case "comparing":
      return `Verifying ${formatDatacenterLabel(row)}`;
    case "waiting":
    case "checking":
    case "safety":
    case "applying":
    case "watching":
    case "done":
      return doing;
    default:
      return row.phase satisfies never;
  }
}
