import type { RestoreRow, RestoreState } from "#core/restore/full/contract.ts";
import { type BadgeSpec, type StateAndWord, toBadgeSpec } from "../status/states.ts";
import type { Times } from "../text/times.ts";

export const restoreStages = ["Snapshot and target", "Review impact", "Restore", "Check result"] as const;

/** Which of the four stages a restore is in. */
export function getRestoreStepNumber(row: Pick<RestoreRow, "state" | "phase">): number {
  if (row.state === "waiting") return 1;
  return row.state === "running" && row.phase !== "comparing" ? 2 : 3;
}

/** `00:02:11 CEST`, with the date unless it is today: the time of the restored snapshot. */
export function formatRestorePoint(takenAt: string | null, times: Times): string {
  if (takenAt === null) return "the snapshot";
  return times.exact(takenAt);
}

/** Describes the restore in one sentence, also used for the red button. */
export function formatRestoreSentence(datacenter: string, takenAt: string | null, times: Times): string {
  return `Restore ${datacenter} to ${formatRestorePoint(takenAt, times)}`;
}

const stateNames = {
  waiting: ["waiting", "Waiting for approval"],
  running: ["running", "Running"],
  interrupted: ["interrupted", "Verifying outcome"],
  succeeded: ["succeeded", "Restored"],
  refused: ["failed", "Rejected"],
  failed: ["failed", "Failed"],
  unknown: ["unknown", "Outcome unknown"],
  cancelled: ["cancelled", "Cancelled"],
  declined: ["declined", "Declined"],
  expired: ["expired", "Expired"],
} as const satisfies Record<RestoreState, StateAndWord>;

/** The state of a restore as shown in a row. "Refused" means that Consul rejected it before changing anything. */
export function toRestoreBadge(state: RestoreState): BadgeSpec {
  return toBadgeSpec(stateNames[state]);
}

/** A restore whose rollback has succeeded shows this badge, whatever its own result was. */
export const rolledBackBadge: BadgeSpec = { ...toRestoreBadge("cancelled"), word: "Rolled back" };
