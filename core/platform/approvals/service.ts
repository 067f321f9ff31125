import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import type { OperationRunContext, Tx } from "#core/engine/db/index.ts";
import { encryptedColumns } from "#core/kernel/encryption/encrypted-columns.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import { AppError, createConflictError, nullIfNotFound } from "#core/kernel/errors.ts";
import { newApprovalId } from "#core/kernel/ids.ts";
import {
  type Caller,
  findCallerUserId,
  type OperationTarget,
  type RequestContext,
} from "#core/kernel/operations/operation.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { createDatacenterLabeler, insertDatacenterLabel } from "#core/kernel/text/datacenter-label.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import {
  evaluateAccess,
  isPartlyInReach,
  type Reach,
  type UserView,
} from "#core/platform/access/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { describeRequestPublicly, getApprovalScopes, toRequestTarget } from "./audience.ts";
import type { ApprovalList } from "./contract.ts";
import { findPlanId, type PlanApprovalRequest, type RequestedPlan, shownInput } from "./plan-requests.ts";
import { type RequestDetails, storedDetails } from "./request-details.ts";
import type { ApprovalRecord, ApprovalStore } from "./store.ts";

const storedInput = defineStoredJson("a change that waits for approval", z.looseObject({}));

/** What a change does. `text`: as a part of a sentence, "disable the schedule"; null: it needs no approval. */
export type ChangeEffect = {
  text: string | null;
  /** The state at the time of the request. */
  state: string;
};

/** The requested operation. */
export type ApprovalChangeRequest = {
  operation: string;
  input: object;
  clusterId: string;
  datacenter: string | null;
  /** Other scopes that it affects: "2 more clusters". */
  alsoIn?: string | null;
  /**
   * Skip the approval if no other user could give it. Otherwise, a single administrator could never disable approvals.
   */
  skipWithoutApprover?: boolean;
  details?: RequestDetails;
} & ChangeEffect;
/** Older requests are probably no longer wanted. */
const validMs = 7 * 24 * 3_600_000;
const inputContext = encryptedColumns.Approval.sealedInput;
const settingsChangedText = "The settings have changed since this was requested.";
export const createSettingsChangedError = (): AppError =>
  createConflictError(`${settingsChangedText} Decline it and make the change again.`);
export const createDecidedError = (): AppError =>
  createConflictError("This request is no longer waiting for approval.");
/** The current settings, by the keys in the `versions` of a request. */
type SettingVersionReader = () => Promise<ReadonlyMap<string, { updatedAt: string }>>;
type RequestTarget = Pick<ApprovalChangeRequest, "operation" | "clusterId" | "datacenter">;
export type ApprovalService = ReturnType<typeof createApprovalService>;

/** Holds changes until another user approves them. */
export function createApprovalService(deps: {
  store: ApprovalStore;
  clusters: Pick<ClusterService, "readNames" | "get">;
  box: SecretBox;
  clock: Clock;
  listUsers: () => Promise<Pick<UserView, "id" | "grants" | "disabledAt">[]>;
  /** The permission that an operation requires. */
  getRequiredPermission: (operation: string) => Permission;
  /** @returns null if the plan of a partial restore is gone or was used. */
  findPlan: (id: string) => Promise<RequestedPlan | null>;
  /** Runs an operation as the given caller, with `claim` as the first step of its transaction. */
  perform: (
    operation: string,
    caller: Caller,
    input: object,
    request: RequestContext,
    claim: (tx: Tx) => Promise<void>,
  ) => Promise<unknown>;
}) {
  const { store, clusters, box, clock } = deps;
  const getExpiryCutoff = () => new Date(clock.nowMs() - validMs);

  async function findPendingRequest(id: string): Promise<ApprovalRecord | null> {
    const record = await store.find(id);
    return record === null || record.at < getExpiryCutoff() ? null : record;
  }

  async function requirePendingRequest(id: string): Promise<ApprovalRecord> {
    const record = await findPendingRequest(id);
    if (record === null) throw createDecidedError();
    return record;
  }

  /** Of two decisions, only one can remove the request. An approval whose change fails puts it back with its rollback. */
  async function claimRequest(record: ApprovalRecord, tx?: Tx): Promise<void> {
    if (!(await store.remove(record, tx))) throw createDecidedError();
  }

  const getRequiredAccess = (change: RequestTarget) => ({
    permission: deps.getRequiredPermission(change.operation),
    places: getApprovalScopes(change),
  });

  /** @returns why the caller can't make the requested change; null: they can. */
  function findRefusalReason(caller: Caller, change: RequestTarget): string | null {
    const { permission, places: scopes } = getRequiredAccess(change);
    const verdict = caller.kind === "system" ? null : evaluateAccess(caller, permission, scopes);
    return verdict?.allowed === false ? verdict.reason : null;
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
    const { permission, places: scopes } = getRequiredAccess(change);
    return (await deps.listUsers()).some(
      ({ id, grants, disabledAt }) =>
        id !== findCallerUserId(caller) &&
        disabledAt === null &&
        evaluateAccess({ grants }, permission, scopes).allowed,
    );
  }

  /** A second attempt can have another reason, such as the address of another CI job. */
  function hasSameInput(record: ApprovalRecord, input: object): boolean {
    const [stored, repeated] = [decryptInput(record), JSON.stringify(input)].map((json) => ({
      ...storedInput.read(json),
      reason: null,
      requestDetails: null,
    }));
    return isDeepStrictEqual(stored, repeated);
  }

  /**
   * @returns the waiting request that this one repeats.
   * @throws AppError `conflict` if its plan has another request, which would outlive the decline of this one.
   */
  async function findRepeatedRequest(change: ApprovalChangeRequest, caller: Caller) {
    const similarRequests = (await store.list(getExpiryCutoff())).filter(
      ({ operation, state }) => operation === change.operation && state === change.state,
    );
    const repeatedRequest = similarRequests.find(
      (record) =>
        record.byUserId === findCallerUserId(caller) &&
        record.byName === caller.name &&
        hasSameInput(record, change.input),
    );
    const [otherRequest] = similarRequests;
    if (repeatedRequest === undefined && otherRequest !== undefined && findPlanId(change) !== null)
      throw createConflictError(
        `This plan already waits for approval, with a request by ${otherRequest.byName}. To change the request, withdraw or decline it first.`,
      );
    return repeatedRequest ?? null;
  }

  /**
   * Stores a request, unless the same one waits. Its input is encrypted, because it can contain a token or a key.
   * @returns its ID.
   */
  async function createApprovalRequest(
    { caller, subject, tx }: OperationRunContext,
    change: ApprovalChangeRequest,
  ): Promise<string> {
    const { operation, clusterId, datacenter, state, alsoIn } = change;
    const { name } = await clusters.get(clusterId);
    // The log must not say that the change was made.
    subject.action = `${subject.action}.request`;
    const repeatedRequest = await findRepeatedRequest(change, caller);
    const id = repeatedRequest?.id ?? newApprovalId();
    // The approval's entry has this ID as its target, which links the two in the audit log.
    subject.correlationId = id;
    if (repeatedRequest !== null) return id;
    const by = { byUserId: findCallerUserId(caller), byName: caller.name, at: new Date(clock.nowMs()) };
    const text = `${change.text} (${datacenter ?? "all datacenters"} in ${name}${alsoIn ? ` and ${alsoIn}` : ""})`;
    const input = {
      inputJson: "null",
      sealedInput: box.encrypt(
        JSON.stringify({ ...change.input, requestDetails: change.details }),
        inputContext(id),
      ),
    };
    await store.removeBefore(getExpiryCutoff(), tx);
    await store.create({ id, operation, clusterId, datacenter, state, text, ...by, ...input }, tx);
    return id;
  }

  const decryptInput = ({ id, inputJson, sealedInput }: ApprovalRecord): string =>
    sealedInput === null ? inputJson : box.decrypt(sealedInput, inputContext(id));

  /** A request with an unreadable input is still listed, so that users can decline it. */
  function readShownInput(record: ApprovalRecord): Pick<PlanApprovalRequest, "reason" | "accepted"> {
    try {
      return shownInput.read(decryptInput(record));
    } catch {
      return { reason: "", accepted: [] };
    }
  }

  /** @returns undefined if the request has none, or its input is unreadable. */
  function readDetails(record: ApprovalRecord): RequestDetails | undefined {
    try {
      return storedDetails.read(decryptInput(record)).requestDetails;
    } catch {
      return undefined;
    }
  }

  /** @returns what a list adds for the request of a partial restore. null: its plan was used, so nothing waits. */
  async function describePlanRequest(record: ApprovalRecord, planId: string, caller: Caller) {
    const plan = await deps.findPlan(planId);
    if (plan === null) return null;
    const canRead = caller.kind === "system" || evaluateAccess(caller, "restore.read", plan.scopes).allowed;
    return {
      recoveryId: planId,
      expiresAt: new Date(Math.min(plan.expiresAt.getTime(), record.at.getTime() + validMs)).toISOString(),
      ...(canRead && { reason: readShownInput(record).reason }),
    };
  }

  /** @returns null if the request can still be approved, as far as that is known without making its change. */
  async function explainOutdated(
    record: ApprovalRecord,
    readVersions: SettingVersionReader,
  ): Promise<string | null> {
    const planId = findPlanId(record);
    const plan = planId === null ? null : await deps.findPlan(planId);
    // It has already ended as expired.
    if (plan !== null && plan.expiresAt.getTime() <= clock.nowMs()) return null;
    const cluster = await clusters.get(record.clusterId).catch(nullIfNotFound);
    if (cluster === null) return "The cluster was removed.";
    if (cluster.restoreApproval !== "second-person") return "The cluster no longer requires approval.";
    if (planId !== null) return plan?.outdatedText ?? null;
    for (const [key, version] of Object.entries(readDetails(record)?.versions ?? {}))
      if (((await readVersions()).get(key)?.updatedAt ?? null) !== version) return settingsChangedText;
    return null;
  }

  return {
    findPendingRequest,
    mustWaitForApprover,
    createApprovalRequest,

    /**
     * For an action that knows its own effect. Changes of settings are judged by `core/monitoring/protection`.
     * @returns the ID of the waiting request; null: the change can be made now.
     * @throws AppError `conflict` if the state has changed since the request.
     */
    async requestApprovalIfRequired(
      context: OperationRunContext,
      change: ApprovalChangeRequest,
    ): Promise<string | null> {
      const { caller } = context;
      const approved = context.request.cause?.kind === "approval" ? context.request.cause : null;
      if (approved !== null && approved.state !== change.state) throw createSettingsChangedError();
      if (caller.kind === "system" || change.text === null || approved !== null) return null;
      if ((await clusters.get(change.clusterId)).restoreApproval !== "second-person") return null;
      return (await mustWaitForApprover(change, caller)) ? createApprovalRequest(context, change) : null;
    },

    async list(reach: Reach, caller: Caller): Promise<ApprovalList> {
      const waitingRequests = (await store.list(getExpiryCutoff())).filter((pendingRequest) =>
        isPartlyInReach(reach, pendingRequest),
      );
      const names = await clusters.readNames();
      const formatDatacenter = createDatacenterLabeler([...names.keys()].map((clusterId) => ({ clusterId })));
      const addDatacenterLabel = (text: string, clusterId: string, datacenter: string | null): string => {
        if (datacenter === null) return text;
        const dc = { clusterId, clusterName: names.get(clusterId) ?? clusterId, datacenter };
        return insertDatacenterLabel(text, dc, formatDatacenter(dc));
      };
      const rows: ApprovalList["waiting"] = [];
      for (const record of waitingRequests) {
        const { id, operation, clusterId, datacenter, text, byUserId, byName, at } = record;
        const planId = findPlanId(record);
        const planFields = planId === null ? {} : await describePlanRequest(record, planId, caller);
        if (planFields === null) continue;
        const mayDecide = findRefusalReason(caller, record) === null;
        rows.push({
          id,
          clusterId,
          clusterName: names.get(clusterId) ?? clusterId,
          datacenter,
          ...getRequiredAccess(record),
          text: mayDecide
            ? addDatacenterLabel(text, clusterId, datacenter)
            : describeRequestPublicly({ operation, text }),
          byName,
          at: at.toISOString(),
          expiresAt: new Date(at.getTime() + validMs).toISOString(),
          isOwn: byUserId !== null && byUserId === findCallerUserId(caller),
          change: mayDecide ? readDetails(record) : undefined,
          ...planFields,
        });
      }
      return { waiting: rows };
    },

    /** The stored requests for these plans, newest first. The caller checks who can read the plans. */
    async listPlanRequests(planIds: readonly string[]): Promise<PlanApprovalRequest[]> {
      const records = planIds.length === 0 ? [] : await store.list(getExpiryCutoff());
      return records
        .filter((record) => planIds.includes(findPlanId(record) ?? ""))
        .map((record) => {
          const { id, state: planId, byUserId, byName, at } = record;
          return { id, planId, byUserId, byName, at, ...readShownInput(record) };
        });
    },

    /** Makes the requested change. @throws AppError `forbidden` for the user who requested it. */
    async approveAndExecute(
      id: string,
      context: Pick<OperationRunContext, "caller" | "request">,
    ): Promise<void> {
      const { caller } = context;
      const record = await requirePendingRequest(id);
      const { operation, byUserId, state } = record;
      if (caller.kind === "token")
        throw new AppError({
          code: "forbidden",
          userMessage: "Only a user can approve this, not an API token.",
        });
      if (byUserId !== null && byUserId === findCallerUserId(caller))
        throw new AppError({
          code: "forbidden",
          userMessage: "You can't approve your own request.",
        });
      const { requestDetails: _, ...input } = storedInput.read(decryptInput(record));
      const request: RequestContext = { ...context.request, cause: { kind: "approval", state } };
      await deps.perform(operation, caller, input, request, (tx) => claimRequest(record, tx));
    },

    /** @throws AppError `forbidden` for users who don't have the permission for the change either. */
    async decline(id: string, caller: Caller): Promise<void> {
      const record = await requirePendingRequest(id);
      const reason = findRefusalReason(caller, record);
      if (reason !== null) throw new AppError({ code: "forbidden", userMessage: `${reason}.` });
      await claimRequest(record);
    },

    /** @returns the requests that nobody can approve any more, each with a function that removes it. */
    async listOutdatedRequests(readVersions: SettingVersionReader) {
      const outdatedRequests = [];
      for (const record of await store.list(getExpiryCutoff())) {
        const reason = await explainOutdated(record, readVersions);
        if (reason !== null)
          outdatedRequests.push({
            target: toRequestTarget(record),
            reason,
            remove: (tx: Tx) => store.remove(record, tx),
          });
      }
      return outdatedRequests;
    },

    /** Includes the requests of the user's API tokens. @returns their targets for the audit log. */
    async declineRequestsOfUser(userId: string, tx: Tx): Promise<OperationTarget[]> {
      const records = (await store.list(getExpiryCutoff())).filter(({ byUserId }) => byUserId === userId);
      for (const record of records) await store.remove(record, tx);
      return records.map(toRequestTarget);
    },
  };
}
