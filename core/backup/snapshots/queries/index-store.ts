import type { Database } from "#core/engine/db/index.ts";
import { newestSnapshotsFirst } from "./row-filters.ts";

const goodSnapshotFilter = { state: { in: ["verified", "stale"] } } as const;

export function createIndexStore({ prisma }: Database) {
  return {
    /**
     * Whether the search for losses needs this snapshot's index, whatever the daily limit for reading archives. It needs
     * every new snapshot once, because a key can be in only one of them. The next snapshot and the deletion check need
     * the latest two. An archive that only exists as copies isn't downloaded for this.
     */
    async isIndexDue(id: string): Promise<boolean> {
      const snapshot = await prisma.snapshot.findFirst({
        where: { id, ...goodSnapshotFilter, awayAt: null },
        select: { clusterId: true, datacenter: true, mode: true },
      });
      if (snapshot === null) return false;
      const { clusterId, datacenter, mode } = snapshot;
      if (mode !== "file" && (await prisma.snapshotChange.count({ where: { id } })) === 0) return true;
      const latestTwo = await prisma.snapshot.findMany({
        where: { clusterId, datacenter, ...goodSnapshotFilter },
        orderBy: newestSnapshotsFirst,
        take: 2,
        select: { id: true },
      });
      return latestTwo.some((latest) => latest.id === id);
    },
  };
}
