import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { compareDatacenters } from "#core/kernel/text/compare-names.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { ChartsInput, DatacenterSummary, SnapshotSummary } from "../contract.ts";
import { chartedDatacentersMax } from "../names.ts";
import type { HistorySpan } from "../queries/summary-sql.ts";
import type { SnapshotStore } from "../store.ts";
import { toSnapshotRow } from "./rows.ts";

const days = 30;
/** Clocks are often corrected by a few seconds, so a snapshot only counts as dated in the future beyond this margin. */
const slackMs = 60_000;
/** More points than this don't show on a line of 400 pixels. */
const sizesMax = 400;
/** The period of `loadSnapshotCharts`, unless a filter sets one. */
const chartDays = 14;

/** The last days, including today. */
function toHistorySpan(nowMs: number): HistorySpan {
  const endMs = (Math.floor(nowMs / dayMs) + 1) * dayMs;
  return [new Date(endMs - days * dayMs), new Date(endMs)];
}

/** Thirty days of the first few datacenters that match the filter. */
export async function loadSnapshotCharts(
  store: SnapshotStore,
  nowMs: number,
  reach: Reach,
  { clusterId, datacenter, from, to }: ChartsInput,
) {
  const span = toHistorySpan(nowMs);
  const fromMs = Math.max(
    span[0].getTime(),
    from === undefined ? nowMs - chartDays * dayMs : Date.parse(from),
  );
  const datacenters = (
    await store.listNamedDatacenters(reach, [new Date(fromMs), new Date(to ?? span[1])])
  ).sort(compareDatacenters);
  const matching = datacenters.filter(
    (dc) =>
      dc.isDrawn &&
      dc.clusterId === (clusterId || dc.clusterId) &&
      dc.datacenter === (datacenter || dc.datacenter),
  );
  const charted = await Promise.all(
    matching
      .slice(0, chartedDatacentersMax)
      .map(async (dc) => ({ ...dc, ...(await loadDailyHistory(store, dc, span)) })),
  );
  return { datacenters, matching: matching.length, charted };
}

/** The latest time at which a snapshot isn't dated in the future. */
export const addClockSlack = (nowMs: number): Date => new Date(nowMs + slackMs);

/** What alerts and metrics need of every datacenter with a row, by `toScopeKey`. The number of queries is fixed. */
export async function readLatestSnapshots(store: SnapshotStore, nowMs: number, sizesPerDatacenter: number) {
  const datacenters = await store.listDatacenters(null);
  // Read first: a snapshot that ends between the queries would otherwise be an attempt that left no good snapshot.
  const attempts = await store.findLatestAttempts(datacenters, new Date(nowMs));
  return {
    good: await store.findLatestVerified(datacenters, addClockSlack(nowMs)),
    attempts,
    ahead: await store.findLatestDatedAhead(datacenters, addClockSlack(nowMs)),
    sizes: await store.listLatestSizesByDatacenter(datacenters, toHistorySpan(nowMs), sizesPerDatacenter),
  };
}

/** The figures of every datacenter with a row: the latest good snapshot, thirty days of results, sizes. */
export async function loadSnapshotSummary(
  store: SnapshotStore,
  nowMs: number,
  reach: Reach,
  hasHistory: boolean,
): Promise<Omit<SnapshotSummary, "store" | "recordsFault">> {
  const span = toHistorySpan(nowMs);
  const [stored, dcs] = await Promise.all([store.readStoredTotals(reach), store.listDatacenters(reach)]);
  const datacenters = await Promise.all(
    dcs.map((dc) => loadDatacenterSummary(store, dc, hasHistory ? span : null, addClockSlack(nowMs))),
  );
  return {
    ...stored,
    datacenters: datacenters.filter((summary) => summary !== null).sort(compareDatacenters),
  };
}

async function loadDatacenterSummary(
  store: SnapshotStore,
  dc: Datacenter,
  span: HistorySpan | null,
  now: Date,
): Promise<DatacenterSummary | null> {
  const { ahead, lastAttempt, lastGood } = await store.findLatestSnapshots(dc, now);
  // Uploads alone don't create a datacenter to monitor.
  const newest = lastAttempt ?? ahead;
  if (newest === null) return null;
  return {
    ...dc,
    // A renamed cluster has rows with both names, so the latest attempt decides.
    clusterName: newest.clusterName,
    lastGood: lastGood === null ? null : toSnapshotRow(lastGood, null),
    lastAttempt: lastAttempt === null ? null : toSnapshotRow(lastAttempt, null),
    ahead: ahead === null ? null : { id: ahead.id, takenAt: ahead.takenAt.toISOString() },
    ...(span === null ? { days: [], sizes: [] } : await loadDailyHistory(store, dc, span)),
  };
}

async function loadDailyHistory(
  store: SnapshotStore,
  dc: Datacenter,
  span: HistorySpan,
): Promise<Pick<DatacenterSummary, "days" | "sizes">> {
  const counts = await store.countStatesPerInterval(dc, span, days);
  return {
    days: counts.map(([good, [stale, staleAt], [failed, failedAt]], day) => {
      const date = new Date(span[0].getTime() + day * dayMs).toISOString().slice(0, 10);
      return { date, good, stale, failed, staleAt: toIso(staleAt), failedAt: toIso(failedAt) };
    }),
    sizes: await store.listSizes(dc, span, sizesMax),
  };
}

const toIso = (stored: string | null): string | null =>
  stored === null ? null : new Date(stored).toISOString();
