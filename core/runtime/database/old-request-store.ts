// Up to 2.0, a decision deleted its request, and only the audit log had it and the undos of a partial restore.
import type { Database } from "#core/engine/db/index.ts";
import { newApprovalId } from "#core/kernel/ids.ts";
import { everywhere, pickScope, type Scope } from "#core/kernel/operations/scope.ts";
import { type ApprovalRecord, requestedOperations } from "#core/platform/approvals/index.ts";
import { createApprovalReader } from "#core/platform/audit/index.ts";
import {
  computeValuesExpiryMs,
  type PartialRestoreRecord,
  parseStoredPlanFacts,
} from "#core/restore/partial/index.ts";

/** Reads what an earlier version has left of requests and undos. */
export function createOldRequestStore(db: Database) {
  const { prisma } = db;
  const approvalReader = createApprovalReader(db);
  const listEntries = (targetId: string, action: string, ...outcomes: ("ok" | "intent")[]) =>
    prisma.auditEntry.findMany({
      where: { targetId, action, outcome: { in: outcomes } },
      orderBy: { entry: "asc" },
    });

  type LoggedEntry = Awaited<ReturnType<typeof listEntries>>[number];

  /** An API token acts for its creator. */
  async function readActor({ actorKind, actorId }: LoggedEntry) {
    if (actorKind !== "token" || actorId === null) return { byUserId: actorId, byTokenId: null };
    const token = await prisma.apiToken.findUnique({ where: { id: actorId } });
    return { byUserId: token?.makerId ?? null, byTokenId: actorId };
  }

  async function readDecline(request: LoggedEntry) {
    const [decline] = await listEntries(request.correlationId, "approval.decline", "ok");
    if (decline === undefined) return null;
    const [requester, decliner] = await Promise.all([readActor(request), readActor(decline)]);
    const isOwn = (requester.byUserId ?? requester.byTokenId) === (decliner.byUserId ?? decliner.byTokenId);
    const end = { endedAt: decline.at, endReason: decline.reason };
    if (decline.actorKind === "system" && decline.actorName === "Snapkeep")
      return { state: "outdated", ...end } as const;
    const state = isOwn ? "withdrawn" : "declined";
    return { state, ...end, endedByUserId: decliner.byUserId, endedByName: decline.actorName } as const;
  }

  /** @returns null if the plan was never requested. */
  async function readEndedRequest(plan: PartialRestoreRecord) {
    const expiresAt = new Date(computeValuesExpiryMs({ ...plan, appliedAt: null }));
    const requests = await listEntries(plan.id, "recovery.apply.request", "ok");
    const starts = await listEntries(plan.id, "recovery.apply", "intent");
    const findApproval = await approvalReader.loadForEntries(starts);
    const byName = starts.map(findApproval).find((approval) => approval !== null)?.requestedBy;
    if (byName !== undefined) {
      const request = requests.findLast(
        ({ actorName, reason }) => actorName === byName && reason === plan.reason,
      );
      const end = { endedAt: plan.appliedAt, endedByUserId: plan.byUserId, endedByName: plan.byName };
      return { request, row: { state: "approved", byName, reason: plan.reason, expiresAt, ...end } as const };
    }
    const request = requests.at(-1);
    if (request === undefined) return null;
    const end = (await readDecline(request)) ?? ({ state: "expired", endedAt: expiresAt } as const);
    return { request, row: { ...end, byName: request.actorName, reason: request.reason ?? "", expiresAt } };
  }

  return {
    /** Newest first. */
    listUnconverted: () =>
      prisma.approval.findMany({ where: { inputJson: { not: null } }, orderBy: { at: "desc" } }),
    saveConverted: (id: string, data: Partial<ApprovalRecord>) =>
      prisma.approval.update({ where: { id }, data: { ...data, inputJson: null } }),
    findPlan: (id: string) => prisma.recovery.findUnique({ where: { id } }),
    hasNewerRequest: async ({ basis, at }: ApprovalRecord): Promise<boolean> =>
      at !== null && (await prisma.approval.count({ where: { basis, at: { gt: at } } })) > 0,

    /** The scope of the snapshot that a plan or a restore is from. */
    async readSourceScope(id: string): Promise<Scope> {
      const plan = await prisma.recovery.findUnique({ where: { id } });
      const snapshotId = (plan ?? (await prisma.restore.findUnique({ where: { id } })))?.snapshotId ?? "";
      const snapshot = await prisma.snapshot.findUnique({ where: { id: snapshotId } });
      return pickScope(snapshot ?? (plan && parseStoredPlanFacts(plan).snapshotScope) ?? everywhere);
    },

    /** Tokens can have the same name, and then only the log tells them apart. @returns an unknown ID if it doesn't. */
    async findRequestingTokenId({ byName, byUserId, at }: ApprovalRecord): Promise<string | null> {
      if (!byName.startsWith("api:")) return null;
      const tokens = await prisma.apiToken.findMany({ where: { name: byName.slice(4), makerId: byUserId } });
      if (tokens.length === 1) return tokens[0]?.id ?? "";
      const entry = await prisma.auditEntry.findFirst({
        where: {
          actorName: byName,
          action: { endsWith: ".request" },
          outcome: "ok",
          at: { gte: at ?? undefined },
        },
        orderBy: { entry: "asc" },
      });
      return entry?.actorId ?? "";
    },

    /** Who declined or cancelled a restore. The outcome of a cancellation was only written after its row. */
    async readRestoreEnder({ basis, state }: ApprovalRecord): Promise<Partial<ApprovalRecord>> {
      if (state !== "declined" && state !== "withdrawn") return {};
      const action = state === "declined" ? "restore.decline" : "restore.cancel";
      const [entry] = await listEntries(basis, action, "intent", "ok");
      if (entry === undefined) return {};
      const { byUserId } = await readActor(entry);
      return { endedByUserId: byUserId, endedByName: entry.actorName, endReason: entry.reason };
    },

    /** Gives each plan its undos, and its latest request if that has ended. */
    async recordPlanHistories(): Promise<void> {
      for (const { id } of await prisma.recovery.findMany({ select: { id: true } })) {
        const plan = await prisma.recovery.findUniqueOrThrow({ where: { id } });
        const undos = plan.undoneAt === null ? [] : await listEntries(id, "recovery.undo", "intent");
        if (undos.length > 0 && plan.undosJson === "[]") {
          const events = undos.map(({ actorName, at, reason }) => ({ byName: actorName, at, reason }));
          await prisma.recovery.update({ where: { id }, data: { undosJson: JSON.stringify(events) } });
        }
        const ended = await readEndedRequest(plan);
        if (ended === null) continue;
        const { request, row } = ended;
        const where = { basis: id, ...(row.state === "approved" && { state: row.state }) };
        if ((await prisma.approval.count({ where })) > 0) continue;
        const scope = { clusterId: plan.clusterId ?? "", datacenter: plan.datacenter };
        const requester = request && { ...(await readActor(request)), at: request.at };
        const about = {
          operation: requestedOperations.plan,
          basis: id,
          text: `restore from ${plan.snapshotId}`,
        };
        const loggedId = request?.correlationId ?? "";
        const isFreeId =
          loggedId.startsWith("y-") && (await prisma.approval.count({ where: { id: loggedId } })) === 0;
        await prisma.approval.create({
          data: { id: isFreeId ? loggedId : newApprovalId(), ...about, ...scope, ...requester, ...row },
        });
      }
    },
  };
}
