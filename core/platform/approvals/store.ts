import type { Approval } from "#core/engine/db/generated/client.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";

export type ApprovalRecord = Approval;
export type ApprovalStore = ReturnType<typeof createApprovalStore>;

export function createApprovalStore({ prisma }: Database) {
  return {
    list: async (since: Date) =>
      prisma.approval.findMany({ where: { at: { gte: since } }, orderBy: { at: "desc" } }),
    find: (id: string) => prisma.approval.findUnique({ where: { id } }),
    create: (data: ApprovalRecord, tx: Tx) => tx.approval.create({ data }),
    removeBefore: (time: Date, tx: Tx) => tx.approval.deleteMany({ where: { at: { lt: time } } }),
    remove: (id: string) => prisma.approval.deleteMany({ where: { id } }),
  };
}
