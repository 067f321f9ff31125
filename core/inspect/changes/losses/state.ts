// The states of a loss, and the only ways between them. Other code doesn't test or set the columns that store them.

import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { LossRecord } from "../store.ts";

/**
 * | state    | the loss                                                  | the status             | channels       |
 * |----------|-----------------------------------------------------------|------------------------|----------------|
 * | waiting  | is open, and has had no second look                       | goes by its level      | get nothing    |
 * | noticed  | was less than a warning at its second look                | may mention it         | get a notice   |
 * | quiet    | was confirmed as a warning, but needs nobody to be called | keeps it while it lasts | get nothing    |
 * | alerted  | was confirmed as a warning or as critical                 | keeps it while it lasts | get its alert  |
 *
 * The other states are ends. If its last record is back, a waiting loss has `passed`, a noticed one is `back`, and the
 * other two are `resolved`. A user can end any open loss as `intended`.
 */
type LossState = "waiting" | "noticed" | "quiet" | "alerted" | "passed" | "back" | "resolved" | "intended";

/**
 * - `seenAsNotice`, `seenWithAllNames` and `seenAsWarning` are the results of a second look.
 * - `restored`: Snapkeep has restored a part of a warning, which proves the accident, and the rest needs no alert.
 * - `partlyMarked`: a user has marked a part of a warning as intended, and the rest needs no alert.
 * - `worsened`: its level has risen, or the names of a quiet loss are gone again.
 * - `eased`: it is no longer critical, so its three days begin.
 * - `allBack` and `lostAgain`: its last record is back, and one that was back is gone again.
 */
export type LossEvent =
  | "seenAsNotice"
  | "seenWithAllNames"
  | "seenAsWarning"
  | "restored"
  | "partlyMarked"
  | "worsened"
  | "eased"
  | "allBack"
  | "lostAgain"
  | "marked";

/** An event that a state doesn't list changes nothing. Entering a state again restarts its time. */
export const lossTransitions: Record<LossState, Partial<Record<LossEvent, LossState>>> = {
  waiting: {
    seenAsNotice: "noticed",
    seenWithAllNames: "quiet",
    seenAsWarning: "alerted",
    restored: "quiet",
    partlyMarked: "quiet",
    worsened: "waiting",
    allBack: "passed",
    marked: "intended",
  },
  noticed: { worsened: "waiting", allBack: "back", marked: "intended" },
  quiet: { worsened: "waiting", eased: "quiet", allBack: "resolved", marked: "intended" },
  alerted: { worsened: "alerted", eased: "alerted", allBack: "resolved", marked: "intended" },
  passed: { lostAgain: "waiting" },
  back: { lostAgain: "waiting" },
  resolved: { lostAgain: "alerted" },
  intended: {},
};

type LossStateColumns = Pick<LossRecord, "isSeenTwice" | "alertedAt" | "isQuiet" | "endedAt" | "markedBy">;

export function getLossState(loss: LossStateColumns): LossState {
  const isOpen = loss.endedAt === null;
  if (loss.markedBy !== null) return "intended";
  if (!loss.isSeenTwice) return isOpen ? "waiting" : "passed";
  if (loss.alertedAt === null) return isOpen ? "noticed" : "back";
  if (!isOpen) return "resolved";
  return loss.isQuiet ? "quiet" : "alerted";
}

const isInStates =
  (...states: LossState[]) =>
  (loss: LossStateColumns): boolean =>
    states.includes(getLossState(loss));

export const isLossOpen = isInStates("waiting", "noticed", "quiet", "alerted");
export const isLossWaiting = isInStates("waiting");
export const isLossConfirmedAsWarning = isInStates("quiet", "alerted");
export const isLossBack = isInStates("passed", "back", "resolved");
export const isLossIntended = isInStates("intended");

/** The same states as conditions of a query. */
export const lossFilters = {
  open: { endedAt: null },
  waiting: { endedAt: null, isSeenTwice: false },
  ended: { endedAt: { not: null } },
  back: { endedAt: { not: null }, markedBy: null },
  intended: { markedBy: { not: null } },
  /** It is quiet, alerted or resolved, or was marked as one of those. */
  confirmedAsWarning: { alertedAt: { not: null } },
} as const;

/** `byName`: who has marked the loss. */
export type LossMoment = { at: Date; seenAt: Date; byName?: string };
export const readLossMoment = (clock: SeenClock): LossMoment => ({
  at: new Date(clock.nowMs()),
  seenAt: new Date(clock.seenMs()),
});

type ChangeableLoss = LossStateColumns & Pick<LossRecord, "level" | "startedAt" | "seenAt">;

/** The columns that an event changes. */
export function toLossEventColumns(
  loss: ChangeableLoss,
  event: LossEvent,
  { at, seenAt, byName = "snapkeep" }: LossMoment,
): Partial<ChangeableLoss> {
  const state = lossTransitions[getLossState(loss)][event];
  // The snapshot of a critical loss stays for 30 days from its end.
  const end = { endedAt: at, seenAt: loss.level === "critical" ? seenAt : loss.seenAt };
  switch (state) {
    case undefined:
      return {};
    case "waiting":
      return { endedAt: null, isSeenTwice: false, alertedAt: null, isQuiet: false, startedAt: at };
    case "noticed":
      return { isSeenTwice: true };
    case "quiet":
    case "alerted":
      return { endedAt: null, isSeenTwice: true, alertedAt: at, isQuiet: state === "quiet" };
    case "passed":
    case "back":
    case "resolved":
      return end;
    case "intended":
      return { ...end, markedBy: byName };
    default:
      return state satisfies never;
  }
}

export const applyLossEvent = <Loss extends ChangeableLoss>(
  loss: Loss,
  event: LossEvent,
  moment: LossMoment,
): Loss => ({ ...loss, ...toLossEventColumns(loss, event, moment) });
