import type { Evidence } from "./contract.ts";
import { daysWithout } from "./days-without.ts";
import { longestGap } from "./figures.ts";

type Datacenter = Evidence["datacenters"][number];

type Known = {
  /** The times of the good snapshots in the period, oldest first, and of the last one before it. */
  times: readonly Date[];
  before: Date | null;
  /** When the cluster was added, if it still exists, and when it or the datacenter was removed. */
  createdAt: Date | null;
  removedAt: Date | null;
};

export type Coverage = Pick<Datacenter, "addedAt" | "removedAt"> & {
  snapshots: Pick<Datacenter["snapshots"], "good" | "longestGapMinutes" | "daysWithout">;
  /** The period begins without a snapshot, and nothing shows that the datacenter existed then. */
  mayBeNew: boolean;
};

/** Finds the times without a good snapshot, while Snapkeep was responsible for the datacenter. */
export function coverageOf(
  { times, before, createdAt, removedAt }: Known,
  from: Date,
  until: Date,
): Coverage {
  // A cluster that was removed and added again can have older snapshots.
  const addedAt =
    createdAt !== null && createdAt > from && times.every((at) => at >= createdAt) ? createdAt : null;
  const endedAt = removedAt !== null && removedAt < until ? removedAt : null;
  const [since, end] = [addedAt ?? from, endedAt ?? until];
  const isCovered = since < end;
  const days = isCovered ? daysWithout(times, since, end) : [];
  return {
    addedAt: addedAt?.toISOString() ?? null,
    removedAt: endedAt?.toISOString() ?? null,
    snapshots: {
      good: times.length,
      longestGapMinutes: isCovered ? longestGap([addedAt ?? before ?? from, ...times], end) : 0,
      daysWithout: days,
    },
    mayBeNew: before === null && days[0]?.from === since.toISOString().slice(0, 10),
  };
}
