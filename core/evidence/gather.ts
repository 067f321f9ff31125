import type { z } from "zod";
import type { ChainReport } from "#core/audit/contract.ts";
import type { ClusterView } from "#core/clusters/contract.ts";
import { cronWords } from "#core/kernel/cron.ts";
import { dayMs } from "#core/kernel/durations.ts";
import type { KeepRules } from "#core/retention/contract.ts";
import type { Evidence, evidenceInput } from "./contract.ts";
import { coverageOf } from "./coverage.ts";
import { countDeleted, countRuns } from "./figures.ts";
import { assumedNames, heldRoles } from "./held-roles.ts";
import type { Holders } from "./holders.ts";
import { listPartialRestores } from "./partial-restores.ts";
import type { EvidenceStore } from "./store.ts";

export type EvidenceSources = {
  store: EvidenceStore;
  clusters: () => Promise<readonly ClusterView[]>;
  /** The known datacenters, also those without any snapshot. */
  datacenters: () => Promise<readonly { clusterId: string; datacenter: string }[]>;
  holders: (changes: Awaited<ReturnType<EvidenceStore["roleChanges"]>>) => Promise<Holders>;
  verify: () => Promise<ChainReport>;
  version: string;
};

type Row = { clusterId: string | null; datacenter: string | null };
type Identity = { wanted: number; unexplained: number };

/** Collects the data of a period from the database. */
export async function gatherEvidence(
  sources: EvidenceSources,
  input: z.output<typeof evidenceInput>,
  { madeBy, now }: { madeBy: string; now: Date },
): Promise<Evidence> {
  const { store } = sources;
  const from = new Date(`${input.from}T00:00:00Z`);
  const until = new Date(Date.parse(`${input.to}T00:00:00Z`) + dayMs);
  const span = { from, until };
  const place = { clusterId: input.clusterId, datacenter: input.datacenter };
  const [clusters, known, removals, schedules, retentions, destinations] = await Promise.all([
    sources.clusters(),
    sources.datacenters(),
    store.removals(),
    store.schedules(),
    store.retentions(),
    store.destinations(),
  ]);
  const [runs, good, earlier, stored, deletions, copies, drills, restores] = await Promise.all([
    store.runs(span, place),
    store.goodTimes(span, place),
    store.lastGoodBefore(span, place),
    store.stored(span, place),
    store.deletions(span, place),
    store.copies(span, place),
    store.drills(span, place),
    store.restores(span, place),
  ]);
  const partials = listPartialRestores(await store.partialRestores(span, place), span);
  const nameOf = (id: string): string =>
    clusters.find((cluster) => cluster.id === id)?.name ??
    [...runs, ...stored, ...drills, ...restores].find((row) => row.clusterId === id)?.clusterName ??
    removals.find((one) => one.clusterId === id && one.datacenter === null)?.target ??
    id;
  // A datacenter without any snapshot is what an auditor looks for.
  const expected = known.filter(
    ({ clusterId, datacenter }) =>
      clusters.some(({ id, createdAt }) => id === clusterId && new Date(createdAt) < until) &&
      clusterId === (input.clusterId ?? clusterId) &&
      datacenter === (input.datacenter ?? datacenter),
  );
  const places = placesOf([
    ...runs,
    ...good,
    ...stored,
    ...deletions,
    ...drills,
    ...restores,
    ...partials,
    ...expected,
  ]);
  const end = until < now ? until : now;
  const isChecked = ({ checkedAt }: { checkedAt: Date | null }): boolean =>
    checkedAt !== null && checkedAt >= from && checkedAt < until;

  const removedAt = (clusterId: string, datacenter: string | null): Date[] =>
    removals
      .filter((one) => one.clusterId === clusterId && one.datacenter === datacenter)
      .map(({ at }) => at);
  const perhapsNew: string[] = [];
  const datacenters = places.map(({ clusterId, datacenter }): Evidence["datacenters"][number] => {
    const here = (row: Row): boolean => row.clusterId === clusterId && row.datacenter === datacenter;
    const ofPlace = <Rule extends { clusterId: string; datacenter: string | null }>(rules: readonly Rule[]) =>
      rules.find(here) ?? rules.find((rule) => rule.clusterId === clusterId && rule.datacenter === null);
    const schedule = ofPlace(schedules);
    const rules = ofPlace(retentions);
    const ownCopies = copies.filter(here);
    const cluster = clusters.find(({ id }) => id === clusterId);
    const times = good.filter(here).map(({ takenAt }) => takenAt);
    const { mayBeNew, snapshots, ...covered } = coverageOf(
      {
        times,
        before: earlier.find(here)?.takenAt ?? null,
        createdAt: cluster === undefined ? null : new Date(cluster.createdAt),
        isListed: cluster !== undefined && known.some(here),
        clusterRemovals: removedAt(clusterId, null),
        ownRemovals: removedAt(clusterId, datacenter),
      },
      from,
      end,
    );
    if (mayBeNew) perhapsNew.push(`${datacenter} in ${nameOf(clusterId)}`);
    return {
      clusterName: nameOf(clusterId),
      datacenter,
      ...covered,
      objectiveMinutes: cluster?.objectiveMinutes ?? null,
      schedule:
        schedule === undefined
          ? null
          : `${cronWords(schedule.cron)}, ${schedule.timeZone}${schedule.enabled ? "" : " (off)"}`,
      retention: rules === undefined ? null : `${rulesWords(rules)}${rules.enabled ? "" : " (off)"}`,
      runs: countRuns(runs.filter(here)),
      snapshots: {
        ...snapshots,
        checked: stored.filter(here).filter(isChecked).length,
        corrupt: stored.filter(here).filter(({ state }) => state === "corrupt").length,
      },
      deleted: countDeleted(deletions.filter(here)),
      copies: destinations.flatMap(({ id, name }) => {
        const there = ownCopies.filter(({ destinationId }) => destinationId === id);
        const goodThere = there.filter(({ state }) => state === "good").length;
        if (there.length === 0) return [];
        const checked = there.filter(isChecked).length;
        return [{ destination: name, good: goodThere, bad: there.length - goodThere, checked }];
      }),
      drills: drills.filter(here).map((row) => ({
        id: row.id,
        at: row.startedAt.toISOString(),
        state: row.state,
        byName: row.byName,
        durationMs: row.durationMs,
        records: recordsIn(row.reportJson === null ? null : JSON.parse(row.reportJson)),
        text: row.outcomeText,
      })),
      restores: restores.filter(here).map((row) => ({
        id: row.id,
        at: row.startedAt.toISOString(),
        state: row.state,
        byName: row.byName,
        durationMs: row.finishedAt === null ? null : row.finishedAt.getTime() - row.startedAt.getTime(),
        records: recordsIn(row.verdictJson === null ? null : JSON.parse(row.verdictJson).snapshot),
        text: row.outcomeText,
        reason: row.reason,
        approvedBy: row.approvedByName,
      })),
      partialRestores: partials.filter(here).map(({ listed }) => listed),
    };
  });

  const chain = await sources.verify();
  const holders = await sources.holders(await store.roleChanges());
  return {
    format: 1,
    version: sources.version,
    madeAt: now.toISOString(),
    madeBy,
    from: from.toISOString(),
    to: until.toISOString(),
    reviewer: input.reviewer,
    note: input.note,
    gaps: [
      ...(await gapsOf(store, from, until, now)),
      ...perhapsNewWords(perhapsNew),
      ...assumedWords(assumedNames(holders.histories, span)),
    ],
    datacenters,
    deletedOthers: countDeleted(deletions.filter((one) => one.clusterId === null || one.datacenter === null)),
    changes: (await store.changes(span)).map(({ entry, at, actorName, action, target }) => ({
      entry,
      at: at.toISOString(),
      byName: actorName ?? "",
      action,
      target,
    })),
    rolesHeld: heldRoles(holders.histories, { from, until: end }),
    people: holders.now,
    chain: {
      state: chain.state,
      archivesElsewhere: chain.archivesElsewhere,
      lastEntry: chain.lastEntry,
      head: chain.head,
      checkedAt: chain.checkedAt,
    },
  };
}

function perhapsNewWords(names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return [
    `Snapkeep doesn't record when a datacenter joined its cluster. These have no earlier good snapshot, so they may not have existed on their first days without one: ${names.join(", ")}.`,
  ];
}

function assumedWords(names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return [
    `Older versions of Snapkeep didn't record roles from groups of the identity provider. The report assumes that these users had their next known roles in the meantime, too: ${names.join(", ")}.`,
  ];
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

function placesOf(rows: readonly Row[]): { clusterId: string; datacenter: string }[] {
  const found = new Map<string, { clusterId: string; datacenter: string }>();
  for (const { clusterId, datacenter } of rows)
    if (clusterId !== null && datacenter !== null)
      found.set(JSON.stringify([clusterId, datacenter]), { clusterId, datacenter });
  return [...found.values()];
}

const recordsIn = (found: Identity | null | undefined): { wanted: number; different: number } | null =>
  found == null ? null : { wanted: found.wanted, different: found.unexplained };

async function gapsOf(store: EvidenceStore, from: Date, until: Date, now: Date): Promise<string[]> {
  const { entry, run } = await store.beginnings();
  const day = (date: Date): string => date.toISOString().slice(0, 10);
  return [
    ...(entry !== null && entry > from
      ? [
          `Audit entries from before ${day(entry)} are archived. Changes, deletions and partial restores until then are not listed, and the roles are those of that day.`,
        ]
      : []),
    ...(run === null
      ? ["No scheduled runs are recorded."]
      : run > from
        ? [
            `Scheduled runs are recorded since ${day(run)}. Earlier snapshots may not be counted if they were deleted.`,
          ]
        : []),
    ...(until > now ? ["The period isn't over yet."] : []),
  ];
}
