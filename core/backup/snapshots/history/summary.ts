import { dayMs } from "#core/kernel/time/durations.ts";
import type { HistorySpan } from "../queries/summary-sql.ts";
import type { SnapshotStore } from "../store.ts";

const days = 30;
/** Clocks are often corrected by a few seconds, so a snapshot only counts as dated in the future beyond this margin. */
const slackMs = 60_000;

/** The last days, including today. */
function toHistorySpan(nowMs: number): HistorySpan {
  const endMs = (Math.floor(nowMs / dayMs) + 1) * dayMs;
  return [new Date(endMs - days * dayMs), new Date(endMs)];
}

/** The latest time at which a snapshot isn't dated in the future. */
export const addClockSlack = (nowMs: number): Date => new Date(nowMs + slackMs);

/** What alerts and metrics need of every datacenter with a row, by `toScopeKey`. The number of queries is fixed. */
export async function readLatestSnapshots(store: SnapshotStore, nowMs: number, sizesPerDatacenter: number) {
  const datacenters = await store.listDatacenters(null);
  // Read first: a snapshot that ends between the queries would otherwise be an attempt that left no good snapshot.
  const attempts = await store.findLatestAttempts(datacenters, new Date(nowMs));
  return {
    good: await store.findLatestGoodOrSafety(datacenters, addClockSlack(nowMs)),
    verified: await store.findLatestVerified(datacenters, addClockSlack(nowMs)),
    attempts,
    ahead: await store.findLatestDatedAhead(datacenters, addClockSlack(nowMs)),
    sizes: await store.listLatestSizesByDatacenter(datacenters, toHistorySpan(nowMs), sizesPerDatacenter),
  };
}
