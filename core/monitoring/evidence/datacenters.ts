import type { KeepRules } from "#core/backup/retention/contract.ts";
import { computeRpoMinutes } from "#core/backup/schedules/index.ts";
import { type Datacenter as Known, toScopeKey } from "#core/kernel/operations/scope.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import { describeCron } from "#core/kernel/time/cron.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import type { EvidenceReport } from "./contract.ts";
import { readLastGoodTimes, tallyPeriodPerDatacenter } from "./count-period.ts";
import { computeCoverage } from "./coverage.ts";
import { judgeRpoPeriods } from "./rpo-periods.ts";
import { allTime, type ReportSpan, type ScopeFilter } from "./slices.ts";
import type { EvidenceStore } from "./store.ts";
import { type DatacenterTally, summarizeRuns } from "./tallies.ts";

type Datacenter = EvidenceReport["datacenters"][number];
type ReportScope = {
  span: ReportSpan;
  scope: ScopeFilter;
  clusters: readonly ClusterView[];
  known: readonly Known[];
};

/**
 * The figures of each datacenter, by name.
 * @param end the end of the period, or now if it isn't over.
 */
export async function gatherDatacenters(store: EvidenceStore, reportScope: ReportScope, end: Date) {
  const { span, scope, clusters, known } = reportScope;
  const { tallies, deletedOthers, objectiveHistory } = await tallyPeriodPerDatacenter(store, span, scope);
  // A datacenter without any snapshot is what an auditor looks for.
  for (const knownDatacenter of known)
    if (isExpectedInReport(knownDatacenter, reportScope))
      tallies.findOrCreate(knownDatacenter.clusterId, knownDatacenter.datacenter);
  const earlier = await readLastGoodTimes({ store, span, scope, tallies });
  const removals = (
    await store.listAuditEntries(["cluster.remove", "cluster.remove_datacenter"], allTime)
  ).reverse();
  const filterRemovals = (clusterId: string, datacenter: string | null) =>
    removals.filter((removal) => removal.clusterId === clusterId && removal.datacenter === datacenter);
  const additions = await store.listAuditEntries(["cluster.add"], allTime);
  const getSettings = await readSettings(store, end);

  const datacenterReports = tallies.list().map((tally) => {
    const { clusterId, datacenter } = tally;
    const cluster = clusters.find(({ id }) => id === clusterId);
    const clusterRemovals = filterRemovals(clusterId, null);
    const { mayBeNew, snapshots, judged, ...covered } = computeCoverage(
      {
        times: tally.good,
        before: earlier.get(tally) ?? null,
        createdAt: cluster === undefined ? null : new Date(cluster.createdAt),
        addition: additions.find(({ targetId }) => targetId === clusterId)?.at,
        isListed:
          cluster !== undefined && known.some((knownDatacenter) => isSameDatacenter(knownDatacenter, tally)),
        clusterRemovals: clusterRemovals.map(({ at }) => at),
        ownRemovals: filterRemovals(clusterId, datacenter).map(({ at }) => at),
      },
      span.from,
      end,
    );
    const settings = getSettings(tally, cluster);
    const figures: Datacenter = {
      clusterName: cluster?.name ?? tally.clusterName ?? clusterRemovals[0]?.target ?? clusterId,
      datacenter,
      ...covered,
      ...settings,
      ...judgeRpoPeriods(objectiveHistory[toScopeKey(tally)] ?? [], settings.objectiveMinutes, judged),
      runs: summarizeRuns(tally),
      snapshots: { ...snapshots, checked: tally.checked, corrupt: tally.corrupt },
      deleted: tally.deleted,
      drills: tally.drills,
      restores: tally.restores,
      partialRestores: tally.partialRestores,
    };
    return { figures, mayBeNew };
  });
  datacenterReports.sort(
    ({ figures: a }, { figures: b }) =>
      compareNames(a.clusterName, b.clusterName) || compareNames(a.datacenter, b.datacenter),
  );
  return {
    datacenters: datacenterReports.map(({ figures }) => figures),
    perhapsNew: datacenterReports.filter(({ mayBeNew }) => mayBeNew).map(({ figures }) => figures),
    deletedOthers,
  };
}

const isSameDatacenter = (scope: { clusterId: string; datacenter: string | null }, other: Known): boolean =>
  scope.clusterId === other.clusterId && scope.datacenter === other.datacenter;

const isExpectedInReport = (
  { clusterId, datacenter }: Known,
  { span, scope, clusters }: ReportScope,
): boolean =>
  clusters.some(({ id, createdAt }) => id === clusterId && new Date(createdAt) < span.until) &&
  clusterId === (scope.clusterId ?? clusterId) &&
  datacenter === (scope.datacenter ?? datacenter);

async function readSettings(store: EvidenceStore, end: Date) {
  const schedules = await store.listSchedules();
  const retentions = await store.listRetentions();
  const destinations = await store.listDestinations();
  return (
    tally: DatacenterTally,
    cluster: ClusterView | undefined,
  ): Pick<Datacenter, "objectiveMinutes" | "schedule" | "retention" | "copies"> => {
    const findApplicableRule = <Rule extends { clusterId: string; datacenter: string | null }>(
      candidates: readonly Rule[],
    ) =>
      candidates.find((rule) => isSameDatacenter(rule, tally)) ??
      candidates.find((rule) => rule.clusterId === tally.clusterId && rule.datacenter === null);
    const schedule = findApplicableRule(schedules);
    const rules = findApplicableRule(retentions);
    return {
      objectiveMinutes: cluster === undefined ? null : computeRpoMinutes(cluster, schedule ?? null, end),
      schedule:
        schedule === undefined
          ? null
          : `${describeCron(schedule.cron)}, ${schedule.timeZone}${schedule.enabled ? "" : " (off)"}`,
      retention: rules === undefined ? null : `${describeKeepRules(rules)}${rules.enabled ? "" : " (off)"}`,
      copies: destinations
        .map(({ id, name }) => {
          const counts = tally.copies.get(id);
          return counts === undefined ? null : { destination: name, ...counts };
        })
        .filter((row) => row !== null),
    };
  };
}

/** `latest 10, 24 hourly, 7 daily; all for 2 days`. */
function describeKeepRules({ last, leastDays, ...rules }: KeepRules): string {
  const spans = ["hourly", "daily", "weekly", "monthly", "yearly"] as const;
  const ruleTexts = [
    ...(last > 0 ? [`latest ${last}`] : []),
    ...spans.filter((span) => rules[span] > 0).map((span) => `${rules[span]} ${span}`),
  ];
  return `${ruleTexts.join(", ")}${leastDays > 0 ? `; all for ${leastDays} days` : ""}`;
}
