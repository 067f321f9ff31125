import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { hasCome, type SeenClock } from "#core/kernel/clock.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { RemovalStore } from "./removal-store.ts";
import type { RemovalRecord } from "./store.ts";

const checkEveryMs = 15_000;

/**
 * Takes the snapshots that show whether records are permanently gone: some minutes after the first one without them,
 * and after they were written back.
 */
export function createRemovalChecks(deps: {
  store: Pick<RemovalStore, "raise" | "standing">;
  snapshots: Pick<SnapshotService, "newestAttempt" | "runningIn">;
  take: (dc: Datacenter) => Promise<unknown>;
  /** Datacenters that Snapkeep is writing to, by `keyOf`. */
  restoringDatacenters: () => Promise<ReadonlySet<string>>;
  /** When Snapkeep last wrote something back there, since then. */
  writtenAt: (dc: Datacenter, since: Date) => Promise<Date | null>;
  /** Whether the live check has seen that the records are back. */
  isBack: (row: RemovalRecord) => Promise<boolean>;
  removalCheckMs: number;
  clock: SeenClock;
  log: Logger;
}) {
  const { store, snapshots, removalCheckMs, clock, log } = deps;
  /** Since when this process has wanted a second snapshot, by the removal's id. */
  const wantedMs = new Map<string, number>();
  /** The removals for which a snapshot was taken because the live check saw their records again. */
  const proven = new Set<string>();

  async function runRound(): Promise<void> {
    const all = await store.standing();
    if (all.length === 0) return;
    const restoring = await deps.restoringDatacenters();
    for (const row of all) {
      if (restoring.has(keyOf(row))) continue;
      await look(row).catch((error: unknown) =>
        log.info({ err: error, removalId: row.id }, "second snapshot could not be taken yet"),
      );
    }
  }

  async function look(row: RemovalRecord): Promise<void> {
    if (proven.has(row.id) || !(await deps.isBack(row)))
      return row.state === "suspected" ? lookAgain(row) : lookAfterWrites(row);
    proven.add(row.id);
    await storeArchive(row);
  }

  async function lookAgain(row: RemovalRecord): Promise<void> {
    const now = new Date(clock.nowMs());
    const due = new Date(row.startedAt.getTime() + removalCheckMs);
    if (!hasCome(due, now, 2 * removalCheckMs)) return;
    const last = await snapshots.newestAttempt(row);
    const isSince = last !== null && last.takenAt >= due;
    // If the second snapshot fails or doesn't come in twice the time, the removal counts as confirmed.
    const sinceMs = wantedMs.get(row.id) ?? clock.monotonicMs();
    wantedMs.set(row.id, sinceMs);
    const isHopeless = clock.monotonicMs() - sinceMs >= removalCheckMs;
    if (isHopeless || (isSince && last.state !== "verified")) return store.raise(row.id);
    if (!isSince) await storeArchive(row);
  }

  async function lookAfterWrites(row: RemovalRecord): Promise<void> {
    const writtenAt = await deps.writtenAt(row, row.startedAt);
    const last = await snapshots.newestAttempt(row);
    if (writtenAt !== null && (last === null || last.takenAt < writtenAt)) await storeArchive(row);
  }

  async function storeArchive({ clusterId, datacenter }: Datacenter): Promise<void> {
    if ((await snapshots.runningIn(clusterId, datacenter)) === 0) await deps.take({ clusterId, datacenter });
  }

  const rounds = createRounds(runRound, {
    everyMs: checkEveryMs,
    log,
    failure: "removals could not be checked",
  });
  return { runRound, start: () => rounds.start(), stop: rounds.stop };
}
