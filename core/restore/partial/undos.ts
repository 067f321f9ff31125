import type { PlanEvent } from "#core/platform/audit/index.ts";
import type { PartialRestoreEvent } from "./contract.ts";

/** The undos of a partial restore. If the audit log no longer has them, only the time of the last one is known. */
export function listUndos(undoneAt: Date | null, logged: readonly PlanEvent[]): PartialRestoreEvent[] {
  if (undoneAt === null) return [];
  const undos = logged.length > 0 ? logged : [{ byName: null, at: undoneAt, reason: null }];
  return undos.map((undo) => ({ ...undo, at: undo.at.toISOString() }));
}
