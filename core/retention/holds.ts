import type { SeenClock } from "#core/kernel/clock.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import type { KeptSnapshot } from "#core/snapshots/index.ts";
import type { SnapshotState } from "#core/snapshots/names.ts";

/** How long a snapshot is protected while it waits for its first copy. */
const copyWaitMs = 14 * 24 * 3_600_000;

/**
 * Why a snapshot stays although no rule keeps it: its first copy is missing, the latest attempt failed, or many records
 * of the datacenter are gone.
 */
export type Hold = "copy" | "failure" | "removal";
type Attempt = { state: SnapshotState } | null;

export type HoldDeps = {
  /** Which of these snapshots should have a copy somewhere, and have none yet. */
  waitingForFirstCopy: (ids: readonly string[]) => Promise<ReadonlySet<string>>;
  /** Datacenters that seem to have lost a large part of their records, by `keyOf`. */
  emptiedPlaces: () => Promise<ReadonlySet<string>>;
  clock: SeenClock;
};

/** Finds what protects each of these snapshots besides the rules. @param attempt the latest snapshot attempt. */
export async function holdsOf(
  { clusterId, datacenter }: Datacenter,
  unwanted: readonly Pick<KeptSnapshot, "id" | "seenAt">[],
  attempt: Attempt,
  { waitingForFirstCopy, emptiedPlaces, clock }: HoldDeps,
): Promise<Map<string, Hold[]>> {
  const ofAll: Hold[] = [];
  if ((await emptiedPlaces()).has(keyOf({ clusterId, datacenter }))) ofAll.push("removal");
  if (attempt !== null && attempt.state !== "verified") ofAll.push("failure");
  const young = unwanted.filter(({ seenAt }) => clock.seenMs() - seenAt < copyWaitMs);
  const waiting = young.length === 0 ? new Set() : await waitingForFirstCopy(young.map(({ id }) => id));
  return new Map(unwanted.map(({ id }) => [id, waiting.has(id) ? [...ofAll, "copy" as const] : ofAll]));
}

/** Explains in a sentence why snapshots aren't deleted, or returns null. */
export function heldWords(holds: readonly Hold[], attempt: Attempt): string | null {
  if (holds.includes("removal"))
    return "Many records of the datacenter are gone. Nothing is deleted until they are back or the removal is confirmed.";
  if (holds.includes("failure") && attempt !== null)
    return `The latest snapshot ${attempt.state === "failed" ? "failed" : `is ${attempt.state}`}. Nothing is deleted until there is a good snapshot.`;
  return holds.includes("copy") ? "Some snapshots are kept until they have a copy, for up to 14 days." : null;
}
