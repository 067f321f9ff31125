import type { EvidenceReport } from "./contract.ts";
import { allTime, isInScope, type ReportSpan, type ScopeFilter, splitIntoTimeSlices } from "./slices.ts";
import type { EvidenceStore } from "./store.ts";

type Alert = Awaited<ReturnType<EvidenceStore["listAlerts"]>>[number];

/** Finds the losses and critical alerts that were active in a period, oldest first. */
export async function gatherAlerts(
  store: EvidenceStore,
  { from, until }: ReportSpan,
  scope: ScopeFilter,
): Promise<Pick<EvidenceReport, "losses" | "criticalAlerts">> {
  const marks = await store.listAuditEntries(["loss.intended", "removal.confirm"], allTime, ["ok"], scope);
  const losses: EvidenceReport["losses"] = [];
  const critical = new Map<string, EvidenceReport["criticalAlerts"][number]>();
  for await (const slice of splitIntoTimeSlices({ from: allTime.from, until }, store.ends.findAlertSliceEnd))
    for (const alert of await store.listAlerts(slice)) {
      const { clusterId, datacenter, condition, since, endedAt } = alert;
      if ((endedAt !== null && endedAt < from) || !isInScope(alert, scope)) continue;
      if (condition === "loss" || condition === "removal") {
        const intended = marks
          .filter((mark) => mark.clusterId === clusterId && mark.datacenter === datacenter)
          // A loss can be marked after its alert has closed. Only the keys of earlier versions don't name theirs.
          .filter(({ at, targetId }) =>
            /\/(loss|removal)$/.test(alert.key)
              ? at >= since && at <= (endedAt ?? allTime.until)
              : alert.key.endsWith(`/${targetId}`),
          )
          .map(({ actorName, reason }) => ({ byName: actorName, reason: reason ?? "" }));
        losses.push({ ...toReportAlert(alert), intended });
      } else if (alert.severity === "critical") {
        const first = critical.get(alert.key);
        const repeat = first === undefined ? {} : { since: first.since, count: first.count + 1 };
        critical.set(alert.key, { ...toReportAlert(alert), condition, count: 1, ...repeat });
      }
    }
  return { losses, criticalAlerts: [...critical.values()] };
}

const toReportAlert = ({ clusterName, datacenter, title, since, endedAt }: Alert) => ({
  clusterName,
  datacenter,
  title,
  since: since.toISOString(),
  endedAt: endedAt?.toISOString() ?? null,
});
