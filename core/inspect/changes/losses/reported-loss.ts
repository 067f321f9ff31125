import { formatLossCounts } from "../names.ts";
import { getLargestLossParts, type StoredLoss, type TrackedLoss, wasLargeLoss } from "./loss.ts";
import { describeLostCounts } from "./loss-text.ts";
import { getLossState } from "./state.ts";

/** What an evidence report says about a loss. It has no names of keys. */
export type ReportedLoss = Pick<
  StoredLoss,
  | "id"
  | "clusterId"
  | "clusterName"
  | "datacenter"
  | "startedAt"
  | "endedAt"
  | "markedBy"
  | "reason"
  | "alertKey"
> & {
  text: string;
  isBackByName: boolean;
  /** When Snapkeep stopped following it. null: it still does. */
  followedUntil: Date | null;
};

/** Keys that a deploy has deleted and written again before the second look were no loss. Keys that a user restored were. */
export const isReportedLoss = (loss: TrackedLoss): boolean =>
  loss.level !== "small" &&
  (getLossState(loss) !== "passed" ||
    loss.restoredBy !== null ||
    loss.missing?.isBackByName === false ||
    wasLargeLoss(loss));

/** Whether Snapkeep has neither restored nor compared some of the records that came back. */
export const isLossBackByName = ({
  missing,
  restoredBy,
}: Pick<TrackedLoss, "missing" | "restoredBy">): boolean => missing?.isBackByName ?? restoredBy === null;

export function toReportedLoss(loss: TrackedLoss): ReportedLoss {
  const { id, clusterId, clusterName, datacenter, startedAt, endedAt, markedBy, reason, alertKey } = loss;
  const text =
    formatLossCounts(getLargestLossParts(loss)) || describeLostCounts(loss.lostCounts) || "records";
  return {
    id,
    clusterId,
    clusterName,
    datacenter,
    startedAt,
    endedAt,
    markedBy,
    reason,
    alertKey,
    text,
    isBackByName: isLossBackByName(loss),
    followedUntil: null,
  };
}
