import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { computeProofLimitDays } from "#core/restore/drills/index.ts";
import { isMemoryRefusal } from "#core/restore/temp-consul/index.ts";
import type { AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction, formatDatacenterInCluster } from "./condition-text.ts";

/** Finds drill schedules that prove nothing. Without a schedule, an old proof is only a gap of the datacenter. */
export async function findOverdueDrills({
  datacenters,
  nowMs,
  sources,
}: ConditionContext): Promise<AlertFinding[]> {
  const findings: AlertFinding[] = [];
  for (const { clusterId, clusterName, datacenter, lastProven } of datacenters) {
    if (lastProven === null) continue;
    const ageDays = (nowMs - Date.parse(lastProven.at)) / dayMs;
    // A schedule can only extend the limit, so a recent proof needs no query.
    if (ageDays <= computeProofLimitDays(null)) continue;
    const dc = { clusterId, clusterName, datacenter };
    const schedule = await sources.drillStore.findEnabledSchedule(dc);
    const limitDays = computeProofLimitDays(schedule);
    if (schedule === null || ageDays <= limitDays) continue;
    // The refused drill has its own warning, and another drill would be refused, too.
    if (isMemoryRefusal((await sources.drillStore.findLatestFinished(dc))?.outcomeText ?? null)) continue;
    const content = {
      severity: "warning",
      title: `No restore or drill of ${formatDatacenterInCluster(dc)} has succeeded since ${formatUtcTimestamp(lastProven.at)}.`,
      detail: `Run a drill of the latest snapshot at least every ${limitDays} days.`,
      action: createLinkAction("Restore drills", "/drills"),
    } as const;
    findings.push({ ...dc, content });
  }
  return findings;
}
