import type { Cluster } from "#core/engine/db/generated/client.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import { sortByName } from "#core/kernel/text/compare-names.ts";

export type ClusterRow = Cluster;

export function createClusterStore(db: Database) {
  /** A name leads to at most one existing cluster. Removed ones keep it, because each of them can still be continued. */
  async function releaseFormerName(name: string, tx: Tx): Promise<void> {
    await tx.$executeRaw`DELETE FROM "FormerCluster" WHERE "name" = ${name} AND "id" IN (SELECT "id" FROM "Cluster")`;
  }

  async function keepFormerName(name: string, id: string, tx: Tx): Promise<void> {
    await releaseFormerName(name, tx);
    const turn = ((await tx.formerCluster.aggregate({ _max: { turn: true } }))._max.turn ?? 0) + 1;
    await tx.formerCluster.create({ data: { name, id, turn } });
  }

  async function removeAndKeepFormerName(id: string, tx: Tx): Promise<void> {
    const { name } = await tx.cluster.delete({ where: { id } });
    // A cluster's former name can be used by another one.
    await tx.formerCluster.deleteMany({ where: { id } });
    await keepFormerName(name, id, tx);
  }

  const listFormerNames = () =>
    db.prisma.formerCluster.findMany({ orderBy: { turn: "desc" }, omit: { turn: true } });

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
      await releaseFormerName(row.name, tx);
      await tx.formerCluster.deleteMany({ where: { id: row.id } });
      await tx.cluster.create({ data: row });
    },
    /** The removed clusters that had this name, the latest first. */
    async listRemovedClusterIds(name: string): Promise<string[]> {
      const names = await this.readNames();
      return (await listFormerNames())
        .filter((former) => former.name === name && !names.has(former.id))
        .map(({ id }) => id);
    },
    /** The latest first. Includes the former names of renamed clusters. A removed cluster only has its last name. */
    listFormerNames,
    async update(id: string, row: Partial<ClusterRow>, tx: Tx): Promise<void> {
      const before = await tx.cluster.findUniqueOrThrow({ where: { id }, select: { name: true } });
      await tx.cluster.update({ where: { id }, data: row });
      if (row.name === undefined || row.name === before.name) return;
      await keepFormerName(before.name, id, tx);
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
