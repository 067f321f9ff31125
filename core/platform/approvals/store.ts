import type { Approval } from "#core/engine/db/generated/client.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import { findPlanId } from "./plan-requests.ts";

export type ApprovalRecord = Approval;
export type ApprovalStore = ReturnType<typeof createApprovalStore>;

export function createApprovalStore({ prisma }: Database) {
  return {
    list: async (since: Date) =>
      prisma.approval.findMany({ where: { at: { gte: since } }, orderBy: { at: "desc" } }),
    find: (id: string) => prisma.approval.findUnique({ where: { id } }),
    create: (data: ApprovalRecord, tx: Tx) => tx.approval.create({ data }),
    removeBefore: (time: Date, tx: Tx) => tx.approval.deleteMany({ where: { at: { lt: time } } }),
    /**
     * A plan from 1.10 or earlier can have several requests, which one decision ends together.
     * @returns false if it was already gone.
     */
    async remove({ id, operation, state }: ApprovalRecord, tx: Tx = prisma): Promise<boolean> {
      const { count } = await tx.approval.deleteMany({ where: { id } });
      if (count > 0 && findPlanId({ operation, state }) !== null)
        await tx.approval.deleteMany({ where: { operation, state } });
      return count > 0;
    },
  };
}
