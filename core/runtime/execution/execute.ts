import type { z } from "zod";
import {
  type Database,
  type OperationRunContext,
  type Tx,
  toDatabaseFullError,
  toVanishedRowError,
} from "#core/engine/db/index.ts";
import { AppError, createNotFoundError, revealServerMessage, toAppError } from "#core/kernel/errors.ts";
import { newCorrelationId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { toAuditChanges } from "#core/kernel/operations/audit-changes.ts";
import { toFixedError } from "#core/kernel/operations/fixed-error.ts";
import type { ConcurrencyLimiter } from "#core/kernel/operations/limits.ts";
import {
  type AuditedAction,
  type Caller,
  getRateLimitKey,
  isSafeToPrefetch,
  type Operation,
  type OperationTarget,
  type RequestContext,
} from "#core/kernel/operations/operation.ts";
import { parseInput } from "#core/kernel/operations/parse-input.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { listUnknownFields, refuseUnknownFields } from "#core/kernel/operations/unknown-fields.ts";
import {
  type AccessDecision,
  canReadExternalErrorTexts,
  computeReach,
  evaluateAccess,
  permissionsOfRole,
  type Reach,
} from "#core/platform/access/contract.ts";
import {
  findConfiningFolders,
  findFolderCallerId,
  findSessionPolicyError,
} from "#core/platform/access/index.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import type { LogFailure } from "./failure-log.ts";
import type { RefusalSummarizer, RefusedRequest } from "./refusal-summarizer.ts";
import { runOrJoinQueuedRun } from "./run-shared.ts";

// biome-ignore lint/suspicious/noExplicitAny: the registry holds operations of every input and output.
export type AnyOperation = Operation<any, any, OperationRunContext>;

type Deps = {
  db: Database;
  audit: AuditService;
  log: Logger;
  logFailure: LogFailure;
  limits: ConcurrencyLimiter;
  /** If unset, each refusal has its own entry. */
  repeats?: Pick<RefusalSummarizer, "count">;
  /** Collects functions to run after the commit, if the operation is part of a larger transaction. */
  later?: (work: () => unknown) => void;
};

/**
 * Runs every operation: validates the input, loads the target, checks permissions, records the intent, runs, records
 * the outcome, and converts errors. Pages and APIs call only this.
 * @throws AppError for any error, logged by the level of its code
 */
export function createExecute(deps: Deps) {
  const { log } = deps;

  return async function execute<Op extends AnyOperation>(
    operation: Op,
    caller: Caller | null,
    input: unknown,
    request: RequestContext,
  ): Promise<z.output<Op["output"]>> {
    const startedMs = performance.now();
    try {
      if (request.isAhead === true && !isSafeToPrefetch(operation)) throw createNotPreloadableError();
      const output = await authorizeAndRunOperation(
        request.isAhead === true ? skipRefusalEntries(deps) : deps,
        operation,
        {
          caller: requireCaller(caller),
          raw: input,
          request,
        },
      );
      const durationMs = Math.round(performance.now() - startedMs);
      const level = operation.audit === "none" || operation.audit === "read" ? "debug" : "info";
      log[level]({ operation: operation.name, requestId: request.requestId, durationMs }, "done");
      return output;
    } catch (error) {
      const about = { operation: operation.name, requestId: request.requestId };
      const failure = toDatabaseFullError(error) ?? toAppError(error);
      const forCaller =
        caller !== null && canReadExternalErrorTexts(caller) ? revealServerMessage(failure) : failure;
      // The page repeats the request if allowed, and that is logged.
      if (request.isAhead === true) throw forCaller;
      throw deps.logFailure(forCaller, about, "request rejected or failed");
    }
  };
}

/** The same operation, with a step that commits or rolls back together with it. */
export const prependStep = <Op extends AnyOperation>(operation: Op, step: (tx: Tx) => Promise<void>): Op => ({
  ...operation,
  run: async (context, input) => {
    await step(context.tx);
    return operation.run(context, input);
  },
});

const createNotPreloadableError = () =>
  new AppError("forbidden", "This can't be loaded together with a page.");

const createForbiddenError = (reason: string) => new AppError("forbidden", `${reason}.`);

/** A preloaded operation would only write entries for refusals, and those are skipped. */
const skipRefusalEntries = (deps: Deps): Deps => ({ ...deps, repeats: { count: () => null } });

/** Records a request that had no effect. */
async function writeRefusal(
  { audit, repeats }: Pick<Deps, "audit" | "repeats">,
  refusal: RefusedRequest,
): Promise<void> {
  const detail = repeats === undefined ? refusal.detail : repeats.count(refusal);
  if (detail !== null) await audit.write(refusal.subject, refusal.outcome, detail);
}

function requireCaller(caller: Caller | null): Caller {
  if (caller !== null) return caller;
  throw new AppError("unauthenticated", "Sign in to continue.");
}

function createInitialSubject(
  operation: AnyOperation,
  caller: Caller | null,
  request: RequestContext,
): AuditedAction {
  return {
    action: operation.auditAction,
    caller,
    request,
    target: { id: null, label: operation.name },
    reason: null,
    correlationId: newCorrelationId(),
  };
}

function decideAccess(
  caller: Caller,
  permission: Permission | null,
  scopes: readonly Scope[] | null,
): AccessDecision {
  return caller.kind === "system" ? { allowed: true } : evaluateAccess(caller, permission, scopes);
}

function getCallerReach(caller: Caller, permission: Permission | null): Reach {
  return caller.kind === "system" || permission === null ? null : computeReach(caller, permission);
}

/** An approval runs a stored input, which an earlier version may have accepted with a field that is gone. */
const isFromApi = ({ door, cause }: RequestContext): boolean =>
  (door === "route" || door === "stream") && cause === undefined;

const isForOwnAccount = ({ name, permission }: AnyOperation, { kind }: Caller): boolean =>
  kind === "person" && permission === null && name.startsWith("account.");

const isForFolders = ({ permission }: AnyOperation): boolean =>
  permission !== null && permissionsOfRole.folder.includes(permission);

function chooseLimitedResource({ uses, permission }: AnyOperation, caller: Caller) {
  if (uses === undefined || findFolderCallerId(caller, permission) === null) return uses;
  // Beyond their limits, these callers share a snapshot, so none is refused.
  return uses === "snapshot" ? undefined : "folderRole";
}

/** A call of an operation, passed to each of its steps. */
type Call = {
  operation: AnyOperation;
  subject: AuditedAction;
  /** The context for `run` and `target`, with or without an open transaction. */
  createRunContext: (tx: Tx) => OperationRunContext;
};

async function authorizeAndRunOperation(
  deps: Deps,
  operation: AnyOperation,
  { caller, raw, request }: { caller: Caller; raw: unknown; request: RequestContext },
) {
  const subject = createInitialSubject(operation, caller, request);
  const later: (() => unknown)[] = [];
  const reach = getCallerReach(caller, operation.permission);
  const createRunContext = (tx: Tx): OperationRunContext => ({
    caller,
    request,
    correlationId: subject.correlationId,
    tx,
    subject,
    reach,
    afterCommit: (work) => later.push(work),
    changed: (before, after) => {
      subject.changes = toAuditChanges(operation.auditFields ?? [], before, after);
    },
  });
  const call: Call = { operation, subject, createRunContext };
  const policyError = findSessionPolicyError(caller, operation.signIn);
  if (policyError?.code === "unauthenticated") return auditAndThrowRefusal(deps, call, raw, policyError);
  // A caller without the permission anywhere learns nothing else, not even whether the input is valid.
  const accessInAnyScope = decideAccess(caller, operation.permission, null);
  if (!accessInAnyScope.allowed && !isForOwnAccount(operation, caller))
    return auditAndThrowRefusal(deps, call, raw, createForbiddenError(accessInAnyScope.reason));

  if (isFromApi(request)) refuseUnknownFields(listUnknownFields(operation.input, raw));
  const input: unknown = parseInput(operation.input, raw);
  subject.reason = operation.reason?.(input) ?? null;
  const resource = chooseLimitedResource(operation, caller);
  const releaseLimit =
    resource === undefined ? null : deps.limits.acquireSlot(resource, getRateLimitKey(caller));
  const runningWork: unknown[] = [];
  try {
    const target = await loadTarget(deps, call, input);
    await assertTargetAccess(deps, call, target);
    const isConfined =
      isForFolders(operation) && target.scopes?.some((scope) => findConfiningFolders(caller, scope) !== null);
    // Last, so that users only confirm an action that they are allowed to perform.
    if (policyError !== null) return await auditAndThrowRefusal(deps, call, raw, policyError);
    const output = await runAudited(deps, call, input).catch((error: unknown) => {
      throw isConfined ? toFixedError(toDatabaseFullError(error) ?? toAppError(error)) : error;
    });
    for (const work of later) deps.later === undefined ? runningWork.push(work()) : deps.later(work);
    return operation.output.parse(output);
  } finally {
    if (releaseLimit !== null) void Promise.allSettled(runningWork).then(releaseLimit);
  }
}

/** Records the denied action with its target, as far as the input contains it. */
async function auditAndThrowRefusal(
  deps: Deps,
  { operation, subject, createRunContext }: Call,
  raw: unknown,
  refusal: AppError,
): Promise<never> {
  const parsed = operation.input.safeParse(raw);
  if (parsed.success) {
    const resolveOperationTarget = async () =>
      operation.target(createRunContext(deps.db.prisma), parsed.data);
    const target = await resolveOperationTarget().catch(() => null);
    if (target !== null) subject.target = target;
  }
  await writeRefusal(deps, { subject, outcome: "denied", detail: refusal.userMessage });
  throw refusal;
}

/** Loads the target. Only the audit log distinguishes an unknown target from a forbidden one. */
async function loadTarget(
  deps: Deps,
  { operation, subject, createRunContext }: Call,
  input: unknown,
): Promise<OperationTarget> {
  try {
    const target = await operation.target(createRunContext(deps.db.prisma), input);
    subject.target = target;
    return target;
  } catch (error) {
    const failure = toAppError(error);
    if (operation.audit !== "none" && failure.code === "not_found") {
      const id = (input as { id?: unknown } | null)?.id;
      if (typeof id === "string") subject.target = { id, label: id };
      await writeRefusal(deps, { subject, outcome: "failed", detail: failure.userMessage });
    }
    throw failure;
  }
}

/**
 * @throws AppError `not_found`, as for an unknown ID, if the caller may not know that the target exists; `forbidden` if
 * they may see but not change it.
 */
async function assertTargetAccess(
  deps: Deps,
  { operation, subject }: Call,
  target: OperationTarget,
): Promise<void> {
  const { caller } = subject;
  if (caller === null || target.scopes === undefined) return;
  const verdict = decideAccess(caller, operation.permission, target.scopes);
  if (verdict.allowed) return;
  await writeRefusal(deps, { subject, outcome: "denied", detail: `${verdict.reason}.` });
  // The caller has named another folder of their cluster, so the refusal tells them nothing new.
  const isOtherFolder =
    isForFolders(operation) &&
    target.id === null &&
    caller.kind !== "system" &&
    caller.grants.some(
      ({ role, clusterId }) => role === "folder" && clusterId === target.scopes?.[0]?.clusterId,
    );
  const hidden =
    !isOtherFolder &&
    operation.seenWith !== undefined &&
    !decideAccess(caller, operation.seenWith, target.scopes).allowed;
  throw hidden ? createNotFoundError(target.kind) : createForbiddenError(verdict.reason);
}

async function runAudited(
  deps: Deps,
  { operation, subject, createRunContext }: Call,
  input: unknown,
): Promise<unknown> {
  const { db, audit } = deps;
  const detail = operation.detail?.(input) || null;
  switch (operation.audit) {
    case "none":
      return runOrJoinQueuedRun(operation, createRunContext(db.prisma), input);
    case "read":
      return runAndAuditFailure(deps, subject, async () => {
        const output = await operation.run(createRunContext(db.prisma), input);
        const judged = toAuditOutcome(operation, output);
        if (judged !== null) await audit.write(subject, judged.outcome, judged.detail ?? detail);
        return output;
      });
    case "change":
      return runAndAuditFailure(deps, subject, async () => {
        await operation.before?.(input, subject.caller);
        return db.transaction(async (tx) => {
          const output = await operation.run(createRunContext(tx), input);
          await audit.write(subject, "ok", detail, tx);
          return output;
        });
      });
    case "act":
      await audit.write(subject, "intent", detail);
      // An intent always gets its own outcome.
      return runAndAuditFailure({ audit }, subject, async () => {
        const output = await operation.run(createRunContext(db.prisma), input);
        const judged = toAuditOutcome(operation, output);
        await audit.write(subject, judged?.outcome ?? "ok", judged?.detail ?? detail);
        return output;
      });
    case "long-act":
      // The intent is committed together with the job's row.
      return runAndAuditFailure(deps, subject, async () => {
        await operation.before?.(input, subject.caller);
        return db.transaction(async (tx) => {
          const output = await operation.run(createRunContext(tx), input);
          await audit.write(subject, operation.judge?.(output)?.outcome ?? "intent", detail, tx);
          return output;
        });
      });
    default:
      return operation.audit satisfies never;
  }
}

type AuditedOutcome = { outcome: "ok" | "failed"; detail?: string } | null;

const toAuditOutcome = ({ judge }: AnyOperation, output: unknown): AuditedOutcome =>
  judge === undefined ? { outcome: "ok" } : judge(output);

async function runAndAuditFailure<T>(
  deps: Pick<Deps, "audit" | "repeats">,
  subject: AuditedAction,
  work: () => Promise<T>,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const failure = toVanishedRowError(error) ?? toAppError(error);
    const outcome =
      failure.code === "forbidden" || failure.code === "confirmation_required" ? "denied" : "failed";
    await writeRefusal(deps, { subject, outcome, detail: failure.userMessage });
    throw failure;
  }
}
