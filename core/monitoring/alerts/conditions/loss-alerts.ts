import { describeExistingKeys, formatLossCounts } from "#core/inspect/changes/contract.ts";
import {
  describeMissingRecords,
  getLargestLossParts,
  getLossState,
  isLargeLoss,
  isLossIntended,
  isLossOpen,
  isNoticeOrSmaller,
  isShownInStatus,
  lossKeptMs,
  type ShownLoss,
} from "#core/inspect/changes/index.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import { findAlertDatacenter } from "../outcomes/datacenter-outcomes.ts";
import type { AlertFinding, AlertOutcomeRule, ConditionContext, ConditionKind } from "./condition.ts";
import { createLinkAction, formatDatacenterInCluster } from "./condition-text.ts";

/** After this time, an open loss was probably intended. Heartbeats resume, and only a critical one gets reminders. */
export const lossUrgentMs = dayMs;

/** Both conditions of one check read the same list, because a loss that becomes large in between would be in neither. */
const lossListsByCheck = new WeakMap<
  ConditionContext,
  ReturnType<ConditionContext["sources"]["losses"]["listAlerting"]>
>();

/** One alert for each loss: `removal` if it is large, otherwise `loss`. It never names keys, because channels get it. */
export const createLossCondition = (condition: "removal" | "loss"): Omit<ConditionKind, "label"> => ({
  worst: "critical",
  remindsForMs: lossUrgentMs,

  async find(context) {
    const list = lossListsByCheck.getOrInsertComputed(context, () => context.sources.losses.listAlerting());
    const datacenters = new Map(context.datacenters.map((status) => [toScopeKey(status), status]));
    return (await list)
      .map((loss): AlertFinding | null => {
        const dc = datacenters.get(toScopeKey(loss));
        if (dc === undefined || isLargeLoss(loss) !== (condition === "removal")) return null;

        // The key stays the same if the loss becomes large.
        const key = loss.alertKey ?? `${toScopeKey(dc)}/loss/${loss.id}`;
        const state = getLossState(loss);
        if (state === "waiting") return { key, content: "as before" };
        // An alert that was raised ends once its loss is only a notice or no longer recent. Other notices stay listed.
        const isHeadline = !isNoticeOrSmaller(loss.currentLevel) && isShownInStatus(loss, context.nowMs);
        if (loss.currentLevel === "small" || state === "quiet" || (state === "alerted" && !isHeadline))
          return null;
        const existing = describeExistingKeys(loss.parts);
        const content = {
          severity: loss.currentLevel,
          title: `${formatDatacenterInCluster(dc)} ${isLargeLoss(loss) || existing !== "" ? "has lost" : "is missing"} ${describeMissingRecords(loss)}.`,
          detail: existing === "" ? describeDeletion(loss) : `${existing}. ${describeDeletion(loss)}`,
          action: createLinkAction("Open", buildDatacenterHref(dc)),
        };
        return { ...dc, key, content };
      })
      .filter((finding) => finding !== null);
  },
});

export const judgeLossOutcome: AlertOutcomeRule = async (alert, context) => {
  const loss = await context.sources.losses.findByAlertKey(alert.key);
  // It was forgotten after 30 days, and its records may still be missing.
  if (loss === null) return { type: "expires" };
  // The severity falls as records come back, but a receiver that routes by it has to close the incident that it opened.
  const severity = loss.level === "critical" ? "critical" : alert.severity;
  if (isLossIntended(loss))
    return { type: "ends", reason: `${loss.markedBy} marked the loss as intended.`, severity };
  // The title has shrunk with each record that came back. The resolution and the evidence are about all of them.
  const dc = findAlertDatacenter(alert, context);
  const original = getLargestLossParts(loss);
  const hasShrunk = dc !== undefined && original !== loss.parts;
  return {
    type: "ends",
    reason: isLossOpen(loss) ? explainAlertEndDespiteLoss(loss) : describeLossEnd(loss),
    severity,
    ...(hasShrunk && { title: `${formatDatacenterInCluster(dc)} has lost ${formatLossCounts(original)}.` }),
  };
};

const noSnapshotText = "The last snapshot with these records was deleted or is damaged.";

function describeLossEnd(loss: ShownLoss & { isBackByName: boolean }): string {
  if (!loss.isBackByName) return "The records are back.";
  const { snapshotAt, isRestorable, parts } = loss;
  const oldValues =
    snapshotAt === null || !isRestorable
      ? noSnapshotText
      : `The ${formatUtcTimestamp(snapshotAt.toISOString())} snapshot has the old values.`;
  // Without parts, only counts have shown the loss and its end.
  return parts.length === 0
    ? `There are about as many records as before, but their names and values weren't compared. ${oldValues}`
    : `The names exist again, but not all values were compared. ${oldValues}`;
}

function explainAlertEndDespiteLoss(loss: ShownLoss): string {
  const why =
    isNoticeOrSmaller(loss.currentLevel) || getLossState(loss) === "quiet"
      ? "The remaining loss doesn't need an alert"
      : "This alert closes after three days";
  const existing = describeExistingKeys(loss.parts);
  const rest =
    existing === ""
      ? `is still missing ${describeMissingRecords(loss)}`
      : `hasn't got ${describeMissingRecords(loss)} back. ${existing}`;
  return `${why}, but the datacenter ${rest}. ${describeKeptSnapshot(loss)}`;
}

function describeKeptSnapshot({
  snapshotAt,
  isRestorable,
  earlierSnapshot,
  level,
  grewAt,
  missingInAt,
  parts,
}: ShownLoss): string {
  if (earlierSnapshot !== undefined)
    return `${noSnapshotText} The earlier ${formatUtcTimestamp(earlierSnapshot.takenAt)} snapshot has some or all of them, but its values may be older.`;
  if (snapshotAt === null || !isRestorable) return noSnapshotText;
  const until =
    level === "critical"
      ? "the records are back or you mark the loss as intended"
      : formatUtcTimestamp(new Date(grewAt.getTime() + lossKeptMs).toISOString());
  // Later snapshots have the records of a reopened loss, too, and the names of keys that exist again.
  const isReopened = missingInAt !== null && grewAt > missingInAt;
  const which =
    isReopened || parts.some(({ existsAgain }) => existsAgain)
      ? "from before the deletion"
      : "with these records";
  return `The ${formatUtcTimestamp(snapshotAt.toISOString())} snapshot is the last one ${which}. Snapkeep keeps it until ${until}.`;
}

function describeDeletion(loss: ShownLoss): string {
  const seen = formatUtcTimestamp(loss.startedAt.toISOString());
  const saved = loss.snapshotAt && formatUtcTimestamp(loss.snapshotAt.toISOString());
  const when =
    saved === null ? `before ${seen}` : saved === seen ? `at ${seen}` : `between ${saved} and ${seen}`;
  return `The deletion happened ${when}. ${describeKeptSnapshot(loss)}`;
}
