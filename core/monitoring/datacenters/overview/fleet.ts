import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import type { UnreachedCluster } from "#core/platform/clusters/contract.ts";
import { assessDatacenterCondition } from "#core/platform/clusters/names.ts";
import type { FleetOverviewData, FleetRow } from "../contract.ts";
import { judgeDatacenterStatus } from "../status/datacenter-status.ts";
import type { FullSituation } from "../status/situation-reader.ts";
import { groupAlerts } from "./alert-groups.ts";
import { compareByStatus, countTones, summarizeFleet } from "./fleet-summary.ts";

type Fleet = {
  situations: readonly FullSituation[];
  unreached: UnreachedCluster[];
  alerts: readonly AlertView[];
  /** How many datacenters each cluster has, including those that the viewer can't see. */
  sizes: ReadonlyMap<string, number>;
};

function toFleetRow(situation: FullSituation): FleetRow {
  const { clusterId, clusterName, datacenter } = situation.health;
  const { kind, tone, isInTrouble, label, headline, headlineParts } = judgeDatacenterStatus(situation);
  return {
    clusterId,
    clusterName,
    datacenter,
    verdict: { kind, tone, isInTrouble, label, headline, headlineParts },
    facts: situation.facts.map(({ name, state, title, short, at }) => ({ name, state, title, short, at })),
    lastGoodAt: situation.lastGoodAt,
  };
}

const countMissingSafeguards = ({ facts }: FleetRow): number =>
  facts.filter(({ state }) => state === "gap").length;

/** Saved alerts follow a snapshot or restore with a delay, in which they would contradict the row of their datacenter. */
function isAlertOutdated({ condition }: AlertView, situation: FullSituation | undefined): boolean {
  if (!situation?.lastGood) return false;
  if (condition === "loss" || condition === "removal")
    return situation.live.large === null && situation.live.losses.length === 0;
  const { overdueMs } = assessDatacenterCondition(
    situation.health,
    situation.lastGood.takenAt,
    situation.nowMs,
  );
  return condition === "no-snapshot" || (condition === "overdue" && overdueMs === null);
}

/** Everything that the overview of several datacenters and the navigation show. */
export function buildFleetOverview(
  { situations, unreached, alerts, sizes }: Fleet,
  limit?: number,
): FleetOverviewData {
  const rows = situations
    .map(toFleetRow)
    .sort(
      (a, b) =>
        compareByStatus(a.verdict, b.verdict) || countMissingSafeguards(b) - countMissingSafeguards(a),
    );
  const counts = countTones(rows.map(({ verdict: status }) => status));
  const unsilencedAlerts = alerts.filter(({ silence }) => silence === null);
  const situationsByKey = new Map(situations.map((situation) => [toScopeKey(situation.health), situation]));
  const current = unsilencedAlerts.filter(
    (alert) => !isAlertOutdated(alert, situationsByKey.get(toScopeKey(alert))),
  );
  const groups = groupAlerts(current, situations, sizes);
  return {
    summary: summarizeFleet(counts, unreached),
    counts,
    unreached,
    datacenters: rows.slice(0, limit),
    groups: limit === undefined ? groups : [],
    openGroups: groups.filter(({ severity }) => severity !== "notice").length,
    silencedAlerts: alerts.length - unsilencedAlerts.length,
  };
}
