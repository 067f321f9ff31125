import type { KeptSnapshot } from "#core/backup/snapshots/index.ts";
import type { SnapshotState } from "#core/backup/snapshots/names.ts";
import type { Datacenter, Scope } from "#core/kernel/operations/scope.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { OldDatabase } from "./old-database.ts";

/** How long a snapshot is protected while it waits for its first copy. */
const copyWaitMs = 14 * 24 * 3_600_000;

/**
 * Why a snapshot stays although no rule keeps it: its first copy is missing, the latest attempt failed, it has records
 * that were lost since, or the database may have forgotten why it is needed. `notice`: the loss is only a notice.
 * `outage`: it has writes that the datacenter may have lost.
 */
export type RetentionHold = "copy" | "failure" | "loss" | "notice" | "old database" | "outage";
type Attempt = { state: SnapshotState } | null;
type SnapshotTimes = Pick<KeptSnapshot, "id" | "takenAt" | "receivedAt" | "seenAt">;
/** Whether a loss or an outage keeps a snapshot and its copies. */
export type LossHoldFinder = (
  scope: Scope,
  snapshot: Pick<SnapshotTimes, "id" | "takenAt">,
) => "loss" | "notice" | "outage" | null;

export type SharedHoldDeps = {
  /** Reads the holds of one datacenter, or of all. */
  loadLossHoldFinder: (scope?: Scope) => Promise<LossHoldFinder>;
  oldDatabase: Pick<OldDatabase, "readOpenFinding">;
};
export type HoldDeps = SharedHoldDeps & {
  /** Which of these snapshots, or of all with null, should have a copy somewhere and have none yet. */
  listAwaitingFirstCopy: (ids: readonly string[] | null) => Promise<ReadonlySet<string>>;
  clock: SeenClock;
};

/**
 * Finds the holds that protect both a snapshot of a datacenter and its copies.
 * @param attempt the latest snapshot attempt. If no good snapshot succeeds, older ones may be the only useful ones.
 */
export async function loadSharedHoldFinder(
  scope: Scope,
  attempt: Attempt,
  deps: SharedHoldDeps,
): Promise<(snapshot: SnapshotTimes) => RetentionHold[]> {
  const findLossHold = await deps.loadLossHoldFinder(scope);
  const oldUntil = (await deps.oldDatabase.readOpenFinding())?.seenMs ?? Number.NEGATIVE_INFINITY;
  return ({ id, takenAt, receivedAt, seenAt }) => {
    const lossHold = findLossHold(scope, { id, takenAt });
    const holds: RetentionHold[] = lossHold === null ? [] : [lossHold];
    // An archive that is imported later can be from before, too.
    if (seenAt - Math.max(0, receivedAt - takenAt) <= oldUntil) holds.push("old database");
    if (attempt !== null && attempt.state !== "verified") holds.push("failure");
    return holds;
  };
}

/** Finds what protects each of these snapshots besides the rules. */
export async function loadSnapshotHolds(
  dc: Datacenter,
  expiredSnapshots: readonly SnapshotTimes[],
  attempt: Attempt,
  deps: HoldDeps,
): Promise<Map<string, RetentionHold[]>> {
  const listSharedHolds = await loadSharedHoldFinder(dc, attempt, deps);
  const recentSnapshots = expiredSnapshots.filter(({ seenAt }) => deps.clock.seenMs() - seenAt < copyWaitMs);
  const awaitingCopyIds =
    recentSnapshots.length === 0
      ? new Set()
      : await deps.listAwaitingFirstCopy(recentSnapshots.map(({ id }) => id));
  const holds = new Map(expiredSnapshots.map((snapshot) => [snapshot.id, listSharedHolds(snapshot)]));
  for (const { id } of recentSnapshots) if (awaitingCopyIds.has(id)) holds.get(id)?.push("copy");
  return holds;
}

/** Explains in a sentence why snapshots aren't deleted, or returns null. */
export function describeRetentionHolds(holds: readonly RetentionHold[], attempt: Attempt): string | null {
  if (holds.includes("old database"))
    return "Snapkeep's database may be outdated. Earlier snapshots are kept until an administrator releases them.";
  if (holds.includes("failure") && attempt !== null)
    return `The latest snapshot ${attempt.state === "failed" ? "failed" : `is ${attempt.state}`}. Nothing is deleted until there is a good snapshot.`;
  if (holds.includes("copy")) return "Some snapshots are kept until they have a copy, for up to 14 days.";
  if (holds.includes("outage"))
    return "A snapshot with writes that the datacenter may have lost is kept during an outage, and for up to 30 days after Snapkeep first offers it.";
  return holds.includes("loss") || holds.includes("notice")
    ? "The last snapshot before a loss is kept for 30 days. For a critical loss, the 30 days start when the loss is closed."
    : null;
}
