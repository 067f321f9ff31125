import type { KeepRules } from "#core/backup/retention/contract.ts";
import { objectiveOf } from "#core/backup/schedules/index.ts";
import { compareNames } from "#core/kernel/compare-names.ts";
import { describeCron } from "#core/kernel/cron.ts";
import { type Datacenter as Known, toScopeKey } from "#core/kernel/scope.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import type { Evidence } from "./contract.ts";
import { countPeriod, lastGoodBefore } from "./count-period.ts";
import { coverageOf } from "./coverage.ts";
import { judgeObjectives } from "./objectives.ts";
import { always, type ScopeFilter, type Span } from "./slices.ts";
import type { EvidenceStore } from "./store.ts";
import { runsOf, type Tally } from "./tallies.ts";

type Datacenter = Evidence["datacenters"][number];
type ReportScope = {
  span: Span;
  scope: ScopeFilter;
  clusters: readonly ClusterView[];
  known: readonly Known[];
};

/**
 * The figures of each datacenter, by name.
 * @param end the end of the period, or now if it isn't over.
 */
export async function gatherDatacenters(store: EvidenceStore, asked: ReportScope, end: Date) {
  const { span, scope, clusters, known } = asked;
  const { tallies, deletedOthers, objectiveHistory } = await countPeriod(store, span, scope);
  // A datacenter without any snapshot is what an auditor looks for.
  for (const one of known) if (isExpected(one, asked)) tallies.of(one.clusterId, one.datacenter);
  const earlier = await lastGoodBefore({ store, span, scope, tallies });
  const removals = (await store.entries(["cluster.remove", "cluster.remove_datacenter"], always)).reverse();
  const removalsOf = (clusterId: string, datacenter: string | null) =>
    removals.filter((one) => one.clusterId === clusterId && one.datacenter === datacenter);
  const additions = await store.entries(["cluster.add"], always);
  const settingsOf = await readSettings(store, end);

  const found = tallies.all().map((tally) => {
    const { clusterId, datacenter } = tally;
    const cluster = clusters.find(({ id }) => id === clusterId);
    const clusterRemovals = removalsOf(clusterId, null);
    const { mayBeNew, snapshots, judged, ...covered } = coverageOf(
      {
        times: tally.good,
        before: earlier.get(tally) ?? null,
        createdAt: cluster === undefined ? null : new Date(cluster.createdAt),
        addition: additions.find(({ targetId }) => targetId === clusterId)?.at,
        isListed: cluster !== undefined && known.some((one) => isSame(one, tally)),
        clusterRemovals: clusterRemovals.map(({ at }) => at),
        ownRemovals: removalsOf(clusterId, datacenter).map(({ at }) => at),
      },
      span.from,
      end,
    );
    const settings = settingsOf(tally, cluster);
    const figures: Datacenter = {
      clusterName: cluster?.name ?? tally.clusterName ?? clusterRemovals[0]?.target ?? clusterId,
      datacenter,
      ...covered,
      ...settings,
      ...judgeObjectives(objectiveHistory[toScopeKey(tally)] ?? [], settings.objectiveMinutes, judged),
      runs: runsOf(tally),
      snapshots: { ...snapshots, checked: tally.checked, corrupt: tally.corrupt },
      deleted: tally.deleted,
      drills: tally.drills,
      restores: tally.restores,
      partialRestores: tally.partialRestores,
    };
    return { figures, mayBeNew };
  });
  found.sort(
    ({ figures: a }, { figures: b }) =>
      compareNames(a.clusterName, b.clusterName) || compareNames(a.datacenter, b.datacenter),
  );
  return {
    datacenters: found.map(({ figures }) => figures),
    perhapsNew: found.filter(({ mayBeNew }) => mayBeNew).map(({ figures }) => figures),
    deletedOthers,
  };
}

const isSame = (one: { clusterId: string; datacenter: string | null }, other: Known): boolean =>
  one.clusterId === other.clusterId && one.datacenter === other.datacenter;

const isExpected = ({ clusterId, datacenter }: Known, { span, scope, clusters }: ReportScope): boolean =>
  clusters.some(({ id, createdAt }) => id === clusterId && new Date(createdAt) < span.until) &&
  clusterId === (scope.clusterId ?? clusterId) &&
  datacenter === (scope.datacenter ?? datacenter);

async function readSettings(store: EvidenceStore, end: Date) {
  const [schedules, retentions] = [await store.schedules(), await store.retentions()];
  const destinations = await store.destinations();
  return (
    tally: Tally,
    cluster: ClusterView | undefined,
  ): Pick<Datacenter, "objectiveMinutes" | "schedule" | "retention" | "copies"> => {
    const own = <Rule extends { clusterId: string; datacenter: string | null }>(all: readonly Rule[]) =>
      all.find((rule) => isSame(rule, tally)) ??
      all.find((rule) => rule.clusterId === tally.clusterId && rule.datacenter === null);
    const [schedule, rules] = [own(schedules), own(retentions)];
    return {
      objectiveMinutes: cluster === undefined ? null : objectiveOf(cluster, schedule ?? null, end),
      schedule:
        schedule === undefined
          ? null
          : `${describeCron(schedule.cron)}, ${schedule.timeZone}${schedule.enabled ? "" : " (off)"}`,
      retention: rules === undefined ? null : `${rulesWords(rules)}${rules.enabled ? "" : " (off)"}`,
      copies: destinations.flatMap(({ id, name }) => {
        const counts = tally.copies.get(id);
        return counts === undefined ? [] : [{ destination: name, ...counts }];
      }),
    };
  };
}

/** `latest 10, 24 hourly, 7 daily; all for 2 days`. */
function rulesWords({ last, leastDays, ...rules }: KeepRules): string {
  const spans = ["hourly", "daily", "weekly", "monthly", "yearly"] as const;
  const kept = [
    ...(last > 0 ? [`latest ${last}`] : []),
    ...spans.flatMap((span) => (rules[span] > 0 ? [`${rules[span]} ${span}`] : [])),
  ];
  return `${kept.join(", ")}${leastDays > 0 ? `; all for ${leastDays} days` : ""}`;
}
