import type { Tx } from "#core/engine/db/index.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { ApprovalRecord, RequestEnd, WaitingRequest } from "./store.ts";

/** `change`: of settings, or another action that only has its input, such as a silence. */
export type RequestKindName = "change" | "plan" | "restore";

type RequestKind = {
  /** Whether the operations of `/approvals` list and decide it. A full restore has its own. */
  isListed: boolean;
  /** Whether its basis is a plan, which has a page and only one request. The request stays listed after the plan's expiry. */
  hasPlan: boolean;
};

const requestKinds: Record<RequestKindName, RequestKind> = {
  change: { isListed: true, hasPlan: false },
  plan: { isListed: true, hasPlan: true },
  restore: { isListed: false, hasPlan: false },
};

export const getRequestKind = (request: Pick<ApprovalRecord, "operation">): RequestKind =>
  requestKinds[getRequestKindName(request)];

/** What only the feature of a request knows. */
export type RequestHandlers = {
  /** @returns what has happened since the request that keeps it from being approved, or null. */
  explainOutdated(request: WaitingRequest): Promise<string | null>;
  /** Ends a row that has waited with a request that wasn't approved, and writes the audit entry if no user did it. */
  endWithRequest?(request: WaitingRequest, end: RequestEnd, tx: Tx): Promise<void>;
};

export const requestedOperations = { plan: "recoveries.apply", restore: "restores.request" } as const;

export function getRequestKindName({ operation }: Pick<ApprovalRecord, "operation">): RequestKindName {
  if (operation === requestedOperations.plan) return "plan";
  return operation === requestedOperations.restore ? "restore" : "change";
}

/** Older requests are probably no longer wanted. */
export const requestValidMs = 7 * dayMs;
/** If the clock was set back further than this, the age of a request is unknown. */
const clockSlackMs = 60_000;

export const isRequestExpired = ({ at, expiresAt }: WaitingRequest, nowMs: number): boolean =>
  nowMs >= expiresAt.getTime() || nowMs < at.getTime() - clockSlackMs;

/** A request that has expired with its plan stays listed for its week, so that users can still decline it. */
export function isRequestOver(request: WaitingRequest, nowMs: number): boolean {
  const expiresAt = getRequestKind(request).hasPlan
    ? new Date(request.at.getTime() + requestValidMs)
    : request.expiresAt;
  return isRequestExpired({ ...request, expiresAt }, nowMs);
}
