import {
  type Icon,
  IconAlertTriangle,
  IconBan,
  IconCircleCheck,
  IconCircleDashed,
  IconCircleDot,
  IconCircleMinus,
  IconCircleX,
  IconClockExclamation,
  IconFileOff,
  IconHelpCircle,
  IconHourglassLow,
  IconInfoCircle,
  IconLoader2,
  IconLock,
  IconPlugConnectedX,
  IconShieldX,
  IconUsers,
} from "@tabler/icons-react";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { isArchiveMissing } from "#core/backup/snapshots/names.ts";

/** Colour means state. `run` is work in progress. */
export type UiTone = "good" | "warn" | "late" | "bad" | "idle" | "run";
type StateSpec = { word: string; icon: Icon; tone: UiTone };

/**
 * Text, icon and color of every state. All SnapshotState, RestoreState and AuditOutcome values are keys, so a row's
 * state can be passed unchanged. For snapshots, use `toSnapshotStateName`.
 */
export const states = {
  verified: { word: "Verified", icon: IconCircleCheck, tone: "good" },
  stored: { word: "Stored", icon: IconCircleDot, tone: "idle" },
  stale: { word: "Stale", icon: IconHourglassLow, tone: "warn" },
  overdue: { word: "Overdue", icon: IconClockExclamation, tone: "late" },
  failed: { word: "Failed", icon: IconCircleX, tone: "bad" },
  corrupt: { word: "Corrupt", icon: IconShieldX, tone: "bad" },
  missing: { word: "Missing", icon: IconCircleDashed, tone: "idle" },
  archiveMissing: { word: "Missing", icon: IconFileOff, tone: "bad" },
  cancelled: { word: "Cancelled", icon: IconCircleMinus, tone: "idle" },
  taking: { word: "Taking", icon: IconLoader2, tone: "run" },
  uploading: { word: "Uploading", icon: IconLoader2, tone: "run" },
  deleting: { word: "Deleting", icon: IconLoader2, tone: "run" },
  running: { word: "Running", icon: IconLoader2, tone: "run" },
  watching: { word: "Monitoring", icon: IconLoader2, tone: "run" },
  pass: { word: "Pass", icon: IconCircleCheck, tone: "good" },
  warning: { word: "Warning", icon: IconAlertTriangle, tone: "warn" },
  block: { word: "Blocker", icon: IconBan, tone: "bad" },
  atRisk: { word: "At risk", icon: IconClockExclamation, tone: "late" },
  ok: { word: "OK", icon: IconCircleCheck, tone: "good" },
  succeeded: { word: "OK", icon: IconCircleCheck, tone: "good" },
  denied: { word: "Denied", icon: IconLock, tone: "warn" },
  refused: { word: "Failed", icon: IconCircleX, tone: "bad" },
  unknown: { word: "Unknown", icon: IconHelpCircle, tone: "warn" },
  intent: { word: "Started", icon: IconCircleDot, tone: "idle" },
  critical: { word: "Critical", icon: IconCircleX, tone: "bad" },
  notice: { word: "Notice", icon: IconInfoCircle, tone: "idle" },
  done: { word: "Done", icon: IconCircleCheck, tone: "good" },
  waiting: { word: "Waiting for approval", icon: IconUsers, tone: "warn" },
  interrupted: { word: "Interrupted", icon: IconPlugConnectedX, tone: "warn" },
  declined: { word: "Declined", icon: IconCircleMinus, tone: "idle" },
  expired: { word: "Expired", icon: IconHourglassLow, tone: "idle" },
  todo: { word: "To do", icon: IconCircleDashed, tone: "idle" },
} as const satisfies Record<string, StateSpec>;

export type StateName = keyof typeof states;

/** The state to show for a snapshot. The API calls a missing archive `corrupt`, too. */
export function toSnapshotStateName(row: Pick<SnapshotRow, "state" | "failureCode">): StateName {
  return isArchiveMissing(row) ? "archiveMissing" : row.state;
}

export function getStateSpec(state: StateName): StateSpec {
  return states[state];
}

/** Whether the state's icon turns, which only work in progress does. */
export function isRunningState(state: StateName): boolean {
  return getStateSpec(state).tone === "run";
}

/** A state for a row. */
export type BadgeSpec = { name: StateName; word: string; tone: UiTone };

export type StateAndWord = readonly [StateName, string];

export function toBadgeSpec([name, word]: StateAndWord): BadgeSpec {
  return { name, word, tone: states[name].tone };
}
