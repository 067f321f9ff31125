import type { KeptSnapshot } from "#core/backup/snapshots/index.ts";
import type { SnapshotState } from "#core/backup/snapshots/names.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { type Datacenter, keyOf, type Scope } from "#core/kernel/permission.ts";
import type { OldDatabase } from "./old-database.ts";

/** How long a snapshot is protected while it waits for its first copy. */
const copyWaitMs = 14 * 24 * 3_600_000;

/**
 * Why a snapshot stays although no rule keeps it: its first copy is missing, the latest attempt failed, it has records
 * that are gone since, or the database may have forgotten why it is needed.
 */
export type Hold = "copy" | "failure" | "removal" | "old database";
type Attempt = { state: SnapshotState } | null;
type Dated = Pick<KeptSnapshot, "takenAt" | "receivedAt" | "seenAt">;

export type SharedHoldDeps = {
  /** For datacenters that seem to have lost many records, by `keyOf`: the last time at which they may have had them. */
  fullUntil: () => Promise<ReadonlyMap<string, number>>;
  oldDatabase: Pick<OldDatabase, "read">;
};
export type HoldDeps = SharedHoldDeps & {
  /** Which of these snapshots, or of all with null, should have a copy somewhere and have none yet. */
  waitingForFirstCopy: (ids: readonly string[] | null) => Promise<ReadonlySet<string>>;
  clock: SeenClock;
};

/**
 * Finds the holds that protect both a snapshot of a datacenter and its copies.
 * @param attempt the latest snapshot attempt. If no good snapshot succeeds, older ones may be the only useful ones.
 */
export async function sharedHolds(
  scope: Scope,
  attempt: Attempt,
  deps: SharedHoldDeps,
): Promise<(one: Dated) => Hold[]> {
  const fullUntil = (await deps.fullUntil()).get(keyOf(scope)) ?? Number.NEGATIVE_INFINITY;
  const oldUntil = (await deps.oldDatabase.read())?.seenMs ?? Number.NEGATIVE_INFINITY;
  return ({ takenAt, receivedAt, seenAt }) => {
    const holds: Hold[] = [];
    if (takenAt <= fullUntil) holds.push("removal");
    // An archive that is imported later can be from before, too.
    if (seenAt - Math.max(0, receivedAt - takenAt) <= oldUntil) holds.push("old database");
    if (attempt !== null && attempt.state !== "verified") holds.push("failure");
    return holds;
  };
}

/** Finds what protects each of these snapshots besides the rules. */
export async function holdsOf(
  dc: Datacenter,
  unwanted: readonly (Dated & { id: string })[],
  attempt: Attempt,
  deps: HoldDeps,
): Promise<Map<string, Hold[]>> {
  const shared = await sharedHolds(dc, attempt, deps);
  const young = unwanted.filter(({ seenAt }) => deps.clock.seenMs() - seenAt < copyWaitMs);
  const waiting = young.length === 0 ? new Set() : await deps.waitingForFirstCopy(young.map(({ id }) => id));
  const holds = new Map(unwanted.map((one) => [one.id, shared(one)]));
  for (const { id } of young) if (waiting.has(id)) holds.get(id)?.push("copy");
  return holds;
}

/** Explains in a sentence why snapshots aren't deleted, or returns null. */
export function heldWords(holds: readonly Hold[], attempt: Attempt): string | null {
  if (holds.includes("removal"))
    return "Many records of the datacenter are gone. The snapshots from before are kept until the records are back or the removal is confirmed.";
  if (holds.includes("old database"))
    return "Snapkeep's database may be outdated. The snapshots from before are kept until an administrator releases them.";
  if (holds.includes("failure") && attempt !== null)
    return `The latest snapshot ${attempt.state === "failed" ? "failed" : `is ${attempt.state}`}. Nothing is deleted until there is a good snapshot.`;
  return holds.includes("copy") ? "Some snapshots are kept until they have a copy, for up to 14 days." : null;
}
