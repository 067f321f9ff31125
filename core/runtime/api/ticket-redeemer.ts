import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { ComparisonService } from "#core/inspect/comparisons/index.ts";
import { AppError, toAppError } from "#core/kernel/errors.ts";
import { newCorrelationId } from "#core/kernel/ids.ts";
import {
  type AuditedAction,
  type RequestContext,
  requireTicketOwnerId,
  type TicketOwner,
} from "#core/kernel/operations/operation.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import {
  type RedeemedTicket,
  type TicketKind,
  TicketRefused,
  type TicketService,
  type TicketUse,
} from "#core/platform/access/index.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import { createRefusalEntryLimiter } from "../execution/refusal-entry-limiter.ts";

const actions: Record<TicketKind, string> = {
  download: "snapshot.download",
  upload: "snapshot.upload",
  export: "snapshot.exportDifferences",
  "audit-export": "audit.export",
  "folder-export": "secret.reveal",
};

export type TicketRedeemerDeps = {
  tickets: TicketService;
  snapshots: SnapshotService;
  comparisons: ComparisonService;
  audit: AuditService;
  clock: Clock;
};
export type TicketRedeemer = ReturnType<typeof createTicketRedeemer>;

/** What each stream does before its first byte: use the ticket, and record a refusal. */
export function createTicketRedeemer(deps: TicketRedeemerDeps) {
  const { tickets, snapshots, comparisons, audit } = deps;
  const refusalRows = createRefusalEntryLimiter(deps.clock);

  /**
   * The scopes of a ticket's object, for the audit log. None if the object is gone, so a rejection is still recorded.
   */
  async function loadTicketScopes(kind: TicketKind, id: string | null): Promise<Scope[]> {
    if (id === null || kind === "audit-export") return [];
    try {
      if (kind !== "export") return [await snapshots.readScope(id)];
      const { a, b } = comparisons.get(id);
      return [a, b];
    } catch {
      return [];
    }
  }

  async function writeRefusal(auditSubject: AuditedAction, error: unknown): Promise<void> {
    const { code, userMessage } = toAppError(error);
    await audit.write(auditSubject, code === "forbidden" ? "denied" : "failed", userMessage);
  }

  /** Uses a ticket. A failed attempt is recorded, but only a limited number of times. */
  async function redeem(
    kind: TicketKind,
    text: string,
    caller: TicketOwner,
    request: RequestContext,
    use: TicketUse = "once",
  ): Promise<RedeemedTicket> {
    try {
      return await tickets.redeem(kind, text, requireTicketOwnerId(caller), use);
    } catch (error) {
      if (!(error instanceof TicketRefused)) throw error;
      const detail = refusalRows.countAndGetDetailToLog(request.address, error.why);
      const { objectId } = error;
      const target = {
        id: objectId,
        label: objectId ?? "a link",
        scopes: await loadTicketScopes(kind, objectId),
      };
      const auditSubject = createTicketSubject(actions[kind], caller, request, target, newCorrelationId());
      if (detail !== null) await audit.write(auditSubject, "denied", detail);
      throw error;
    }
  }

  /** Checks again that the transfer is allowed and possible when the ticket is used. Records a rejection. */
  async function runAndAuditRefusal<T>(auditSubject: AuditedAction, open: () => T | Promise<T>): Promise<T> {
    try {
      return await open();
    } catch (error) {
      await writeRefusal(auditSubject, error);
      throw error;
    }
  }

  return { redeem, loadTicketScopes, writeRefusal, runAndAuditRefusal };
}

export const createTicketSubject = (
  action: string,
  caller: TicketOwner,
  request: RequestContext,
  target: Required<Pick<AuditedAction["target"], "id" | "label" | "scopes">>,
  correlationId: string,
): AuditedAction => ({
  action,
  caller,
  request,
  target,
  reason: null,
  correlationId,
});

/** The role may have been removed since the ticket was created. @throws AppError `forbidden`. */
export function assertStillAllowed(
  caller: TicketOwner,
  permission: Permission,
  scopes: readonly Scope[],
): void {
  const verdict = evaluateAccess(caller, permission, scopes);
  if (!verdict.allowed) throw new AppError("forbidden", `${verdict.reason}.`);
}
