import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import type { UnreachedCluster } from "#core/platform/clusters/contract.ts";
import { suggestedOf } from "#core/restore/full/choice/index.ts";
import { groupAlerts } from "./alert-groups.ts";
import type { FleetRow, VerdictList } from "./contract.ts";
import type { FullSituation } from "./situations.ts";
import { countTones, summaryOf, worstFirst } from "./summary.ts";
import { verdictOf } from "./verdict.ts";

type Fleet = {
  situations: readonly FullSituation[];
  unreached: UnreachedCluster[];
  alerts: readonly AlertView[];
  /** How many datacenters each cluster has, including those that the viewer can't see. */
  sizes: ReadonlyMap<string, number>;
};

function rowOf(known: FullSituation): FleetRow {
  const { clusterId, clusterName, datacenter } = known.health;
  const { kind, tone, isInTrouble, label, headline, headlineParts } = verdictOf(known);
  return {
    clusterId,
    clusterName,
    datacenter,
    verdict: { kind, tone, isInTrouble, label, headline, headlineParts },
    facts: known.facts.map(({ name, state, title, short, at }) => ({ name, state, title, short, at })),
    lastGoodAt: known.lastVerifiedAt,
    suggestedAt: known.toRestore && suggestedOf(known.toRestore).takenAt,
  };
}

const gapsOf = ({ facts }: FleetRow): number => facts.filter(({ state }) => state === "gap").length;

/** Everything that the overview of several datacenters and the navigation show. */
export function fleetOf({ situations, unreached, alerts, sizes }: Fleet, limit?: number): VerdictList {
  const rows = situations
    .map(rowOf)
    .sort((a, b) => worstFirst(a.verdict, b.verdict) || gapsOf(b) - gapsOf(a));
  const counts = countTones(rows.map(({ verdict }) => verdict));
  const heard = alerts.filter(({ silence }) => silence === null);
  const groups = groupAlerts(heard, situations, sizes);
  return {
    summary: summaryOf(counts, unreached),
    counts,
    unreached,
    datacenters: rows.slice(0, limit),
    groups: limit === undefined ? groups : [],
    openGroups: groups.filter(({ severity }) => severity !== "notice").length,
    silencedAlerts: alerts.length - heard.length,
  };
}
