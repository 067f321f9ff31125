import type { z } from "zod";
import { createAccountOperations, createUserOperations } from "#core/access/index.ts";
import { type ApprovalService, createApprovalOperations } from "#core/approvals/index.ts";
import { createAuditOperations } from "#core/audit/index.ts";
import {
  createChangeOperations,
  createLossOperations,
  createRemovalOperations,
} from "#core/changes/index.ts";
import { createClusterOperations } from "#core/clusters/index.ts";
import { createComparisonOperations } from "#core/comparisons/index.ts";
import { createContentsOperations } from "#core/contents/index.ts";
import { createCopyOperations } from "#core/copies/index.ts";
import { createDatacenterOperations } from "#core/datacenters/index.ts";
import { createDrillOperations } from "#core/drills/index.ts";
import { createEvidenceOperations } from "#core/evidence/index.ts";
import type { Caller, RequestContext } from "#core/kernel/operation.ts";
import { createAlertOperations, createSilenceOperations } from "#core/notifications/index.ts";
import { createProtectionOperations } from "#core/protection/index.ts";
import { createPartialRestoreOperations } from "#core/recoveries/index.ts";
import { createRestoreOperations } from "#core/restore/index.ts";
import { createOutlookOperations, createRetentionOperations } from "#core/retention/index.ts";
import { createScheduleOperations } from "#core/schedules/index.ts";
import { createSnapshotOperations, snapshotTarget } from "#core/snapshots/index.ts";
import { createTokenOperations } from "#core/tokens/index.ts";
import { named } from "./named.ts";
import type { Services } from "./services.ts";

/** All operations by name. */
export type Operations = ReturnType<typeof createOperations>;

/** Runs an operation for a caller. */
export type ExecuteByName = <Name extends keyof Operations>(
  name: Name,
  caller: Caller | null,
  input: unknown,
  request: RequestContext,
) => Promise<z.output<Operations[Name]["output"]>>;

type OperationDeps = Services & {
  approvals: ApprovalService;
  /** Updates the scheduler after every change. */
  reschedule: () => void;
};

export function createOperations(deps: OperationDeps) {
  return named({
    ...createAuditOperations({
      audit: deps.audit,
      scopeOf: (id) => snapshotTarget(deps.snapshots, id),
      rollbacks: deps.stores.restores,
      issueTicket: deps.tickets.issue,
    }),
    ...createUserOperations(deps),
    ...createAccountOperations(deps),
    ...createEvidenceOperations(deps.evidence),
    ...createTokenOperations(deps.tokens),
    ...createClusterOperations(deps),
    ...createProtectionOperations({ ...deps, onMarked: () => deps.changes.tell(["datacenters"]) }),
    ...createDatacenterOperations(deps),
    ...createSnapshotOperations({ ...deps, proxyFault: deps.proxy.fault }),
    ...createApprovalOperations(deps),
    ...createCopyOperations(deps),
    ...createScheduleOperations(deps),
    ...createRetentionOperations(deps),
    ...createOutlookOperations({ ...deps, onReleased: () => deps.changes.tell(["snapshots"]) }),
    ...createAlertOperations(deps),
    ...createSilenceOperations({ ...deps, onChanged: () => deps.changes.tell(["alerts", "datacenters"]) }),
    ...createContentsOperations(deps),
    ...createChangeOperations(deps),
    ...createRemovalOperations({ ...deps, onMarked: () => deps.changes.tell(["datacenters"]) }),
    ...createLossOperations(deps),
    ...createComparisonOperations(deps),
    ...createPartialRestoreOperations(deps),
    ...createDrillOperations(deps),
    ...createRestoreOperations(deps),
  });
}
