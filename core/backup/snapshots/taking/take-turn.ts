import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { type JobQueue, outOfTurn, type Turn } from "#core/platform/jobs/index.ts";
import type { SnapshotRecord, SnapshotStore } from "../store.ts";
import type { TransferJob } from "../storing/transfer-progress.ts";

export type TurnDeps = {
  turns: JobQueue;
  store: SnapshotStore;
  clock: SeenClock;
  /** Whether the last health check failed. Snapshots of such datacenters go last. */
  isUnreachable: (dc: Datacenter) => boolean;
};

const ranks = { requested: 0, scheduled: 1, unreachable: 2 };

/** Many parallel snapshots would fill the memory and Consul's disk. The safety snapshot of a restore doesn't wait. */
export async function takeInTurn<T>(
  { turns, store, clock, isUnreachable }: TurnDeps,
  { row, input: dc }: { row: SnapshotRecord; input: Datacenter },
  { signal, progress }: TransferJob,
  work: (row: SnapshotRecord, turn: Turn) => Promise<T>,
): Promise<T> {
  if (row.source === "safety") return work(row, outOfTurn);
  const usualRank = row.source === "schedule" ? ranks.scheduled : ranks.requested;
  const job = {
    signal,
    system: toScopeKey(dc),
    rank: () => (isUnreachable(dc) ? ranks.unreachable : usualRank),
  };
  if (turns.isFree(job.system)) return turns.run(job, (turn) => work(row, turn));
  progress.setPhase("waiting");
  await store.updateIfInState(row.id, ["taking"], { phase: "waiting" });
  return turns.run(job, async (turn) => {
    progress.setPhase("asking");
    // The snapshot is dated when it leaves the queue, because Consul returns the state of that moment.
    const now = new Date(clock.nowMs());
    const seenAt = new Date(clock.seenMs());
    return work(await store.update(row.id, { takenAt: now, startedAt: now, seenAt, phase: "asking" }), turn);
  });
}
