import type { Database, Tx } from "#core/engine/db/index.ts";
import { memoizeByKey } from "#core/kernel/collections/once-per-key.ts";
import { mapSettingsByKey, type ProtectionSettings } from "#core/monitoring/protection/index.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import { type AuditService, createSystemSubject } from "#core/platform/audit/index.ts";

/** Declines the requests that nobody can approve any more, in Snapkeep's own name. */
export function createOutdatedRequestEnder(deps: {
  db: Database;
  approvals: Pick<ApprovalService, "listOutdatedRequests">;
  audit: Pick<AuditService, "write">;
  readSettings: () => Promise<ProtectionSettings>;
}) {
  return async (openTx?: Tx): Promise<void> => {
    const readVersions = memoizeByKey(
      () => null,
      async () => mapSettingsByKey(await deps.readSettings()),
    );
    for (const { target, reason, remove } of await deps.approvals.listOutdatedRequests(readVersions)) {
      const decline = {
        action: "approval.decline",
        by: "Snapkeep",
        target,
        reason: `The request is outdated. ${reason}`,
      };
      const end = async (tx: Tx) => {
        if (await remove(tx)) await deps.audit.write(createSystemSubject(decline), "ok", null, tx);
      };
      await (openTx === undefined ? deps.db.transaction(end) : end(openTx));
    }
  };
}
