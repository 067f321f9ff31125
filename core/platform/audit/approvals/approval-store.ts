import type { Database } from "#core/engine/db/index.ts";

export type ApprovalEntryStore = ReturnType<typeof createApprovalEntryStore>;
export type LinkedEntry = Awaited<ReturnType<ApprovalEntryStore["listRestoreSteps"]>>[number];

const oldestFirst = {
  orderBy: { entry: "asc" },
  select: {
    entry: true,
    action: true,
    outcome: true,
    actorName: true,
    targetId: true,
    reason: true,
    requestId: true,
    correlationId: true,
  },
} as const;
const restoreSteps = ["restore.approve", "restore.run", "recovery.apply.request", "recovery.apply"];

/** Reads the entries around an approval. The request ID has no index, so it is never the only condition. */
export function createApprovalEntryStore({ prisma }: Database) {
  return {
    listRestoreSteps: async (ids: string[]) =>
      ids.length === 0
        ? []
        : prisma.auditEntry.findMany({
            where: { targetId: { in: ids }, action: { in: restoreSteps } },
            ...oldestFirst,
          }),
    listApprovals: (requestIds: string[], approvalIds: string[]) =>
      prisma.auditEntry.findMany({
        where: {
          action: "approval.agree",
          OR: [{ requestId: { in: requestIds } }, { targetId: { in: approvalIds } }],
        },
        ...oldestFirst,
      }),
    /** What the HTTP request of an intent wrote before its outcome. */
    listEntriesDuring: (
      { entry, requestId }: { entry: number; requestId: string },
      outcomeEntry: number | undefined,
    ) =>
      prisma.auditEntry.findMany({
        where: { requestId, entry: { gt: entry, ...(outcomeEntry !== undefined && { lt: outcomeEntry }) } },
        ...oldestFirst,
      }),
    listRequests: (correlationId: string) =>
      prisma.auditEntry.findMany({
        where: { correlationId, action: { endsWith: ".request" } },
        ...oldestFirst,
      }),
  };
}
