import type { KeepRules } from "#core/backup/retention/contract.ts";
import { computeRpoMinutes } from "#core/backup/schedules/index.ts";
import { type Datacenter as Known, toScopeKey } from "#core/kernel/operations/scope.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { describeCron } from "#core/kernel/time/cron.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { findApplicableSetting } from "#core/platform/clusters/names.ts";
import { judgeCalendar } from "./calendar.ts";
import { loadCalendarFactsReader } from "./calendar-facts.ts";
import type { EvidenceReport } from "./contract.ts";
import { readLastGoodTimes, tallyPeriodPerDatacenter } from "./count-period.ts";
import { computeCoverage } from "./coverage.ts";
import { judgeRpoPeriods } from "./rpo-periods.ts";
import { isInScope, type ReportSpan, type ScopeFilter } from "./slices.ts";
import type { AuditRow, EvidenceStore } from "./store.ts";
import { type DatacenterTally, summarizeRuns } from "./tallies.ts";

type Datacenter = EvidenceReport["datacenters"][number];
type ReportScope = {
  span: ReportSpan;
  scope: ScopeFilter;
  clusters: readonly ClusterView[];
  known: readonly Known[];
  /** The audit entries of all time about adding and removing clusters and datacenters. */
  clusterEntries: readonly AuditRow[];
};

/**
 * The figures of each datacenter, by name.
 * @param end the end of the period, or now if it isn't over.
 */
export async function gatherDatacenters(store: EvidenceStore, reportScope: ReportScope, end: Date) {
  const { span, scope, clusters, known, clusterEntries } = reportScope;
  const readCalendarFacts = await loadCalendarFactsReader(store);
  const { getSettings, listCopies } = await readSettings(store, clusters, end);
  const { tallies, rpoHistory, listDamagedArchives, ...deletions } = await tallyPeriodPerDatacenter(
    store,
    span,
    scope,
    (dc) => getSettings(dc).objectiveMinutes,
  );
  // A datacenter without any snapshot is what an auditor looks for.
  for (const knownDatacenter of known)
    if (isExpectedInReport(knownDatacenter, reportScope))
      tallies.findOrCreate(knownDatacenter.clusterId, knownDatacenter.datacenter);
  const earlier = await readLastGoodTimes({ store, span, scope, tallies });
  const removals = clusterEntries.filter(({ action }) => action.startsWith("cluster.remove")).reverse();
  const filterRemovals = (clusterId: string, datacenter: string | null) =>
    removals.filter((removal) => removal.clusterId === clusterId && removal.datacenter === datacenter);
  const additions = clusterEntries.filter(({ action }) => action === "cluster.add");

  async function reportDatacenter(tally: DatacenterTally) {
    const { clusterId, datacenter } = tally;
    const cluster = clusters.find(({ id }) => id === clusterId);
    const clusterRemovals = filterRemovals(clusterId, null);
    const lastEarlierSnapshot = earlier.get(tally) ?? null;
    const createdAt = cluster === undefined ? null : new Date(cluster.createdAt);
    const addition = additions.find(({ targetId }) => targetId === clusterId)?.at;
    const coverage = computeCoverage(
      {
        times: tally.good,
        before: lastEarlierSnapshot,
        createdAt,
        addition,
        isListed:
          cluster !== undefined &&
          known.some((knownDatacenter) => toScopeKey(knownDatacenter) === toScopeKey(tally)),
        clusterRemovals: clusterRemovals.map(({ at }) => at),
        ownRemovals: filterRemovals(clusterId, datacenter).map(({ at }) => at),
      },
      span.from,
      end,
    );
    const { mayBeNew, snapshots, judged, ...covered } = coverage;
    const settings = getSettings(tally);
    const calendarFigures = judgeCalendar(await readCalendarFacts(tally, coverage, lastEarlierSnapshot));
    const figures: Datacenter = {
      clusterName: cluster?.name ?? tally.clusterName ?? clusterRemovals[0]?.target ?? clusterId,
      datacenter,
      ...covered,
      ...settings,
      copies: listCopies(tally),
      ...judgeRpoPeriods(
        rpoHistory[toScopeKey(tally)] ?? [],
        settings.objectiveMinutes,
        judged,
        tally.recent,
      ),
      runs: summarizeRuns(tally),
      snapshots: { ...snapshots, checked: tally.checked, corrupt: tally.corrupt },
      damagedArchives: listDamagedArchives(tally),
      ...calendarFigures,
      deleted: tally.deleted,
      drills: tally.drills,
      restores: tally.restores,
      partialRestores: tally.partialRestores,
    };
    return { figures, mayBeNew };
  }

  const datacenterReports: { figures: Datacenter; mayBeNew: boolean }[] = [];
  for (const tally of tallies.list()) datacenterReports.push(await reportDatacenter(tally));
  datacenterReports.sort(
    ({ figures: a }, { figures: b }) =>
      compareNames(a.clusterName, b.clusterName) || compareNames(a.datacenter, b.datacenter),
  );
  return {
    datacenters: datacenterReports.map(({ figures }) => figures),
    perhapsNew: datacenterReports.filter(({ mayBeNew }) => mayBeNew).map(({ figures }) => figures),
    ...deletions,
  };
}

const isExpectedInReport = (dc: Known, { span, scope, clusters }: ReportScope): boolean =>
  clusters.some(({ id, createdAt }) => id === dc.clusterId && new Date(createdAt) < span.until) &&
  isInScope(dc, scope);

async function readSettings(store: EvidenceStore, clusters: readonly ClusterView[], end: Date) {
  const schedules = await store.listSchedules();
  const retentions = await store.listRetentions();
  const destinations = await store.listDestinations();
  return {
    getSettings(dc: Known): Pick<Datacenter, "objectiveMinutes" | "schedule" | "retention"> {
      const cluster = clusters.find(({ id }) => id === dc.clusterId);
      const schedule = findApplicableSetting(schedules, dc);
      const rules = findApplicableSetting(retentions, dc);
      return {
        objectiveMinutes: cluster === undefined ? null : computeRpoMinutes(cluster, schedule, end),
        schedule:
          schedule &&
          `${describeCron(schedule.cron)}, ${schedule.timeZone}${schedule.enabled ? "" : " (off)"}`,
        retention: rules && `${describeKeepRules(rules)}${rules.enabled ? "" : " (off)"}`,
      };
    },
    listCopies: ({ copies }: DatacenterTally): Datacenter["copies"] =>
      destinations
        .map(({ id, name }) => {
          const counts = copies.get(id);
          return counts === undefined ? null : { destination: name, ...counts };
        })
        .filter((row) => row !== null),
  };
}

/** `latest 10, 24 hourly, 7 daily; all for 2 days`. */
function describeKeepRules({ last, leastDays, ...rules }: KeepRules): string {
  const spans = ["hourly", "daily", "weekly", "monthly", "yearly"] as const;
  const ruleTexts = [
    ...(last > 0 ? [`latest ${last}`] : []),
    ...spans.filter((span) => rules[span] > 0).map((span) => `${rules[span]} ${span}`),
  ];
  return `${ruleTexts.join(", ")}${leastDays > 0 ? `; all for ${formatCountWithNoun(leastDays, "day")}` : ""}`;
}
