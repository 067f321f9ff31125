import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { EvidenceReport } from "./contract.ts";
import type { DamageFinding } from "./damaged-archives.ts";
import { createEmptyGoodTimes, type GoodTimes } from "./good-snapshot-times.ts";
import type { RecentTimes, RpoSpan } from "./rpo-periods.ts";
import type { RunGroup } from "./store.ts";

type Datacenter = EvidenceReport["datacenters"][number];

/** The counts of a datacenter. Rows are added one by one, and not kept. */
export type DatacenterTally = {
  clusterId: string;
  datacenter: string;
  /** From its rows, for a cluster that was removed. */
  clusterName: string | null;
  good: GoodTimes;
  recent: RecentTimes;
  runs: Omit<Datacenter["runs"], "causes">;
  causes: Map<string, number>;
  checked: number;
  corrupt: number;
  /** By the ID of the destination. */
  copies: Map<string, { good: number; bad: number; checked: number }>;
  deleted: Datacenter["deleted"];
} & Pick<Datacenter, "drills" | "restores" | "partialRestores">;

export type DatacenterTallies = ReturnType<typeof createTallies>;

const causesShown = 10;
/** A cause can contain a time or a port, and then differs in each run. */
const causesKept = 100;
const newestShown = 10;

export function createTallies(
  listRpos: (dc: { clusterId: string; datacenter: string }) => RpoSpan[] = () => [],
  findings: ReadonlyMap<string, DamageFinding[]> = new Map(),
) {
  const tallies: DatacenterTally[] = [];
  // By cluster and then by datacenter, because building a key for each of a million rows is slow.
  const talliesByCluster = new Map<string | null, Map<string | null, DatacenterTally>>();
  const find = (clusterId: string | null, datacenter: string | null): DatacenterTally | undefined =>
    talliesByCluster.get(clusterId)?.get(datacenter);

  function create(clusterId: string, datacenter: string): DatacenterTally {
    const tally = createEmptyTally(clusterId, datacenter, listRpos({ clusterId, datacenter }));
    for (const { takenMs, foundAt, repairedAt } of findings.get(toScopeKey(tally)) ?? []) {
      const untilMs = repairedAt === null ? Number.POSITIVE_INFINITY : Date.parse(repairedAt);
      for (const ms of takenMs)
        tally.recent.unusable.getOrInsert(ms, []).push({ fromMs: Date.parse(foundAt), untilMs });
    }
    talliesByCluster.set(clusterId, (talliesByCluster.get(clusterId) ?? new Map()).set(datacenter, tally));
    tallies.push(tally);
    return tally;
  }

  return {
    list: (): DatacenterTally[] => [...tallies],
    find,
    /** Finds or begins the tally of a datacenter. null for uploads that belong to none. */
    findOrCreate(
      clusterId: string | null,
      datacenter: string | null,
      clusterName: string | null = null,
    ): DatacenterTally | null {
      if (clusterId === null || datacenter === null) return null;
      const tally = find(clusterId, datacenter) ?? create(clusterId, datacenter);
      tally.clusterName ??= clusterName;
      return tally;
    },
  };
}

const createEmptyTally = (clusterId: string, datacenter: string, rpos: RpoSpan[]): DatacenterTally => ({
  clusterId,
  datacenter,
  clusterName: null,
  good: createEmptyGoodTimes(rpos.slice(1).map(({ fromMs }) => fromMs)),
  recent: { rpos, withSnapshot: [], unusable: new Map() },
  checked: 0,
  corrupt: 0,
  runs: { due: 0, done: 0, late: 0, failed: 0, stale: 0, missed: 0, skipped: 0 },
  causes: new Map(),
  copies: new Map(),
  deleted: [],
  drills: [],
  restores: [],
  partialRestores: [],
});

const countedAs: Readonly<Record<string, keyof DatacenterTally["runs"]>> = {
  verified: "done",
  failed: "failed",
  retrying: "failed",
  stale: "stale",
  missed: "missed",
  skipped: "skipped",
};

export function addRuns({ runs, causes }: DatacenterTally, group: RunGroup): void {
  const [, , , state, text, times, late] = group;
  const count = countedAs[state];
  runs.due += times;
  if (count === undefined) return;
  runs[count] += times;
  if (count === "done") {
    runs.late += late;
    return;
  }
  const cause = causes.has(text ?? state) || causes.size < causesKept ? (text ?? state) : "Other causes";
  causes.set(cause, (causes.get(cause) ?? 0) + times);
}

export const summarizeRuns = ({ runs, causes }: DatacenterTally): Datacenter["runs"] => ({
  ...runs,
  causes: [...causes]
    .map(([text, count]) => ({ text, count }))
    .sort((a, b) => b.count - a.count)
    .slice(0, causesShown),
});

/** Add the oldest first. */
export function addDeletion(deleted: Datacenter["deleted"], byName: string, id: string): void {
  const deletion = deleted.find((candidate) => candidate.byName === byName) ?? {
    byName,
    count: 0,
    newest: [],
  };
  if (deletion.count === 0) deleted.push(deletion);
  deletion.count += 1;
  deletion.newest = [id, ...deletion.newest.slice(0, newestShown - 1)];
}
