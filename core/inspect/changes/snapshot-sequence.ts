import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { isMislabelled } from "#core/inspect/origin/index.ts";
import type { HealthMonitor } from "#core/platform/clusters/index.ts";
import type { ChangeStore, UncomparedSnapshot } from "./store.ts";

type Deps = {
  store: Pick<ChangeStore, "findPreviousGood">;
  snapshots: Pick<SnapshotService, "get">;
  health: HealthMonitor;
};
export type SnapshotSequence = ReturnType<typeof createSnapshotSequence>;

/** The snapshots that show the states of a datacenter one after the other. Summaries and undos only use those. */
export function createSnapshotSequence({ store, snapshots, health }: Deps) {
  /** What another datacenter's file or a lagging follower's snapshot lacks would look like deletions. */
  async function isOutOfSequence(id: string): Promise<boolean> {
    const snapshot = await snapshots.get(id);
    return snapshot.behindIndex != null || isMislabelled(health, snapshot);
  }

  async function findPreviousSnapshot(
    snapshot: UncomparedSnapshot,
  ): Promise<Pick<UncomparedSnapshot, "id" | "takenAt"> | null> {
    const earlier = await store.findPreviousGood(snapshot);
    return earlier !== null && (await isOutOfSequence(earlier.id))
      ? findPreviousSnapshot({ ...snapshot, ...earlier })
      : earlier;
  }

  return { isOutOfSequence, findPreviousSnapshot };
}
