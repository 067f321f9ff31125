import { isDeepStrictEqual } from "node:util";
import type { Tx } from "#core/engine/db/index.ts";
import { AppError, createConflictError, nullIfNotFound } from "#core/kernel/errors.ts";
import type { AuditedAction, Caller } from "#core/kernel/operations/operation.ts";
import { everywhere, type Scope } from "#core/kernel/operations/scope.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import {
  type ApprovalService,
  isRequestWaiting,
  type RequestEnd,
  requestedOperations,
} from "#core/platform/approvals/index.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import type { PreparedJob, StartedBy } from "#core/platform/jobs/index.ts";
import { findApprovalRefusal } from "./approver.ts";
import { approvalValidMs, type RestoreState } from "./contract.ts";
import type { RestoreJobs } from "./jobs.ts";
import type { createRestoreRowWriter, NewRestoreRow, NewRestoreRowDeps } from "./new-row.ts";
import type { RestoreSecrets } from "./run/deps.ts";
import type { RestoreRecord, RestoreStore } from "./store.ts";
import { createRestoreSubject } from "./system-subject.ts";

export type RestoreRequester = StartedBy & { caller: Caller; subject: AuditedAction };

type Deps = Pick<NewRestoreRowDeps, "snapshots" | "preflights" | "clock" | "runner"> & {
  approvals: ApprovalService;
  audit: AuditService;
  store: RestoreStore;
  jobs: RestoreJobs;
  newRows: ReturnType<typeof createRestoreRowWriter>;
};

const createNotWaitingError = (): AppError =>
  createConflictError("This restore is no longer waiting for approval.");

/** What a requester has entered besides the row. */
const toChoices = ({ token, tokenAfter, repairRequest, saveTokenRequest }: RestoreSecrets) => ({
  token,
  tokenAfter,
  repairs: repairRequest !== undefined,
  savesToken: saveTokenRequest !== undefined,
});

function toRestoreEnd({ state, endedByName, endReason }: RequestEnd): { state: RestoreState; cause: string } {
  if (state === "declined")
    return { state, cause: ensureFullStop(`${endedByName} declined the request: ${endReason}`) };
  if (state === "withdrawn") return { state: "cancelled", cause: `Withdrawn by ${endedByName}.` };
  return { state: "expired", cause: endReason ?? "Nobody approved the request in time." };
}

/** Restores that wait for approval. The restore's row is the input of its request, and typed tokens stay in memory. */
export function createRestoreApprovals(deps: Deps) {
  const { approvals, store, snapshots, preflights, audit, clock, jobs, newRows } = deps;

  approvals.addKind("restore", {
    async explainOutdated({ basis: id }) {
      const restore = await store.find(id);
      if (restore?.runner && !jobs.typedSecrets.has(id))
        return "Snapkeep was restarted, and doesn't store the ACL token or the repair that was requested.";
      const preflight = await store.findPreflight(restore?.preflightId ?? "");
      return preflight && preflights.findChangeSincePreflight(preflight);
    },
    async endWithRequest({ basis: id }, end, tx) {
      const { state, cause } = toRestoreEnd(end);
      const outcomeText = `${cause} Nothing was sent to Consul.`;
      const data = { state, phase: "done", outcomeText, finishedAt: end.endedAt, runner: null } as const;
      const restore = await store.update(id, data, tx);
      jobs.typedSecrets.delete(id);
      if (state !== "expired") return;
      const subject = createRestoreSubject(restore, { action: "restore.request", by: "expiry" });
      await audit.write(subject, "failed", outcomeText, tx);
    },
  });

  const findRequest = async (id: string) => (await approvals.loadRequests([id]))(id);

  /** The scope of a waiting restore's snapshot. If the snapshot is gone, it may have been from anywhere. */
  async function readRequestSource({ state, snapshotId }: RestoreRecord): Promise<Scope | null> {
    if (state !== "waiting") return null;
    return (await snapshots.readScope(snapshotId).catch(nullIfNotFound)) ?? everywhere;
  }

  /** A restart makes a request with secrets a new one. */
  function isSameRestore(
    restore: RestoreRecord | null,
    newRow: NewRestoreRow,
    secrets: RestoreSecrets,
  ): boolean {
    if (restore === null) return false;
    const typedSecrets = jobs.typedSecrets.get(restore.id);
    return (
      restore.preflightId === newRow.preflightId &&
      restore.withoutSafetyReason === (newRow.withoutSafetyReason ?? null) &&
      isDeepStrictEqual(toChoices(typedSecrets ?? secrets), toChoices(secrets)) &&
      (restore.runner === null ? !newRow.hasSecrets : typedSecrets !== undefined)
    );
  }

  async function addWaitingRestore(newRow: NewRestoreRow, by: RestoreRequester, tx: Tx): Promise<string> {
    const { id } = await newRows.create(newRow, by, tx);
    const { clusterId, datacenter, snapshotId } = newRow;
    const request = { operation: requestedOperations.restore, basis: id, input: null, clusterId, datacenter };
    const expiresAt = new Date(clock.nowMs() + approvalValidMs);
    await approvals.addRequest({ ...by, tx }, { ...request, text: `restore ${snapshotId}`, expiresAt });
    return id;
  }

  return {
    findRequest,
    readRequestSource,

    /** @returns the ID of the waiting restore, which can be one that this request repeats. */
    async requestRestore(newRow: NewRestoreRow, by: RestoreRequester, secrets: RestoreSecrets, tx: Tx) {
      const repeatedRequest = await approvals.findRepeatedRequest(
        by.caller,
        requestedOperations.restore,
        async ({ basis }) => isSameRestore(await store.find(basis), newRow, secrets),
      );
      const id = repeatedRequest?.basis ?? (await addWaitingRestore(newRow, by, tx));
      jobs.typedSecrets.set(id, secrets);
      return id;
    },

    /** @returns undefined if the restore doesn't wait for approval. */
    async checkMayApprove(restore: RestoreRecord, viewer: Caller): Promise<boolean | undefined> {
      const source = await readRequestSource(restore);
      return source === null ? undefined : findApprovalRefusal({ ...restore, source }, viewer) === null;
    },

    /** Starts exactly the requested restore. */
    async approveAndPrepareRestore(restore: RestoreRecord, approver: Caller, tx: Tx): Promise<PreparedJob> {
      const { id, snapshotId } = restore;
      if (restore.state !== "waiting") throw createNotWaitingError();
      const refusal = findApprovalRefusal(
        { ...restore, source: await snapshots.readScope(snapshotId) },
        approver,
      );
      if (refusal !== null) throw new AppError(refusal.lacksRole ? "forbidden" : "conflict", refusal.text);
      await approvals.markApproved(await findRequest(id), approver, tx);
      if ((await snapshots.openArchive(snapshotId)).sha256 !== restore.archiveSha256)
        throw createConflictError("The archive has changed since the request.");
      await newRows.assertNoOtherWriter(restore.clusterId ?? "", restore.datacenter, tx);
      const started = await store.update(
        id,
        { state: "running", phase: "checking", runner: deps.runner },
        tx,
      );
      const text = `${approver.name} approved the request by ${restore.byName}`;
      const at = new Date(clock.nowMs());
      await store.addEvent({ restoreId: id, at, kind: "step", step: "approval", text }, tx);
      const secrets = jobs.typedSecrets.get(id) ?? { token: undefined, tokenAfter: undefined };
      return { id, start: jobs.createStarter(started, secrets) };
    },

    /** Declines or withdraws the request for a restore. */
    async endRestoreRequest(
      id: string,
      end: Parameters<ApprovalService["endRequest"]>[1],
      tx: Tx,
    ): Promise<void> {
      const request = await findRequest(id);
      const isEnded =
        request !== null && isRequestWaiting(request) && (await approvals.endRequest(request, end, tx));
      if (!isEnded) throw createNotWaitingError();
    },
  };
}
