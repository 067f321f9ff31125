import { z } from "zod";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { computeRestoreDurationMs } from "#core/restore/full/index.ts";
import type { EvidenceReport } from "./contract.ts";
import { readDamageFindings } from "./damaged-archives.ts";
import { addGoodTime } from "./good-snapshot-times.ts";
import { createManualDeletions, type ManualDeletions } from "./manual-deletions.ts";
import { listPartialRestores } from "./partial-restores.ts";
import { addSnapshotSpan, listRpoSpans } from "./rpo-periods.ts";
import { allTime, type ReportSpan, type ScopeFilter, splitIntoTimeSlices } from "./slices.ts";
import type { EvidenceStore, GoodSnapshotRow, RunGroup, SnapshotRow } from "./store.ts";
import {
  addDeletion,
  addRuns,
  createTallies,
  type DatacenterTallies,
  type DatacenterTally,
} from "./tallies.ts";

type PeriodQuery = { store: EvidenceStore; span: ReportSpan; scope: ScopeFilter; tallies: DatacenterTallies };
const identity = z.object({ wanted: z.number(), unexplained: z.number() });
type Identity = z.infer<typeof identity>;
const storedReport = defineStoredJson("the report of a restore drill", identity.nullable());
const storedVerdict = defineStoredJson(
  "the comparison after a restore",
  z.object({ snapshot: identity.nullish() }),
);

/**
 * Goes through the rows of a period, and counts them by datacenter.
 * @param findCurrentRpo for a datacenter without a recorded RPO. null: its cluster was removed.
 */
export async function tallyPeriodPerDatacenter(
  store: EvidenceStore,
  span: ReportSpan,
  scope: ScopeFilter,
  findCurrentRpo: (dc: Datacenter) => number | null = () => null,
) {
  const rpoHistory = await store.readRpoHistory();
  const findings = await readDamageFindings(store, scope);
  const tallies = createTallies(
    (dc) => listRpoSpans(rpoHistory[toScopeKey(dc)] ?? [], findCurrentRpo(dc)),
    findings,
  );
  const listDamagedArchives = (dc: Datacenter) =>
    (findings.get(toScopeKey(dc)) ?? [])
      .filter(({ foundAt }) => isWithin(foundAt, span))
      .map(({ takenMs: _, ...finding }) => finding);
  const reading = { store, span, scope, tallies };
  await countSnapshots(reading);
  const manualDeletions = createManualDeletions();
  const deletedOthers = await countDeletions(reading, manualDeletions);
  await collectDrillsAndRestores(reading);
  await countCopies(reading);
  await countDamage(reading);
  return { tallies, deletedOthers, manualDeletions, rpoHistory, listDamagedArchives };
}

const isWithin = (at: string | null, { from, until }: ReportSpan): boolean =>
  at !== null && Date.parse(at) >= from.getTime() && Date.parse(at) < until.getTime();

const toTimedEvent = ([clusterId, datacenter, takenAt]: Readonly<GoodSnapshotRow>) => ({
  clusterId,
  datacenter,
  ms: Date.parse(takenAt),
});
/** A good snapshot. */
type TimedEvent = ReturnType<typeof toTimedEvent>;

/**
 * Reads snapshots. A good snapshot is known from its comparison with the previous one, which outlives it, or
 * else from its row, or else from its scheduled run. So `good` has each one once.
 */
async function* readSnapshots(store: EvidenceStore, span: ReportSpan, scope: ScopeFilter) {
  const { ends } = store;
  for await (const slice of splitIntoTimeSlices(span, ends.runs, ends.compared, ends.snapshots)) {
    const stored = await store.listSnapshots(slice, scope);
    const knownFromRuns = await store.listSnapshotsKnownFromRuns(slice, scope);
    const good = [
      ...(await store.listComparedSnapshots(slice, scope)),
      ...stored
        .filter(([, , , , , , isOnlyRecord]) => isOnlyRecord)
        .map(([clusterId, datacenter, , , takenAt]) => [clusterId, datacenter, takenAt] as const),
      ...knownFromRuns.filter(([, , finishedAt]) => isWithin(finishedAt, span)),
    ].map(toTimedEvent);
    yield { slice, stored, good };
  }
}

async function countSnapshots({ store, span, scope, tallies }: PeriodQuery): Promise<void> {
  let waiting: TimedEvent[] = [];
  for await (const { slice, stored, good } of readSnapshots(store, span, scope)) {
    addRunGroups(tallies, await store.countRuns(slice, scope));
    countStoredSnapshots(tallies, stored, span);
    const events = waiting.concat(good).sort((a, b) => a.ms - b.ms);
    // A run can finish after the slice in which it was due.
    waiting = events.splice(events.findLastIndex(({ ms }) => ms < slice.until.getTime()) + 1);
    countEvents(tallies, events);
  }
}

function addRunGroups(tallies: DatacenterTallies, groups: readonly RunGroup[]): void {
  for (const group of groups) {
    const [clusterId, datacenter, clusterName] = group;
    const tally = tallies.findOrCreate(clusterId, datacenter, clusterName);
    if (tally !== null) addRuns(tally, group);
  }
}

function countStoredSnapshots(
  tallies: DatacenterTallies,
  stored: readonly SnapshotRow[],
  span: ReportSpan,
): void {
  for (const [clusterId, datacenter, clusterName, , , checkedAt] of stored) {
    const tally = tallies.findOrCreate(clusterId, datacenter, clusterName);
    if (tally !== null) tally.checked += Number(isWithin(checkedAt, span));
  }
}

function countEvents(tallies: DatacenterTallies, events: readonly TimedEvent[]): void {
  for (const { clusterId, datacenter, ms } of events) {
    const tally = tallies.findOrCreate(clusterId, datacenter);
    if (tally === null) continue;
    addGoodTime(tally.good, ms);
    addSnapshotSpan(tally.recent, ms);
  }
}

/** The time of the last good snapshot of each datacenter before the period. */
export async function readLastGoodTimes({
  store,
  span,
  scope,
  tallies,
}: PeriodQuery): Promise<Map<DatacenterTally, Date>> {
  const lastGoodTimes = new Map<DatacenterTally, Date>();
  let from = span.from;
  for (const tally of tallies.list()) {
    const at = await store.findLastComparedTime(tally.clusterId, tally.datacenter, span.from);
    if (at !== null) lastGoodTimes.set(tally, at);
    if ((at ?? allTime.from) < from) from = at ?? allTime.from;
  }
  for await (const { good } of readSnapshots(store, { from, until: span.from }, scope))
    for (const { clusterId, datacenter, ms } of good) {
      const tally = tallies.find(clusterId, datacenter);
      if (tally !== undefined && ms > (lastGoodTimes.get(tally)?.getTime() ?? 0))
        lastGoodTimes.set(tally, new Date(ms));
    }
  return lastGoodTimes;
}

/** @returns the deletions of snapshots that belong to no datacenter. */
async function countDeletions(
  { store, span, scope, tallies }: PeriodQuery,
  manualDeletions: ManualDeletions,
): Promise<EvidenceReport["deletedOthers"]> {
  const others: EvidenceReport["deletedOthers"] = [];
  for await (const slice of splitIntoTimeSlices(span, store.ends.entries)) {
    const rows = (await store.listDeletions(slice, scope)).sort((a, b) => a[4] - b[4]);
    // The log can have two entries for one deletion, from requests that arrived at the same moment.
    const deletedIds = new Set<string | null>();
    for (const row of rows) {
      const [clusterId, datacenter, byName, id, , action] = row;
      if (action === "snapshot.delete" && id !== null && deletedIds.has(id)) continue;
      if (action === "snapshot.delete") deletedIds.add(id);
      manualDeletions.add(row);
      if (action === "snapshot.delete")
        addDeletion(tallies.findOrCreate(clusterId, datacenter)?.deleted ?? others, byName, id ?? "");
    }
  }
  return others;
}

const createCopyCounts = () => ({ good: 0, bad: 0, checked: 0 });

async function countCopies({ store, span, scope, tallies }: PeriodQuery): Promise<void> {
  for await (const slice of splitIntoTimeSlices(span, store.ends.copies))
    for (const [clusterId, datacenter, destinationId, state, checkedAt] of await store.listCopies(
      slice,
      scope,
    )) {
      const copies = tallies.findOrCreate(clusterId, datacenter)?.copies;
      const counts = copies?.getOrInsertComputed(destinationId, createCopyCounts);
      if (counts === undefined) continue;
      counts.good += Number(state === "good");
      counts.checked += Number(isWithin(checkedAt, span));
    }
}

/** What is damaged today, whenever it was taken. */
async function countDamage({ store, scope, tallies }: PeriodQuery): Promise<void> {
  const { archives, copies } = await store.countDamage(scope);
  for (const { clusterId, datacenter, _count } of archives) {
    const tally = tallies.findOrCreate(clusterId, datacenter);
    if (tally !== null) tally.corrupt = _count;
  }
  for (const { clusterId, datacenter, destinationId, _count } of copies) {
    const tally = tallies.findOrCreate(clusterId, datacenter);
    if (tally !== null) tally.copies.getOrInsertComputed(destinationId, createCopyCounts).bad = _count;
  }
}

async function collectDrillsAndRestores({ store, span, scope, tallies }: PeriodQuery): Promise<void> {
  for await (const slice of splitIntoTimeSlices(span, store.ends.drills))
    for (const row of await store.listDrills(slice, scope))
      tallies.findOrCreate(row.clusterId, row.datacenter, row.clusterName)?.drills.push({
        id: row.id,
        at: row.startedAt.toISOString(),
        state: row.state,
        byName: row.byName,
        durationMs: row.durationMs,
        records: toRecordCounts(storedReport.readOr(row.reportJson, null)),
        text: row.outcomeText,
      });
  for await (const slice of splitIntoTimeSlices(span, store.ends.restores))
    for (const row of await store.listRestores(slice, scope))
      tallies.findOrCreate(row.clusterId, row.datacenter, row.clusterName)?.restores.push({
        id: row.id,
        at: row.startedAt.toISOString(),
        state: row.state,
        byName: row.byName,
        durationMs: computeRestoreDurationMs(row, row.request),
        records: toRecordCounts(storedVerdict.readOr(row.verdictJson, {}).snapshot),
        text: row.outcomeText,
        reason: row.reason,
        approvedBy: row.request?.state === "approved" ? row.request.endedByName : null,
        rollbackOf: row.returnOf,
      });
  for (const partialRestore of listPartialRestores(await store.readPartialRestores(span, scope), span))
    tallies
      .findOrCreate(partialRestore.clusterId, partialRestore.datacenter)
      ?.partialRestores.push(partialRestore.listed);
}

const toRecordCounts = (
  identity: Identity | null | undefined,
): { wanted: number; different: number } | null =>
  identity == null ? null : { wanted: identity.wanted, different: identity.unexplained };
