import { z } from "zod";
import {
  loadDatacenterAuditTarget,
  loadSnapshotAuditTarget,
  type SnapshotService,
} from "#core/backup/snapshots/index.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import { idInput } from "#core/kernel/operations/common-inputs.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { savedRef, toWaitingResponse } from "#core/platform/approvals/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import {
  editRetentionInput,
  outlookInput,
  retentionList,
  retentionOutlookView,
  retentionPreview,
  retentionPreviewInput,
  retentionRef,
  ruleNames,
  whyKept,
} from "./contract.ts";
import type { OldDatabase } from "./old-database.ts";
import type { RetentionOutlook } from "./outlook.ts";
import type { RetentionService } from "./service.ts";

const retentionTarget = { kind: "retention", id: null, label: "retention" };
const auditFields = [...ruleNames, "leastDays", "timeZone", "enabled"];

export const createOutlookOperations = (deps: {
  outlook: RetentionOutlook;
  oldDatabase: Pick<OldDatabase, "releaseKeptSnapshots">;
  /** Updates open pages and the alerts. */
  onReleased: () => void;
}) => ({
  "retention.outlook": defineOperation({
    api: ["GET /retention/outlook", "Show what retention keeps and deletes next"],
    uses: "outlook",
    sharesRun: true,
    input: outlookInput,
    output: retentionOutlookView,
    permission: "snapshot.read",
    audit: "none",
    auditAction: "retention.outlook",
    target: () => retentionTarget,
    run: (context, input) => deps.outlook.readWithForecast(input, context.reach),
  }),
  "retention.stored": defineOperation({
    api: ["GET /retention/stored", "Show what retention keeps, without the forecast of deletions"],
    sharesRun: true,
    output: z.object({ datacenters: retentionOutlookView.shape.places }),
    permission: "snapshot.read",
    audit: "none",
    auditAction: "retention.outlook",
    target: () => retentionTarget,
    run: async ({ reach }) => ({ datacenters: await deps.outlook.listStoredTotals(reach) }),
  }),
  "retention.release": defineOperation({
    output: z.object({}),
    permission: "destination.manage",
    audit: "change",
    auditAction: "retention.release",
    target: () => ({ ...retentionTarget, scopes: [everywhere] }),
    run: async (context) => {
      await deps.oldDatabase.releaseKeptSnapshots(context.tx);
      context.afterCommit(deps.onReleased);
      return {};
    },
  }),
});

export function createRetentionOperations(deps: {
  retention: RetentionService;
  clusters: ClusterService;
  snapshots: Pick<SnapshotService, "readScope">;
}) {
  const { retention, clusters, snapshots } = deps;
  return {
    "retention.list": defineOperation({
      api: ["GET /retention", "List retention rules and the last deletions"],
      output: retentionList,
      permission: "snapshot.read",
      sharesRun: true,
      audit: "none",
      auditAction: "retention.list",
      target: () => retentionTarget,
      run: (context) => retention.list(context.reach),
    }),
    "retention.preview": defineOperation({
      api: ["GET /retention/preview", "Preview the effect of retention rules"],
      uses: "preview",
      input: retentionPreviewInput,
      output: retentionPreview,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "retention.preview",
      target: () => retentionTarget,
      run: (context, input) => retention.preview(input, context.reach),
    }),
    "retention.why": defineOperation({
      api: ["GET /snapshots/{id}/retention", "Show why and until when a snapshot is kept"],
      uses: "preview",
      input: z.object({ id: idInput }),
      output: whyKept,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "retention.why",
      seenWith: "snapshot.read",
      target: (_, { id }) => loadSnapshotAuditTarget(snapshots, id),
      run: (_, { id }) => retention.explainWhyKept(id),
    }),
    "retention.save": defineOperation({
      api: ["PUT /retention", "Set the retention rules of a cluster or datacenter"],
      input: editRetentionInput,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      permission: "schedule.manage",
      audit: "change",
      auditAction: "retention.set",
      auditFields,
      seenWith: "cluster.read",
      target: (_, input) => loadDatacenterAuditTarget(clusters, input),
      run: async (context, input) => {
        const { before, after } = await retention.save(input, context.caller.name, context.tx);
        context.changed(before, after);
        return { id: after.id };
      },
    }),
    "retention.remove": defineOperation({
      api: ["DELETE /retention/{id}", "Remove retention rules"],
      input: retentionRef,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      permission: "schedule.manage",
      audit: "change",
      auditAction: "retention.remove",
      auditFields,
      seenWith: "snapshot.read",
      target: async (_, { id }) => ({
        ...(await loadDatacenterAuditTarget(clusters, await retention.requireRetention(id))),
        kind: "retention",
        id,
      }),
      run: async (context, input) => {
        context.changed(await retention.remove(input.id, context.tx), null);
        return { id: input.id };
      },
    }),
  };
}
