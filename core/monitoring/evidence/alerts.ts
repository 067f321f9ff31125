import type { ReportedLoss } from "#core/inspect/changes/index.ts";
import type { EvidenceReport } from "./contract.ts";
import { allTime, isInScope, type ReportSpan, type ScopeFilter, splitIntoTimeSlices } from "./slices.ts";
import type { EvidenceStore } from "./store.ts";

type Alert = Awaited<ReturnType<EvidenceStore["listAlerts"]>>[number];

export type AlertSources = {
  store: EvidenceStore;
  listLosses: (startedBefore: Date) => Promise<readonly ReportedLoss[]>;
};

/** Finds the losses and critical alerts that were active in a period, oldest first. */
export async function gatherAlerts(
  { store, listLosses }: AlertSources,
  { from, until }: ReportSpan,
  scope: ScopeFilter,
): Promise<Pick<EvidenceReport, "losses" | "criticalAlerts">> {
  const marks = await store.listAuditEntries(["loss.intended", "removal.confirm"], allTime, ["ok"], scope);
  const storedLosses = await listLosses(until);
  const storedIds = new Set(storedLosses.flatMap(({ id, alertKey }) => [id, alertKey]));
  const losses = storedLosses
    .filter((loss) => isInScope(loss, scope) && (loss.endedAt ?? loss.followedUntil ?? until) >= from)
    .map(toReportLoss);
  const critical = new Map<string, EvidenceReport["criticalAlerts"][number]>();
  for await (const slice of splitIntoTimeSlices({ from: allTime.from, until }, store.ends.findAlertSliceEnd))
    for (const alert of await store.listAlerts(slice)) {
      const { clusterId, datacenter, condition, since, endedAt } = alert;
      if ((endedAt !== null && endedAt < from) || !isInScope(alert, scope)) continue;
      if (condition === "loss" || condition === "removal") {
        if (storedIds.has(alert.key) || storedIds.has(alert.key.slice(alert.key.lastIndexOf("/") + 1)))
          continue;
        // A loss from before 2.0 can have an alert, but no row of its own.
        const intended = marks
          .filter((mark) => mark.clusterId === clusterId && mark.datacenter === datacenter)
          // A loss can be marked after its alert has closed. Only the keys of earlier versions don't name theirs.
          .filter(({ at, targetId }) =>
            /\/(loss|removal)$/.test(alert.key)
              ? at >= since && at <= (endedAt ?? allTime.until)
              : alert.key.endsWith(`/${targetId}`),
          )
          .map(({ actorName, reason }) => ({ byName: actorName, reason: reason ?? "" }));
        losses.push({
          ...toReportAlert(alert),
          outcome: intended.length > 0 ? "intended" : "unknown",
          intended,
        });
      } else if (alert.criticalTitle !== null) {
        const first = critical.get(alert.key);
        const repeat = first === undefined ? {} : { since: first.since, count: first.count + 1 };
        critical.set(alert.key, {
          ...toReportAlert(alert),
          title: alert.criticalTitle,
          condition,
          count: 1,
          ...repeat,
        });
      }
    }
  losses.sort((a, b) => a.since.localeCompare(b.since));
  return { losses, criticalAlerts: [...critical.values()] };
}

function toReportLoss(loss: ReportedLoss): EvidenceReport["losses"][number] {
  const { clusterName, datacenter, endedAt, followedUntil, markedBy } = loss;
  const backOutcome = loss.isBackByName ? "uncompared" : "back";
  const endedOutcome = markedBy === null ? backOutcome : "intended";
  const openOutcome = followedUntil === null ? "missing" : "unknown";
  return {
    clusterName,
    datacenter,
    title: `${datacenter} in ${clusterName} has lost ${loss.text}.`,
    since: loss.startedAt.toISOString(),
    endedAt: endedAt?.toISOString() ?? null,
    outcome: endedAt === null ? openOutcome : endedOutcome,
    intended: markedBy === null ? [] : [{ byName: markedBy, reason: loss.reason ?? "" }],
  };
}

const toReportAlert = ({ clusterName, datacenter, title, since, endedAt }: Alert) => ({
  clusterName,
  datacenter,
  title,
  since: since.toISOString(),
  endedAt: endedAt?.toISOString() ?? null,
});
