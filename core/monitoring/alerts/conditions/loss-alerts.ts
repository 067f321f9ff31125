import { formatLossCounts } from "#core/inspect/changes/contract.ts";
import {
  describeMissingRecords,
  getLargestLossParts,
  isLargeLoss,
  isNoticeOrSmaller,
  isShownInStatus,
  lossKeptMs,
  type ShownLoss,
} from "#core/inspect/changes/index.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import { findAlertDatacenter } from "../outcomes/datacenter-outcomes.ts";
import { wasLossRestoredBySnapkeep } from "../outcomes/restored-loss.ts";
import type { AlertFinding, AlertOutcomeRule, ConditionContext, ConditionKind } from "./condition.ts";
import { createLinkAction, formatDatacenterInCluster, formatUtcTimestamp } from "./condition-text.ts";

/** After this time, an open loss was probably intended. Heartbeats resume, and only a critical one gets reminders. */
export const lossUrgentMs = dayMs;

/** Both conditions of one check read the same list, because a loss that becomes large in between would be in neither. */
const lossListsByCheck = new WeakMap<
  ConditionContext,
  ReturnType<ConditionContext["ask"]["losses"]["listAlerting"]>
>();

/** One alert for each loss: `removal` if it is large, otherwise `loss`. It never names keys, because channels get it. */
export const createLossCondition = (condition: "removal" | "loss"): Omit<ConditionKind, "label"> => ({
  worst: "critical",
  remindsForMs: lossUrgentMs,

  async find(context) {
    const list = lossListsByCheck.get(context) ?? context.ask.losses.listAlerting();
    lossListsByCheck.set(context, list);
    const datacenters = new Map(context.datacenters.map((status) => [toScopeKey(status), status]));
    return (await list)
      .map((loss): AlertFinding | null => {
        const dc = datacenters.get(toScopeKey(loss));
        if (dc === undefined || isLargeLoss(loss) !== (condition === "removal")) return null;
        const { clusterId, clusterName, datacenter } = dc;
        // The key stays the same if the loss becomes large.
        const key = loss.alertKey ?? `${clusterId}/${datacenter}/loss/${loss.id}`;
        if (!loss.isSeenTwice) return { key, content: "as before" };
        // An alert that was raised ends once its loss is only a notice or no longer recent. Other notices stay listed.
        const isHeadline = !isNoticeOrSmaller(loss.currentLevel) && isShownInStatus(loss, context.nowMs);
        if (loss.currentLevel === "small" || (loss.alertedAt !== null && !isHeadline)) return null;
        const content = {
          severity: loss.currentLevel,
          title: `${formatDatacenterInCluster(dc)} ${isLargeLoss(loss) ? "has lost" : "is missing"} ${describeMissingRecords(loss)}.`,
          detail: describeDeletion(loss),
          action: createLinkAction("Open", buildDatacenterHref(dc)),
        };
        return { key, clusterId, clusterName, datacenter, content };
      })
      .filter((finding) => finding !== null);
  },
});

export const judgeLossOutcome: AlertOutcomeRule = async (alert, context) => {
  const loss = await context.ask.losses.findByAlertKey(alert.key);
  // It was forgotten after 30 days, and its records may still be missing.
  if (loss === null) return { why: null };
  // The severity falls as records come back, but a receiver that routes by it has to close the incident that it opened.
  const severity = loss.level === "critical" ? "critical" : alert.severity;
  if (loss.markedBy !== null) return { why: `${loss.markedBy} marked the loss as intended.`, severity };
  // The title has shrunk with each record that came back. The resolution and the evidence are about all of them.
  const dc = findAlertDatacenter(alert, context);
  const original = getLargestLossParts(loss);
  const hasShrunk = dc !== undefined && original !== loss.parts;
  return {
    why: loss.endedAt === null ? explainAlertEndDespiteLoss(loss) : await describeLossEnd(loss, context),
    severity,
    ...(hasShrunk && { title: `${formatDatacenterInCluster(dc)} has lost ${formatLossCounts(original)}.` }),
  };
};

const noSnapshotText = "The last snapshot with these records was deleted or is damaged.";

async function describeLossEnd(loss: ShownLoss, context: ConditionContext): Promise<string> {
  // An unreadable plan must not keep the alert open.
  if (await wasLossRestoredBySnapkeep(loss, context).catch(() => false)) return "The records are back.";
  const { snapshotAt, isRestorable, parts } = loss;
  const oldValues =
    snapshotAt === null || !isRestorable
      ? noSnapshotText
      : `The ${formatUtcTimestamp(snapshotAt.toISOString())} snapshot has the old values.`;
  // Without parts, only counts have shown the loss and its end.
  return parts.length === 0
    ? `There are about as many records as before, but their names and values weren't compared. ${oldValues}`
    : `The names exist again, but their values weren't compared. ${oldValues}`;
}

function explainAlertEndDespiteLoss(loss: ShownLoss): string {
  const why = isNoticeOrSmaller(loss.currentLevel)
    ? "The remaining loss doesn't need an alert"
    : "This alert closes after three days";
  return `${why}, but the datacenter is still missing ${describeMissingRecords(loss)}. ${describeKeptSnapshot(loss)}`;
}

function describeKeptSnapshot({
  snapshotAt,
  isRestorable,
  earlierSnapshot,
  level,
  grewAt,
  missingInAt,
}: ShownLoss): string {
  if (earlierSnapshot !== undefined)
    return `${noSnapshotText} The earlier ${formatUtcTimestamp(earlierSnapshot.takenAt)} snapshot has some or all of them, but its values may be older.`;
  if (snapshotAt === null || !isRestorable) return noSnapshotText;
  const until =
    level === "critical"
      ? "the records are back or you mark the loss as intended"
      : formatUtcTimestamp(new Date(grewAt.getTime() + lossKeptMs).toISOString());
  // If a restore has reopened the loss, its safety snapshot has the records, too.
  const which =
    missingInAt !== null && grewAt > missingInAt ? "from before the deletion" : "with these records";
  return `The ${formatUtcTimestamp(snapshotAt.toISOString())} snapshot is the last one ${which}. Snapkeep keeps it until ${until}.`;
}

function describeDeletion(loss: ShownLoss): string {
  const seen = formatUtcTimestamp(loss.startedAt.toISOString());
  const saved = loss.snapshotAt && formatUtcTimestamp(loss.snapshotAt.toISOString());
  const when =
    saved === null ? `before ${seen}` : saved === seen ? `at ${seen}` : `between ${saved} and ${seen}`;
  return `The deletion happened ${when}. ${describeKeptSnapshot(loss)}`;
}
