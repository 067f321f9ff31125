import { newCorrelationId, newRequestId } from "#core/kernel/ids.ts";
import type { AuditedAction, RequestContext } from "#core/kernel/operations/operation.ts";

/** The request context of Snapkeep's own actions. */
export const createSystemRequest = (): RequestContext => ({
  requestId: newRequestId(),
  address: "local",
  userAgent: null,
  door: "system",
});

/** The subject of an action that no user requested. `by` names the part of Snapkeep: `restart`, `expiry`. */
export function createSystemSubject(act: {
  action: string;
  by: string;
  target: AuditedAction["target"];
  reason?: string | null;
  /** The correlation ID of the action that this ends. If unset, it is a new action. */
  correlationId?: string;
}): AuditedAction {
  const { action, by, target, reason = null, correlationId = newCorrelationId() } = act;
  return {
    action,
    caller: { kind: "system", name: by },
    request: createSystemRequest(),
    target,
    reason,
    correlationId,
  };
}
