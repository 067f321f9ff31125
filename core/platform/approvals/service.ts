import type { Database, OperationRunContext, Tx } from "#core/engine/db/index.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import { AppError, createConflictError, createNotFoundError, nullIfNotFound } from "#core/kernel/errors.ts";
import { newApprovalId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Caller, findCallerUserId, type RequestContext } from "#core/kernel/operations/operation.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { pickScope, type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  evaluateAccess,
  isPartlyInReach,
  type Reach,
  type UserView,
} from "#core/platform/access/contract.ts";
import { type AuditService, createSystemSubject } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { getApprovalScopes, toRequestTarget } from "./audience.ts";
import { type ApprovalList, shownChange } from "./contract.ts";
import {
  getRequestKind,
  getRequestKindName,
  isRequestExpired,
  isRequestOver,
  type RequestHandlers,
  type RequestKindName,
  requestValidMs,
} from "./kinds.ts";
import { toListedRequest } from "./list.ts";
import type { RequestDetails } from "./request-details.ts";
import { createRequestInputs } from "./request-input.ts";
import {
  explainLostAccess,
  explainWrongApprover,
  isOwnRequest,
  isRequestedBy,
  type RequesterDeps,
  toRequester,
} from "./requester.ts";
import {
  type ApprovalRecord,
  createApprovalStore,
  isRequestWaiting,
  type RequestEnd,
  type WaitingRequest,
} from "./store.ts";

/** What a change does. `text`: as a part of a sentence, "disable the schedule"; null: it needs no approval. */
export type ChangeEffect = {
  text: string | null;
  /** An approval only applies while this is the same. */
  basis: string;
};

/** The requested operation. */
export type ApprovalChangeRequest = ChangeEffect & {
  operation: string;
  /** null: its feature stores it. */
  input: object | null;
  clusterId: string;
  datacenter: string | null;
  /** Other scopes that it affects: "2 more clusters". */
  alsoIn?: string | null;
  /**
   * Skip the approval if no other user could give it. Otherwise, a single administrator could never disable approvals.
   */
  skipWithoutApprover?: boolean;
  details?: RequestDetails;
  reason?: string;
  /** One folder in each line. It replaces its caller's other request for the same ones. */
  revertedFolder?: string | null;
  /** Default: after a week. */
  expiresAt?: Date;
  /** What the requester needs, if that is more than the operation's permission for its target. */
  access?: { permission: Permission; scopes: Scope[] };
};
type RequestTarget = Pick<ApprovalChangeRequest, "operation" | "clusterId" | "datacenter">;
type Requesting = Pick<OperationRunContext, "caller" | "subject" | "tx">;

export type ApprovalDeps = RequesterDeps & {
  db: Database;
  audit: Pick<AuditService, "write">;
  clusters: Pick<ClusterService, "readNames" | "get">;
  box: SecretBox;
  clock: Clock;
  log: Logger;
  listUsers: () => Promise<Pick<UserView, "id" | "grants" | "disabledAt">[]>;
  /** Runs an operation as the given caller, with `claim` as the first step of its transaction. */
  perform: (
    operation: string,
    caller: Caller,
    input: object,
    request: RequestContext,
    claim: (tx: Tx) => Promise<void>,
  ) => Promise<unknown>;
};
export type ApprovalService = ReturnType<typeof createApprovalService>;

const checkEveryMs = 30_000;
const describeOutdated = (cause: string): string => `The request is outdated. ${cause}`;
const createDecidedError = (): AppError =>
  createConflictError("This request is no longer waiting for approval.");

/** @throws AppError `conflict` if an approved operation would do something else than its request says. */
export function assertMatchesApproval({ cause }: RequestContext, basis: string): void {
  if (cause?.kind === "approval" && cause.basis !== basis)
    throw createConflictError(
      "This change would now have another effect than was requested. Decline it and make the change again.",
    );
}

/** Stores, repeats, ends and lists the requests of all kinds. */
export function createApprovalService(deps: ApprovalDeps) {
  const { db, clusters, clock } = deps;
  const store = createApprovalStore(db);
  const inputs = createRequestInputs(deps.box);
  const kinds: Partial<Record<RequestKindName, RequestHandlers>> = {};
  const checks = createRounds(() => endUnusableRequests(), {
    name: "restore requests",
    everyMs: checkEveryMs,
    firstAfterMs: 0,
    log: deps.log,
    failure: "requests for approval could not be checked",
  });

  const listOpenRequests = async (): Promise<WaitingRequest[]> =>
    (await store.listWaiting()).filter((request) => !isRequestExpired(request, clock.nowMs()));

  /** Full restores have operations of their own. @throws AppError `not_found`, or `conflict` if it was decided. */
  async function requireListedRequest(id: string): Promise<WaitingRequest> {
    const record = await store.find(id);
    if (record === null || record.state === "expired" || !getRequestKind(record).isListed)
      throw createNotFoundError("request");
    if (!isRequestWaiting(record)) throw createDecidedError();
    if (isRequestOver(record, clock.nowMs())) throw createNotFoundError("request");
    return record;
  }

  /** @returns null if it can still be approved, as far as that is known without making its change, or has expired. */
  async function explainOutdated(request: WaitingRequest): Promise<string | null> {
    if (isRequestExpired(request, clock.nowMs())) return null;
    const cluster = await clusters.get(request.clusterId).catch(nullIfNotFound);
    if (cluster === null) return "The cluster was removed.";
    if (cluster.restoreApproval !== "second-person") return "The cluster no longer requires approval.";
    const cause = await kinds[getRequestKindName(request)]?.explainOutdated(request);
    return cause ?? explainLostAccess(deps, request);
  }

  /** Of two ends, only one can change the row. @param by null: no user ended it. @returns whether this one did. */
  async function endRequest(
    request: WaitingRequest,
    { state, by, reason }: { state: RequestEnd["state"]; by: Caller | null; reason: string | null },
    tx: Tx,
  ): Promise<boolean> {
    const ender = { endedByUserId: by && findCallerUserId(by), endedByName: by?.name ?? null };
    const end = { state, ...ender, endedAt: new Date(clock.nowMs()), endReason: reason };
    if (!(await store.end(request.id, end, tx))) return false;
    const endWithRequest = kinds[getRequestKindName(request)]?.endWithRequest;
    if (endWithRequest !== undefined && state !== "approved") await endWithRequest(request, end, tx);
    else if (state === "outdated") {
      const decline = {
        action: "approval.decline",
        by: "Snapkeep",
        target: toRequestTarget(request),
        reason,
      };
      await deps.audit.write(createSystemSubject(decline), "ok", null, tx);
    }
    return true;
  }

  async function endUnusableRequests(openTx?: Tx): Promise<void> {
    for (const request of await store.listWaiting()) {
      const cause = await explainOutdated(request);
      if (cause === null && !isRequestOver(request, clock.nowMs())) continue;
      const reason = cause && describeOutdated(cause);
      const end = (tx: Tx) =>
        endRequest(request, { state: cause ? "outdated" : "expired", by: null, reason }, tx);
      await (openTx === undefined ? db.transaction(end) : end(openTx));
    }
  }

  /** Call it in the transaction of the change, so that a change that fails leaves the request. */
  async function markApproved(record: ApprovalRecord | null, by: Caller, tx: Tx): Promise<void> {
    if (record === null || !isRequestWaiting(record)) throw createDecidedError();
    if (isRequestExpired(record, clock.nowMs()))
      throw createConflictError("The request has expired. Submit a new one.");
    const cause = await explainOutdated(record);
    if (cause !== null) throw createConflictError(describeOutdated(cause));
    if (!(await endRequest(record, { state: "approved", by, reason: null }, tx))) throw createDecidedError();
  }

  /**
   * Whether a change that needs approval waits for it. A user with a one-time password counts as an approver, or
   * resetting that user's password would be enough to act without approval.
   */
  async function mustWaitForApprover(
    change: RequestTarget & Pick<ApprovalChangeRequest, "skipWithoutApprover">,
    caller: Caller,
  ): Promise<boolean> {
    if (change.skipWithoutApprover !== true) return true;
    const permission = deps.getRequiredPermission(change.operation);
    return (await deps.listUsers()).some(
      ({ id, grants, disabledAt }) =>
        id !== findCallerUserId(caller) &&
        disabledAt === null &&
        evaluateAccess({ grants }, permission, getApprovalScopes(change)).allowed,
    );
  }

  /** @returns the caller's waiting request that a new one repeats. */
  async function findRepeatedRequest(
    caller: Caller,
    operation: string,
    isSame: (request: WaitingRequest) => boolean | Promise<boolean>,
  ): Promise<WaitingRequest | null> {
    for (const request of await listOpenRequests())
      if (request.operation === operation && isRequestedBy(request, caller) && (await isSame(request)))
        return request;
    return null;
  }

  /** @throws AppError `conflict` if its plan has another request, which would outlive the decline of this one. */
  async function addRequest(
    { caller, subject, tx }: Requesting,
    change: ApprovalChangeRequest,
  ): Promise<string> {
    const {
      operation,
      clusterId,
      datacenter,
      basis,
      alsoIn,
      input,
      reason = "",
      revertedFolder = null,
    } = change;
    for (const other of await listOpenRequests()) {
      if (getRequestKind(change).hasPlan && other.basis === basis)
        throw createConflictError(
          `This plan already waits for approval, with a request by ${other.byName}. To change the request, withdraw or decline it first.`,
        );
      const isSameFolder =
        revertedFolder !== null &&
        other.revertedFolder === revertedFolder &&
        toScopeKey(other) === toScopeKey(change);
      if (isSameFolder && isRequestedBy(other, caller)) {
        const reason = describeOutdated("A newer request for this folder has replaced it.");
        await endRequest(other, { state: "outdated", by: null, reason }, tx);
      }
    }
    const id = newApprovalId();
    const { name } = await clusters.get(clusterId);
    await store.create(
      {
        ...{ id, state: "waiting", operation, basis, clusterId, datacenter, revertedFolder, reason },
        sealedInput: input && inputs.encrypt(id, input, change.details),
        text: `${change.text} (${datacenter ?? "all datacenters"} in ${name}${alsoIn ? ` and ${alsoIn}` : ""})`,
        ...toRequester(caller),
        byName: caller.name,
        accessJson: JSON.stringify(change.access ?? { scopes: subject.target.scopes?.map(pickScope) }),
        at: new Date(clock.nowMs()),
        expiresAt: change.expiresAt ?? new Date(clock.nowMs() + requestValidMs),
      },
      tx,
    );
    return id;
  }

  /** Turns the running operation into a request, unless the same one waits. @returns its ID. */
  async function createApprovalRequest(context: Requesting, change: ApprovalChangeRequest): Promise<string> {
    const { caller, subject } = context;
    // The log must not say that the change was made.
    subject.action = `${subject.action}.request`;
    const repeatedRequest = await findRepeatedRequest(
      caller,
      change.operation,
      (request) => request.basis === change.basis && inputs.isSame(request, change.input ?? {}),
    );
    // The approval's entry has this ID as its target, which links the two in the audit log.
    subject.correlationId = repeatedRequest?.id ?? (await addRequest(context, change));
    return subject.correlationId;
  }

  return {
    requireListedRequest,
    mustWaitForApprover,
    findRepeatedRequest,
    addRequest,
    createApprovalRequest,
    markApproved,
    endRequest,
    endUnusableRequests,
    loadRequests: store.loadRequests,
    readShownInput: inputs.readShown,
    start: checks.start,
    stop: checks.stop,

    addKind(name: RequestKindName, kind: RequestHandlers): void {
      kinds[name] = kind;
    },

    findRequestState: async (id: string) => (await store.find(id))?.state ?? null,
    /** The requests that can be approved, without those for full restores. */
    listOpenChanges: async (): Promise<WaitingRequest[]> =>
      (await listOpenRequests()).filter((request) => getRequestKind(request).isListed),

    /**
     * For an action that knows its own effect. Changes of settings are judged by `core/monitoring/protection`.
     * @returns the ID of the waiting request; null: the change can be made now.
     * @throws AppError `conflict` if the effect has changed since the request.
     */
    async requestApprovalIfRequired(
      context: OperationRunContext,
      change: ApprovalChangeRequest,
    ): Promise<string | null> {
      const { caller, request } = context;
      assertMatchesApproval(request, change.basis);
      if (caller.kind === "system" || change.text === null || request.cause?.kind === "approval") return null;
      if ((await clusters.get(change.clusterId)).restoreApproval !== "second-person") return null;
      return (await mustWaitForApprover(change, caller)) ? createApprovalRequest(context, change) : null;
    },

    async list(reach: Reach, caller: Caller): Promise<ApprovalList> {
      const clusterNames = await clusters.readNames();
      const waiting: ApprovalList["waiting"] = [];
      for (const request of await store.listWaiting()) {
        if (!getRequestKind(request).isListed || !isPartlyInReach(reach, request)) continue;
        if (isRequestOver(request, clock.nowMs()) || (await explainOutdated(request)) !== null) continue;
        const permission = deps.getRequiredPermission(request.operation);
        const change = shownChange.safeParse(inputs.readShown(request).requestDetails).data;
        waiting.push(toListedRequest({ ...request, permission, change }, caller, clusterNames));
      }
      const declined = (await store.listDeclinedSince(new Date(clock.nowMs() - dayMs)))
        .filter((request) => getRequestKindName(request) === "change" && isRequestedBy(request, caller))
        .map(({ id, text, endedByName, endReason }) => ({
          id,
          text,
          byName: endedByName,
          reason: endReason,
        }));
      return { waiting, declined };
    },

    /** Makes the requested change. @throws AppError `forbidden` for the user who requested it. */
    async approveAndExecute(
      id: string,
      { caller, request }: Pick<OperationRunContext, "caller" | "request">,
    ): Promise<void> {
      const record = await requireListedRequest(id);
      const refusal = explainWrongApprover(record, caller);
      if (refusal !== null) throw new AppError("forbidden", refusal);
      const cause = { kind: "approval", basis: record.basis } as const;
      await deps.perform(record.operation, caller, inputs.decrypt(record), { ...request, cause }, (tx) =>
        markApproved(record, caller, tx),
      );
    },

    /** @throws AppError `forbidden` for users who don't have the permission for the change either. */
    async decline(id: string, by: Caller, reason: string | null = null): Promise<void> {
      const request = await requireListedRequest(id);
      const permission = deps.getRequiredPermission(request.operation);
      const access = by.kind === "system" ? null : evaluateAccess(by, permission, getApprovalScopes(request));
      if (access?.allowed === false) throw new AppError("forbidden", `${access.reason}.`);
      const state = isOwnRequest(request, by) || isRequestedBy(request, by) ? "withdrawn" : "declined";
      if (!(await db.transaction((tx) => endRequest(request, { state, by, reason }, tx))))
        throw createDecidedError();
    },
  };
}
