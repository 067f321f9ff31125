import type { Database } from "#core/engine/db/index.ts";

/** What one user did with a partial restore. */
export type PlanEvent = { byName: string; at: Date; reason: string | null };
/** `id` is that of the request. `decline` is null unless someone else declined it. */
export type LoggedRequest = PlanEvent & { id: string; isWithdrawn: boolean; decline: PlanEvent | null };

const oldestFirst = {
  orderBy: { entry: "asc" },
  select: {
    at: true,
    actorKind: true,
    actorId: true,
    actorName: true,
    targetId: true,
    reason: true,
    outcome: true,
    correlationId: true,
  },
} as const;
type Actor = { actorKind: string; actorId: string | null };

const toEvent = ({
  actorName,
  at,
  reason,
}: {
  actorName: string;
  at: Date;
  reason: string | null;
}): PlanEvent => ({
  byName: actorName,
  at,
  reason,
});

/** Reads the requests and undos of partial restores from the log, because their rows only name who applied them. */
export function createPlanHistory({ prisma }: Database) {
  const listEntries = async (targetIds: string[], action: string, outcome?: "ok" | "intent") =>
    targetIds.length === 0
      ? []
      : prisma.auditEntry.findMany({
          where: { targetId: { in: targetIds }, action, ...(outcome !== undefined && { outcome }) },
          ...oldestFirst,
        });

  /** An API token acts for its creator. */
  async function findUserId({ actorKind, actorId }: Actor): Promise<string | null> {
    if (actorKind !== "token" || actorId === null) return actorId;
    const token = await prisma.apiToken.findUnique({ where: { id: actorId }, select: { makerId: true } });
    return token?.makerId ?? actorId;
  }

  return {
    /** The undos of each partial restore, oldest first. One that was refused has no intent. */
    async readUndos(planIds: string[]): Promise<(planId: string) => PlanEvent[]> {
      const entries = await listEntries(planIds, "recovery.undo", "intent");
      return (planId) => entries.filter(({ targetId }) => targetId === planId).map(toEvent);
    },

    /** The requests for each plan, oldest first. */
    async readRequests(planIds: string[]): Promise<(planId: string) => LoggedRequest[]> {
      const entries = await listEntries(planIds, "recovery.apply.request", "ok");
      const declines = await listEntries(
        entries.map(({ correlationId }) => correlationId),
        "approval.decline",
      );
      const requestsByPlan = new Map<string | null, LoggedRequest[]>();
      for (const entry of entries) {
        const attempts = declines.filter(({ targetId }) => targetId === entry.correlationId);
        // The request is removed between the intent and its outcome, and a page can ask at that moment.
        const decline =
          attempts.find(({ outcome }) => outcome === "ok") ??
          attempts.slice(-1).find(({ outcome }) => outcome === "intent");
        const isWithdrawn =
          decline !== undefined && (await findUserId(decline)) === (await findUserId(entry));
        const request = {
          ...toEvent(entry),
          id: entry.correlationId,
          isWithdrawn,
          decline: decline === undefined || isWithdrawn ? null : toEvent(decline),
        };
        requestsByPlan.set(entry.targetId, [...(requestsByPlan.get(entry.targetId) ?? []), request]);
      }
      return (planId) => requestsByPlan.get(planId) ?? [];
    },
  };
}
