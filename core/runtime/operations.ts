import type { z } from "zod";
import { createDestinationOperations } from "#core/backup/destinations/index.ts";
import {
  createKeptOperations,
  createOutlookOperations,
  createRetentionOperations,
} from "#core/backup/retention/index.ts";
import { createScheduleOperations } from "#core/backup/schedules/index.ts";
import { createSnapshotOperations, loadSnapshotTarget } from "#core/backup/snapshots/index.ts";
import {
  createChangeOperations,
  createLossOperations,
  createMarkOperations,
} from "#core/inspect/changes/index.ts";
import { createComparisonOperations } from "#core/inspect/comparisons/index.ts";
import { createContentsOperations } from "#core/inspect/contents/index.ts";
import type { Caller, RequestContext } from "#core/kernel/operation.ts";
import { createAlertOperations, createSilenceOperations } from "#core/monitoring/alerts/index.ts";
import { createDatacenterOperations } from "#core/monitoring/datacenters/index.ts";
import { createEvidenceOperations } from "#core/monitoring/evidence/index.ts";
import { createProtectionOperations } from "#core/monitoring/protection/index.ts";
import { createAccountOperations, createUserOperations } from "#core/platform/access/index.ts";
import { type ApprovalService, createApprovalOperations } from "#core/platform/approvals/index.ts";
import { createAuditOperations } from "#core/platform/audit/index.ts";
import { createClusterOperations } from "#core/platform/clusters/index.ts";
import { createTokenOperations } from "#core/platform/tokens/index.ts";
import { createDifferenceOperations } from "#core/restore/differences/index.ts";
import { createDrillOperations } from "#core/restore/drills/index.ts";
import { createRestoreOperations } from "#core/restore/full/index.ts";
import { createPartialRestoreOperations } from "#core/restore/partial/index.ts";
import { createReleasedChangeOperations } from "./api/released/changes.ts";
import { createDifferencePageOperations } from "./api/released/difference-pages.ts";
import { createReleasedRetentionOperations } from "./api/released/kept-snapshots.ts";
import { createReleasedLossOperations } from "./api/released/losses.ts";
import { createReleasedPickOperations } from "./api/released/picked-snapshot.ts";
import { createRemovalOperations } from "./api/released/removals.ts";
import { createSchedulesAnswerOperations } from "./api/released/schedules-answer.ts";
import { createChartsOperations } from "./api/released/snapshot-charts.ts";
import { createSummaryOperations } from "./api/released/snapshot-summary.ts";
import { createReleasedValueOperations } from "./api/released/value-lines.ts";
import { assignOperationNames } from "./execution/named.ts";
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
  const today = createFeatureOperations(deps);
  return assignOperationNames({
    ...today,
    ...createReleasedChangeOperations(today, deps),
    ...createReleasedLossOperations(today, deps),
    ...createReleasedPickOperations(today, deps),
    ...createReleasedValueOperations(today),
    ...createReleasedRetentionOperations(today, deps),
    ...createRemovalOperations(deps),
    ...createDifferencePageOperations(deps),
    ...createChartsOperations(deps),
    ...createSummaryOperations(deps),
    ...createSchedulesAnswerOperations(deps),
  });
}

function createFeatureOperations(deps: OperationDeps) {
  return {
    ...createAuditOperations({
      audit: deps.audit,
      loadSnapshotTarget: (id) => loadSnapshotTarget(deps.snapshots, id),
      rollbacks: deps.stores.restores,
      issueTicket: deps.tickets.issue,
    }),
    ...createUserOperations(deps),
    ...createAccountOperations(deps),
    ...createEvidenceOperations(deps.evidence),
    ...createTokenOperations(deps.tokens),
    ...createClusterOperations(deps),
    ...createProtectionOperations({ ...deps, onMarked: () => deps.events.tell(["datacenters"]) }),
    ...createDatacenterOperations(deps),
    ...createSnapshotOperations(deps),
    ...createApprovalOperations(deps),
    ...createDestinationOperations(deps),
    ...createScheduleOperations(deps),
    ...createRetentionOperations(deps),
    ...createOutlookOperations({ ...deps, onReleased: () => deps.events.tell(["snapshots"]) }),
    ...createKeptOperations({ ...deps, onReleased: () => deps.events.tell(["snapshots", "copies"]) }),
    ...createAlertOperations(deps),
    ...createSilenceOperations({ ...deps, onChanged: () => deps.events.tell(["alerts", "datacenters"]) }),
    ...createContentsOperations(deps),
    ...createChangeOperations(deps),
    ...createMarkOperations({ ...deps, store: deps.stores.lossRows }),
    ...createLossOperations(deps),
    ...createComparisonOperations(deps),
    ...createPartialRestoreOperations({ ...deps, findLoss: deps.stores.lossRows.findLostRecords }),
    ...createDifferenceOperations(deps),
    ...createDrillOperations(deps),
    ...createRestoreOperations(deps),
  };
}
