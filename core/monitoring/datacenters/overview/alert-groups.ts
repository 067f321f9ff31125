import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { AlertView, ConditionName } from "#core/monitoring/alerts/contract.ts";
import { compareBySeverity } from "#core/monitoring/channels/names.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import type { AlertGroup } from "../contract.ts";
import { joinSentences } from "../phrase.ts";
import { checkClusterAction } from "../status/datacenter-status.ts";
import type { DatacenterSituation } from "../status/situation.ts";
import { describeRejectedToken, replaceTokenAction } from "../status/token-text.ts";

type ConnectionState = Pick<DatacenterSituation, "health" | "denial">;
type GroupText = Pick<AlertGroup, "title" | "detail" | "action">;
type Members = readonly [AlertView, ...AlertView[]];

/** The title for several datacenters. Any other condition needs a decision for each datacenter, so it isn't grouped. */
const groupTitles: Partial<Record<ConditionName, (subject: string) => string>> = {
  unreachable: (subject) => `${subject} are unreachable.`,
  address: (subject) => `An address leads to other servers for ${subject}.`,
  "no-snapshot": (subject) => `${subject} have no good snapshot.`,
  overdue: (subject) => `Snapshots are overdue for ${subject}.`,
  failing: (subject) => `The latest snapshot failed, or is stale or damaged, for ${subject}.`,
  servers: (subject) => `${subject} have unhealthy or too few servers.`,
  size: (subject) => `Snapshots have an unusual size for ${subject}.`,
  clock: (subject) => `${subject} have a snapshot dated in the future.`,
  drill: (subject) => `The latest restore drill didn't pass for ${subject}.`,
  proof: (subject) => `Restore drills are overdue for ${subject}.`,
  copies: (subject) => `Copies of ${subject} can't be used.`,
  locks: (subject) => `Object Lock can't be extended for copies of ${subject}.`,
};
/** What follows from an outage or a rejected token. */
const consequenceTexts: Partial<Record<ConditionName, string>> = {
  failing: "Snapshots are failing.",
  overdue: "Snapshots are overdue.",
  "no-snapshot": "",
  token: "",
};
/** The datacenter's page has more help for these than their own action. */
const pageLabels: Partial<Record<ConditionName, string>> = {
  "no-leader": "Show next steps",
  removal: "Show what is missing",
  loss: "Show what is missing",
};
/** The order among groups of one severity. All others follow. */
const urgentConditions: readonly ConditionName[] = [
  "removal",
  "loss",
  "no-leader",
  "unreachable",
  "address",
  "restore",
  "repairs",
];
const rankByUrgency = ({ condition }: AlertView): number =>
  urgentConditions.includes(condition) ? urgentConditions.indexOf(condition) : urgentConditions.length;

const isOutage = ({ condition }: AlertView) => condition === "unreachable" || condition === "no-leader";
const isConsequence = ({ condition }: AlertView) => condition in consequenceTexts;

function toOwnCauseKey({ id, condition, clusterId, datacenter, detail }: AlertView): string {
  if (datacenter === null || !(condition in groupTitles)) return id;
  // A destination serves several clusters, and gives all of them the same error.
  const isOfDestination = (condition === "copies" || condition === "locks") && detail !== "";
  return `${condition} ${isOfDestination ? detail : clusterId}`;
}

/**
 * Groups open alerts by their condition and their cluster, destination or token. Failed and missing snapshots join the
 * outage behind them.
 * @param sizes how many datacenters each cluster has
 */
export function groupAlerts(
  alerts: readonly AlertView[],
  connections: readonly ConnectionState[],
  sizes: ReadonlyMap<string, number>,
): AlertGroup[] {
  const outages = new Map(alerts.filter(isOutage).map((alert) => [toScopeKey(alert), alert]));
  const denials = new Map(connections.map(({ health, denial }) => [toScopeKey(health), denial]));
  const connectionsByCluster = Map.groupBy(connections, ({ health }): string | null => health.clusterId);
  const findDenial = (alert: AlertView) =>
    isConsequence(alert) ? (denials.get(toScopeKey(alert)) ?? null) : null;
  // If the servers respond again, an outage's alert describes another fault, so it isn't grouped with outages.
  const responding = new Set(
    connections
      .filter(({ health }) => health.state === "ok" || health.state === "no_leader")
      .map(({ health }) => toScopeKey(health)),
  );
  const toGroupKey = (alert: AlertView): string => {
    const outage = isConsequence(alert)
      ? outages.get(toScopeKey(alert))
      : isOutage(alert)
        ? alert
        : undefined;
    if (outage !== undefined) return responding.has(toScopeKey(outage)) ? outage.id : toOwnCauseKey(outage);
    return findDenial(alert) === null ? toOwnCauseKey(alert) : `token ${alert.clusterId}`;
  };
  const groups = [...Map.groupBy(alerts, toGroupKey)]
    .map(([id, groupedAlerts]) => {
      const [first, ...others] = groupedAlerts.toSorted((a, b) => rankByUrgency(a) - rankByUrgency(b));
      if (first === undefined) return null;
      const members: Members = [first, ...others];
      const affected =
        first.datacenter === null
          ? (connectionsByCluster.get(first.clusterId) ?? []).map(({ health }) => health)
          : groupedAlerts;
      const datacenters = listUniqueDatacenters(affected);
      const denial = findDenial(first);
      const words =
        denial === null
          ? describeAlertGroup(members, datacenters, sizes)
          : describeTokenDenial(first, denial);
      const { severity } = groupedAlerts.toSorted(compareBySeverity)[0] ?? first;
      const since = groupedAlerts.map((alert) => alert.since).sort()[0] ?? first.since;
      return { id, severity, since, ...words, datacenters, alerts: [...members], rank: rankByUrgency(first) };
    })
    .filter((group) => group !== null);
  return groups
    .sort((a, b) => compareBySeverity(a, b) || a.rank - b.rank || a.since.localeCompare(b.since))
    .map(({ rank: _, ...group }) => group);
}

function listUniqueDatacenters(
  scopes: readonly Pick<AlertView, "clusterId" | "clusterName" | "datacenter">[],
) {
  const datacenters = scopes
    .map(({ clusterId, clusterName, datacenter }) =>
      clusterId === null || datacenter === null ? null : { clusterId, clusterName, datacenter },
    )
    .filter((dc) => dc !== null);
  return [...new Map(datacenters.map((dc) => [toScopeKey(dc), dc])).values()];
}

const describeTokenDenial = (alert: AlertView, denial: string): GroupText => ({
  title: `${describeRejectedToken(alert)}.`,
  detail: ensureFullStop(denial),
  action: replaceTokenAction,
});

function describeAlertGroup(
  members: Members,
  datacenters: AlertGroup["datacenters"],
  sizes: ReadonlyMap<string, number>,
): GroupText {
  const [{ condition, clusterId, clusterName, title, action }] = members;
  const causes = members.filter((alert) => alert.condition === condition);
  const effects = members.map((alert) =>
    alert.condition === condition ? "" : (consequenceTexts[alert.condition] ?? ""),
  );
  const detail = joinSentences(findSharedDetail(causes), ...new Set(effects));
  const [dc] = datacenters;
  // A datacenter can have the alerts of two outages.
  if (listUniqueDatacenters(causes).length <= 1) {
    const label = pageLabels[condition];
    if (label === undefined || dc === undefined) return { title, detail, action };
    return { title, detail, action: { kind: "link", label, href: buildDatacenterHref(dc) } };
  }
  const isOneCluster = datacenters.every((candidate) => candidate.clusterId === clusterId);
  const subject = `${formatCountWithNoun(datacenters.length, "datacenter")}${isOneCluster ? ` in ${clusterName}` : ""}`;
  const isWhole = condition === "unreachable" && sizes.get(clusterId ?? "") === datacenters.length;
  const isShared =
    action?.kind === "link" &&
    causes.every((alert) => alert.action?.kind === "link" && alert.action.href === action.href);
  return {
    title: isWhole ? `Cluster ${clusterName} is unreachable.` : (groupTitles[condition]?.(subject) ?? title),
    detail,
    action: isWhole ? checkClusterAction : isShared ? action : null,
  };
}

/** The sentences that are true for all of them. */
function findSharedDetail(alerts: readonly AlertView[]): string {
  const [first = [], ...others] = alerts.map(({ detail }) => detail.split(/(?<=\.) /));
  return joinSentences(
    ...first.filter((detailSentence) =>
      others.every((otherSentences) => otherSentences.includes(detailSentence)),
    ),
  );
}
