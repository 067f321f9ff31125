import type { Approval, Prisma } from "#core/engine/db/generated/client.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";

export type ApprovalRecord = Approval;
export type WaitingRequest = Approval & { at: Date };
export type RequestEnd = Pick<Approval, "endedByUserId" | "endedByName" | "endReason"> & {
  state: Exclude<Approval["state"], "waiting">;
  endedAt: Date;
};

export const isRequestWaiting = (record: Approval): record is WaitingRequest =>
  record.state === "waiting" && record.at !== null;

/** A wrong clock must not let an earlier request hide the one that waits or was approved. */
const rankRequest = ({ state, endedAt }: Approval): number =>
  state === "approved" || endedAt === null ? Number.MAX_SAFE_INTEGER : endedAt.getTime();

export function createApprovalStore({ prisma }: Database) {
  async function loadLatest(where: Prisma.ApprovalWhereInput, ids: readonly string[]) {
    const records =
      ids.length === 0
        ? []
        : await prisma.approval.findMany({ where: { ...where, basis: { in: [...ids] } } });
    const recordsById = new Map(
      records.sort((a, b) => rankRequest(a) - rankRequest(b)).map((record) => [record.basis, record]),
    );
    return (id: string): Approval | null => recordsById.get(id) ?? null;
  }

  return {
    /** Newest first. */
    listWaiting: async (): Promise<WaitingRequest[]> =>
      (await prisma.approval.findMany({ where: { state: "waiting" }, orderBy: { at: "desc" } })).filter(
        isRequestWaiting,
      ),
    listDeclinedSince: (time: Date) =>
      prisma.approval.findMany({ where: { state: "declined", endedAt: { gt: time } } }),
    find: (id: string) => prisma.approval.findUnique({ where: { id } }),
    /** The latest request for each of these plans or restores. */
    loadRequests: (ids: readonly string[]) => loadLatest({}, ids),
    /** The same, if it was approved. */
    loadApprovals: (ids: readonly string[]) => loadLatest({ state: "approved" }, ids),
    create: (data: Prisma.ApprovalCreateInput, tx: Tx) => tx.approval.create({ data }),
    /** Erases its input. @returns false if it had already ended. */
    async end(id: string, end: RequestEnd, tx: Tx): Promise<boolean> {
      const data = { ...end, sealedInput: null };
      return (await tx.approval.updateMany({ where: { id, state: "waiting" }, data })).count > 0;
    },
  };
}
