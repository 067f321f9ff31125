import {
  formatSnapshotAuditLabel,
  loadDatacenterAuditTarget,
  loadSnapshotAuditTarget,
  type SnapshotService,
} from "#core/backup/snapshots/index.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import { savedRef, toWaitingResponse } from "#core/platform/approvals/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { startJobAfterCommit } from "#core/platform/jobs/index.ts";
import {
  drillAbility,
  drillListInput,
  drillPage,
  drillRef,
  drillRow,
  drillScheduleList,
  editDrillScheduleInput,
  startDrillInput,
} from "./contract.ts";
import type { DrillService } from "./service.ts";

const allDrillsTarget = { kind: "drill", id: null, label: "drills" };

export function createDrillOperations(deps: {
  drills: DrillService;
  snapshots: SnapshotService;
  clusters: ClusterService;
}) {
  const { drills } = deps;
  const reading = { permission: "snapshot.read" as const, audit: "none" as const };
  const loadDrillTarget = async (id: string) => {
    const { snapshotId, clusterId, datacenter } = await drills.get(id);
    const label = formatSnapshotAuditLabel(datacenter, snapshotId);
    return { kind: "drill", id, label, snapshotId, scopes: [{ clusterId, datacenter }] };
  };
  return {
    "drills.list": defineOperation({
      api: ["GET /drills", "List restore drills, newest first"],
      input: drillListInput,
      output: drillPage,
      ...reading,
      auditAction: "drill.list",
      target: () => allDrillsTarget,
      run: (context, input) => drills.listPage(input, context.reach),
    }),
    "drills.get": defineOperation({
      api: ["GET /drills/{id}", "Get a restore drill"],
      input: drillRef,
      output: drillRow,
      ...reading,
      auditAction: "drill.get",
      seenWith: "snapshot.read",
      target: (_, input) => loadDrillTarget(input.id),
      run: (_, input) => drills.get(input.id),
    }),
    "drills.ability": defineOperation({
      api: ["GET /drills/ability", "Check whether drills can run, and with which Consul version"],
      output: drillAbility,
      ...reading,
      startsWork: true,
      auditAction: "drill.ability",
      target: () => allDrillsTarget,
      run: () => drills.checkDrillAvailability(),
    }),
    "drills.start": defineOperation({
      api: ["POST /drills", "Run a restore drill in a temporary Consul server", { status: 202 }],
      uses: "restore",
      input: startDrillInput,
      output: drillRef,
      permission: "drill.run",
      audit: "long-act",
      auditAction: "snapshot.drill",
      seenWith: "snapshot.read",
      target: async (_, { snapshotId }) => ({
        ...(await loadSnapshotAuditTarget(deps.snapshots, snapshotId)),
        id: null,
        snapshotId,
      }),
      before: ({ snapshotId }) => deps.snapshots.refreshArchiveState(snapshotId),
      run: async (context, input) =>
        startJobAfterCommit(context, await drills.prepareDrillJob(input.snapshotId, context)),
    }),
    "drills.cancel": defineOperation({
      api: ["POST /drills/{id}/cancel", "Cancel a running drill"],
      input: drillRef,
      output: drillRef,
      permission: "drill.run",
      audit: "act",
      auditAction: "drill.cancel",
      seenWith: "snapshot.read",
      target: (_, input) => loadDrillTarget(input.id),
      run: async (context, input) => {
        await drills.cancel(input.id, context.caller.name);
        return { id: input.id };
      },
    }),
    ...createScheduleOperations(deps),
  };
}

function createScheduleOperations({ drills, clusters }: { drills: DrillService; clusters: ClusterService }) {
  const auditFields = ["cron", "timeZone", "enabled"];
  return {
    "drills.schedules": defineOperation({
      api: ["GET /drill-schedules", "List drill schedules"],
      output: drillScheduleList,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "drill.schedules",
      target: () => allDrillsTarget,
      run: async (context) => ({ schedules: await drills.listSchedules(context.reach) }),
    }),
    "drills.saveSchedule": defineOperation({
      api: ["PUT /drill-schedules", "Set the drill schedule of a datacenter"],
      input: editDrillScheduleInput,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      permission: "drill.run",
      audit: "change",
      auditAction: "drill.schedule",
      auditFields,
      seenWith: "cluster.read",
      target: (_, input) => loadDatacenterAuditTarget(clusters, input),
      run: async (context, input) => {
        const { before, after } = await drills.saveSchedule(input, context.caller.name, context.tx);
        context.changed(before, after);
        return { id: after.id };
      },
    }),
    "drills.removeSchedule": defineOperation({
      api: ["DELETE /drill-schedules/{id}", "Delete a drill schedule"],
      input: drillRef,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      permission: "drill.run",
      audit: "change",
      auditAction: "drill.unschedule",
      auditFields,
      seenWith: "snapshot.read",
      target: async (_, { id }) => {
        const { clusterId, datacenter } = await drills.getSchedule(id);
        return { kind: "drill schedule", id, label: datacenter, scopes: [{ clusterId, datacenter }] };
      },
      run: async (context, input) => {
        context.changed(await drills.removeSchedule(input.id, context.tx), null);
        return { id: input.id };
      },
    }),
  };
}
