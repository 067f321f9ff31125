import { isDeepStrictEqual } from "node:util";
import type { Database, Tx } from "#core/engine/db/index.ts";
import { AppError, createConflictError, nullIfNotFound } from "#core/kernel/errors.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { everywhere, type Scope } from "#core/kernel/operations/scope.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import type { PreparedJob, StartedBy } from "#core/platform/jobs/index.ts";
import { findApprovalRefusal } from "./approver.ts";
import { approvalValidMs } from "./contract.ts";
import type { RestoreJobs } from "./jobs.ts";
import type { RestoreState } from "./names.ts";
import type { createRestoreRowWriter, NewRestoreRow, NewRestoreRowDeps } from "./new-row.ts";
import type { RestoreSecrets } from "./run/deps.ts";
import type { RestoreRecord, RestoreStore } from "./store.ts";
import { createRestoreSubject, toRestoreAuditTarget } from "./system-subject.ts";

/** If the clock was set back further than this, the age of a request is unknown. */
const clockSlackMs = 60_000;

type Deps = Pick<NewRestoreRowDeps, "snapshots" | "preflights" | "clock" | "runner"> & {
  db: Database;
  audit: AuditService;
  store: RestoreStore;
  jobs: RestoreJobs;
  newRows: ReturnType<typeof createRestoreRowWriter>;
};

/** What a requester has entered besides the row. */
const toChoices = ({ token, tokenAfter, repairFor, saveTokenFor }: RestoreSecrets) => ({
  token,
  tokenAfter,
  repairs: repairFor !== undefined,
  savesToken: saveTokenFor !== undefined,
});

/** Restores that wait for approval. Each is bound to its exact request and expires. */
export function createRestoreApprovals(deps: Deps) {
  const { db, store, snapshots, preflights, audit, clock, jobs, newRows } = deps;

  /** The scope of a waiting request's snapshot. If the snapshot is gone, it may have been from anywhere. */
  async function readRequestSource({ state, snapshotId }: RestoreRecord): Promise<Scope | null> {
    if (state !== "waiting") return null;
    return (await snapshots.readScope(snapshotId).catch(nullIfNotFound)) ?? everywhere;
  }

  async function assertApprovable(request: RestoreRecord, approver: Caller): Promise<void> {
    if (request.state !== "waiting")
      throw createConflictError("This restore is no longer waiting for approval.");
    const source = await snapshots.readScope(request.snapshotId);
    const refusal = findApprovalRefusal({ ...request, source }, approver);
    if (refusal !== null)
      throw new AppError({ code: refusal.lacksRole ? "forbidden" : "conflict", userMessage: refusal.text });
    if (isExpired(request)) throw createConflictError("The request has expired. Submit a new one.");
    if (request.runner !== null && !jobs.typedSecrets.has(request.id))
      throw createConflictError(
        "Snapkeep was restarted, so the ACL token entered for this restore is gone. Submit a new request.",
      );
    if (request.preflightId !== null)
      await preflights.assertPreflightNotOutdated(await preflights.loadRecord(request.preflightId));
    const archive = await snapshots.openArchive(request.snapshotId);
    if (archive.sha256 !== request.archiveSha256)
      throw createConflictError("The archive has changed since the request.");
  }

  /** If a request expires later than possible, the clock was set back, and its age is unknown. */
  function isExpired({ approvalExpiresAt }: RestoreRecord): boolean {
    const remainingMs = (approvalExpiresAt?.getTime() ?? 0) - clock.nowMs();
    return remainingMs <= 0 || remainingMs > approvalValidMs + clockSlackMs;
  }

  /** @returns null if the request can still be approved. */
  async function explainUnusable(request: RestoreRecord): Promise<string | null> {
    if (isExpired(request)) return "Nobody approved the request in time.";
    const preflight = await store.findPreflight(request.preflightId ?? "");
    const change = preflight && (await preflights.findChangeSincePreflight(preflight));
    return change === null ? null : `The request is outdated. ${change}`;
  }

  /** No user did this, so the log names Snapkeep itself. */
  async function expireRequest(request: RestoreRecord, reason: string, tx: Tx): Promise<void> {
    const text = `${reason} Nothing was sent to Consul.`;
    if (await endWaitingRequest(request.id, "expired", text, tx))
      await audit.write(
        createRestoreSubject(request, { action: "restore.request", by: "expiry" }),
        "failed",
        text,
        tx,
      );
  }

  /** Ends a request without anything having been sent. */
  async function endWaitingRequest(id: string, state: RestoreState, text: string, tx?: Tx): Promise<boolean> {
    const finishedAt = new Date(clock.nowMs());
    const data = { state, phase: "done", outcomeText: text, finishedAt, runner: null } as const;
    if (!(await store.updateIfInState(id, "waiting", data, tx))) return false;
    jobs.typedSecrets.delete(id);
    return true;
  }

  async function decline(id: string, approver: Caller, reason: string, tx: Tx): Promise<void> {
    const text = `${approver.name} declined the request: ${reason}. Nothing was sent to Consul.`;
    if (!(await endWaitingRequest(id, "declined", text, tx)))
      throw createConflictError("This restore is no longer waiting for approval.");
  }

  return {
    readRequestSource,

    /** The row only names an approver. @returns null if nobody has declined or withdrawn the request. */
    async readEnderName({ id, state, approvalExpiresAt, approvedAt }: RestoreRecord): Promise<string | null> {
      if (approvalExpiresAt === null || approvedAt !== null) return null;
      if (state === "declined") return audit.approvals.findEnderName(id, "restore.decline");
      return state === "cancelled" ? audit.approvals.findEnderName(id, "restore.cancel") : null;
    },

    /** @returns undefined if the restore doesn't wait for approval. */
    async checkMayApprove(request: RestoreRecord, viewer: Caller): Promise<boolean | undefined> {
      const source = await readRequestSource(request);
      return source === null ? undefined : findApprovalRefusal({ ...request, source }, viewer) === null;
    },

    /** Starts exactly the requested restore. */
    async approveAndPrepareRestore(request: RestoreRecord, approver: Caller, tx: Tx): Promise<PreparedJob> {
      await assertApprovable(request, approver);
      await newRows.assertNoOtherWriter(request.clusterId ?? "", request.datacenter, tx);
      const now = new Date(clock.nowMs());
      const data = {
        state: "running",
        phase: "checking",
        approvedByUserId: approver.kind === "person" ? approver.userId : null,
        approvedByName: approver.name,
        approvedAt: now,
        runner: deps.runner,
      } as const;
      if (!(await store.updateIfInState(request.id, "waiting", data, tx)))
        throw createConflictError("This restore is no longer waiting for approval.");
      const text = `${approver.name} approved the request by ${request.byName}`;
      await store.addEvent({ restoreId: request.id, at: now, kind: "step", step: "approval", text }, tx);
      const secrets = jobs.typedSecrets.get(request.id) ?? { token: undefined, tokenAfter: undefined };
      return { id: request.id, start: jobs.createStarter({ ...request, ...data }, secrets) };
    },

    decline,

    /** Includes the requests of the user's API tokens. @returns their targets for the audit log. */
    async declineRequestsOfUser(userId: string, decliner: Caller, reason: string, tx: Tx) {
      const requests = (await store.listWaiting()).filter(({ byUserId }) => byUserId === userId);
      for (const { id } of requests) await decline(id, decliner, reason, tx);
      return requests.map(toRestoreAuditTarget);
    },

    /** @returns the waiting request that this one repeats. A restart makes a request with a typed token a new one. */
    async findRepeatedRequest(newRow: NewRestoreRow, by: StartedBy, secrets: RestoreSecrets) {
      const isRepeated = (request: RestoreRecord): boolean =>
        request.preflightId === newRow.preflightId &&
        request.byUserId === by.userId &&
        request.byName === by.name &&
        request.withoutSafetyReason === (newRow.withoutSafetyReason ?? null) &&
        !isExpired(request) &&
        isDeepStrictEqual(toChoices(jobs.typedSecrets.get(request.id) ?? secrets), toChoices(secrets)) &&
        (request.runner === null ? !newRow.hasTypedToken : jobs.typedSecrets.has(request.id));
      return (await store.listWaiting()).find(isRepeated) ?? null;
    },

    async cancel(id: string, byName: string): Promise<void> {
      const text = `Cancelled by ${byName}. Nothing was sent to Consul.`;
      if (!(await endWaitingRequest(id, "cancelled", text)))
        throw createConflictError("This restore is no longer waiting for approval.");
    },

    /** Ends the requests that nobody can approve any more. */
    async endUnusableRequests(openTx?: Tx): Promise<void> {
      for (const request of await store.listWaiting()) {
        const reason = await explainUnusable(request);
        if (reason === null) continue;
        const expire = (tx: Tx) => expireRequest(request, reason, tx);
        await (openTx === undefined ? db.transaction(expire) : expire(openTx));
      }
    },
  };
}
