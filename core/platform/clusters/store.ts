import type { Cluster } from "#core/engine/db/generated/client.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import { sortByName } from "#core/kernel/text/compare-names.ts";

export type ClusterRow = Cluster;

export function createClusterStore(db: Database) {
  async function removeAndKeepFormerName(id: string, tx: Tx): Promise<void> {
    const { name } = await tx.cluster.delete({ where: { id } });
    // A cluster's former name can be used by another one.
    await tx.formerCluster.deleteMany({ where: { id } });
    await tx.formerCluster.upsert({ where: { name }, create: { name, id }, update: { id } });
  }

  return {
    list: () => db.prisma.cluster.findMany({ orderBy: { name: "asc" } }).then(sortByName),
    /** The name of each cluster by its ID, in the order of `list`. */
    async readNames(): Promise<Map<string, string>> {
      const rows = await db.prisma.cluster.findMany({
        orderBy: { name: "asc" },
        select: { id: true, name: true },
      });
      return new Map(sortByName(rows).map(({ id, name }) => [id, name]));
    },
    find: (id: string) => db.prisma.cluster.findUnique({ where: { id } }),
    findByName: (name: string) => db.prisma.cluster.findUnique({ where: { name } }),
    async create(row: ClusterRow, tx: Tx): Promise<void> {
      await tx.formerCluster.deleteMany({ where: { OR: [{ name: row.name }, { id: row.id }] } });
      await tx.cluster.create({ data: row });
    },
    /** The id of a removed cluster that had this name. */
    async findRemovedClusterId(name: string): Promise<string | null> {
      const former = await db.prisma.formerCluster.findUnique({ where: { name } });
      return former === null || (await this.find(former.id)) !== null ? null : former.id;
    },
    /** Includes the former names of renamed clusters. A removed cluster only has its last name. */
    listFormerNames: () => db.prisma.formerCluster.findMany(),
    /** The ID of a cluster that was renamed from this name. */
    async findIdByFormerName(name: string): Promise<string | null> {
      const former = await db.prisma.formerCluster.findUnique({ where: { name } });
      return former === null || (await this.find(former.id)) === null ? null : former.id;
    },
    async update(id: string, row: Partial<ClusterRow>, tx: Tx): Promise<void> {
      const before = await tx.cluster.findUniqueOrThrow({ where: { id }, select: { name: true } });
      await tx.cluster.update({ where: { id }, data: row });
      if (row.name === undefined || row.name === before.name) return;
      const { name } = before;
      await tx.formerCluster.upsert({ where: { name }, create: { name, id }, update: { id } });
    },
    /** Changes nothing if the cluster was saved since. */
    setAside: ({ id, updatedAt }: { id: string; updatedAt: string }, addresses: readonly string[]) =>
      db.prisma.cluster.updateMany({
        where: { id, updatedAt: new Date(updatedAt) },
        data: { asideJson: addresses.length === 0 ? null : JSON.stringify(addresses) },
      }),
    removeAndKeepFormerName,
    removeInOwnTransaction: (id: string) => db.transaction((tx) => removeAndKeepFormerName(id, tx)),
    upsert: (row: ClusterRow) =>
      db.prisma.cluster.upsert({ where: { id: row.id }, create: row, update: row }),
  };
}

export type ClusterStore = ReturnType<typeof createClusterStore>;
