import type { EvidenceReport } from "./contract.ts";
import { findLongestGapsMinutes, type GoodTimes, listDaysWithoutSnapshot } from "./good-snapshot-times.ts";

type Datacenter = EvidenceReport["datacenters"][number];

type CoverageInput = {
  /** The good snapshots in the period, and the time of the last one before it. */
  times: GoodTimes;
  before: Date | null;
  /** When the cluster was last added. null: it was removed. */
  createdAt: Date | null;
  /** The audit entry about adding the cluster, which outlasts its removal. */
  addition?: Date;
  /** Whether Snapkeep monitors the datacenter now. */
  isListed: boolean;
  /** The audit entries about removing the cluster and the datacenter, newest first. */
  clusterRemovals: readonly Date[];
  ownRemovals: readonly Date[];
};

export type SnapshotCoverage = Pick<Datacenter, "addedAt" | "removedAt"> & {
  snapshots: Pick<Datacenter["snapshots"], "good" | "longestGapMinutes" | "daysWithout">;
  /** The period begins without a snapshot, and nothing shows that the datacenter existed then. */
  mayBeNew: boolean;
  /** The time that counts, and the longest gap under each of the datacenter's RPOs. */
  judged: { since: Date; end: Date; gapsMinutes: number[] };
};

/** Finds the times without a good snapshot, while Snapkeep was responsible for the datacenter. */
export function computeCoverage(input: CoverageInput, from: Date, until: Date): SnapshotCoverage {
  const { times, before } = input;
  const addedAt = findFirstAddedTime(input, from);
  const removedAt = findLastRemovedTime(input);
  const endedAt = removedAt !== null && removedAt < until ? removedAt : null;
  const since = addedAt ?? from;
  const end = endedAt ?? until;
  const isCovered = since < end;
  const days = isCovered ? listDaysWithoutSnapshot(times, since, end) : [];
  const gapsMinutes = isCovered ? findLongestGapsMinutes(times, addedAt ?? before ?? from, end) : [];
  return {
    judged: { since, end, gapsMinutes },
    addedAt: addedAt?.toISOString() ?? null,
    removedAt: endedAt?.toISOString() ?? null,
    snapshots: {
      good: times.count,
      longestGapMinutes: Math.max(0, ...gapsMinutes),
      daysWithout: days,
    },
    mayBeNew: before === null && days[0]?.from === since.toISOString().slice(0, 10),
  };
}

/** A cluster that was removed and added again isn't new: its earlier days count. */
function findFirstAddedTime(
  { times, before, clusterRemovals, ...known }: CoverageInput,
  from: Date,
): Date | null {
  const createdAt = known.createdAt ?? known.addition ?? null;
  if (createdAt === null || createdAt <= from || before !== null) return null;
  const isFirst = times.firstMs >= createdAt.getTime() && clusterRemovals.every((at) => at >= createdAt);
  return isFirst ? createdAt : null;
}

/** A removed datacenter can come back, and the removal of a cluster has an entry while it waits for approval. */
function findLastRemovedTime({
  createdAt,
  isListed,
  times,
  clusterRemovals,
  ownRemovals,
}: CoverageInput): Date | null {
  const [ownRemoval] = ownRemovals;
  if (!isListed && ownRemoval !== undefined && times.lastMs <= ownRemoval.getTime()) return ownRemoval;
  return createdAt === null ? (clusterRemovals[0] ?? null) : null;
}
