import { defineOperation } from "#core/engine/db/index.ts";
import type { TicketService } from "#core/platform/access/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { startJobAfterCommit, toStartedBy } from "#core/platform/jobs/index.ts";
import {
  noteInput,
  pinInput,
  saveSnapshotInput,
  snapshotDetail,
  snapshotListInput,
  snapshotPage,
  snapshotRef,
  snapshotStatus,
  snapshotTrends,
  sourceByCaller,
  takeInput,
  trendsInput,
} from "./contract.ts";
import type { SnapshotService } from "./service.ts";
import { loadDatacenterAuditTarget, loadSnapshotAuditTarget } from "./targets.ts";
import { createTransferOperations } from "./transfer-operations.ts";

const historyTarget = { kind: "snapshot", id: null, label: "snapshots" };

export function createSnapshotOperations(deps: {
  snapshots: SnapshotService;
  clusters: ClusterService;
  tickets: TicketService;
}) {
  const { snapshots, clusters } = deps;
  const loadAuditTarget = (id: string) => loadSnapshotAuditTarget(snapshots, id);

  return {
    "snapshots.list": defineOperation({
      api: ["GET /snapshots", "List snapshots, by default newest first"],
      input: snapshotListInput,
      output: snapshotPage,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "snapshot.list",
      target: () => historyTarget,
      run: (context, input) => snapshots.listPage(input, context.reach),
    }),
    "snapshots.get": defineOperation({
      api: ["GET /snapshots/{id}", "Get a snapshot"],
      input: snapshotRef,
      output: snapshotDetail,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "snapshot.get",
      seenWith: "snapshot.read",
      target: (_, input) => loadAuditTarget(input.id),
      run: ({ reach }, input) => snapshots.get(input.id, reach),
    }),
    "snapshots.status": defineOperation({
      api: ["GET /snapshots/status", "Get the number of stored snapshots, and the running and latest ones"],
      output: snapshotStatus,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "snapshot.summary",
      target: () => historyTarget,
      run: ({ reach }) => snapshots.readStatus(reach),
    }),
    "snapshots.trends": defineOperation({
      api: [
        "GET /snapshots/trends",
        "Get size, duration and staleness over time for up to three datacenters",
      ],
      input: trendsInput,
      output: snapshotTrends,
      permission: "snapshot.read",
      sharesRun: true,
      audit: "none",
      auditAction: "snapshot.summary",
      target: () => historyTarget,
      run: ({ reach }, input) => snapshots.readTrends(reach, input),
    }),
    "snapshots.take": defineOperation({
      api: ["POST /snapshots", "Take a snapshot", { status: 202 }],
      uses: "snapshot",
      input: takeInput,
      output: snapshotRef,
      permission: "snapshot.take",
      audit: "long-act",
      auditAction: "snapshot.take",
      seenWith: "cluster.read",
      target: (_, input) => loadDatacenterAuditTarget(clusters, input),
      run: async (context, input) => {
        const by = { ...toStartedBy(context), source: sourceByCaller[context.caller.kind] };
        return startJobAfterCommit(context, await snapshots.prepareTake(input, by, context.tx));
      },
    }),
    "snapshots.save": defineOperation({
      uses: "snapshot",
      input: saveSnapshotInput,
      output: snapshotRef,
      permission: "snapshot.save",
      audit: "long-act",
      signIn: "recent",
      auditAction: "snapshot.take",
      seenWith: "cluster.read",
      target: (_, input) => loadDatacenterAuditTarget(clusters, input),
      run: async (context, input) => {
        const by = { ...toStartedBy(context), source: sourceByCaller[context.caller.kind] };
        await snapshots.assertUnderHourlySnapshotLimit(input, by);
        const take = takeInput.parse(input);
        return startJobAfterCommit(
          context,
          await snapshots.prepareTake(take, { ...by, isDelivered: true }, context.tx),
        );
      },
    }),
    "snapshots.cancel": defineOperation({
      api: ["POST /snapshots/{id}/cancel", "Cancel a running snapshot"],
      input: snapshotRef,
      output: snapshotRef,
      permission: "snapshot.take",
      audit: "act",
      auditAction: "snapshot.cancel",
      seenWith: "snapshot.read",
      target: (_, input) => loadAuditTarget(input.id),
      run: async (context, input) => {
        await snapshots.cancel(input.id, context.caller.name);
        return { id: input.id };
      },
    }),
    "snapshots.pin": defineOperation({
      api: ["PUT /snapshots/{id}/pin", "Pin or unpin a snapshot"],
      input: pinInput,
      output: snapshotRef,
      permission: "snapshot.pin",
      audit: "change",
      auditAction: "snapshot.pin",
      seenWith: "snapshot.read",
      auditFields: ["pinned", "until"],
      target: (_, input) => loadAuditTarget(input.id),
      detail: (input) => (input.pinned ? "pinned" : "unpinned"),
      run: async (context, input) => {
        const { pinned, pinnedUntil } = await snapshots.get(input.id);
        const until = input.pinned ? (input.until ?? null) : null;
        await snapshots.setPinned(
          input.id,
          input.pinned,
          until === null ? null : new Date(until),
          context.tx,
        );
        context.changed({ pinned, until: pinnedUntil }, { pinned: input.pinned, until });
        return { id: input.id };
      },
    }),
    "snapshots.note": defineOperation({
      api: ["PUT /snapshots/{id}/note", "Change the note of a snapshot"],
      input: noteInput,
      output: snapshotRef,
      permission: "snapshot.pin",
      audit: "change",
      auditAction: "snapshot.note",
      seenWith: "snapshot.read",
      auditFields: ["note"],
      target: (_, input) => loadAuditTarget(input.id),
      run: async (context, input) => {
        const { note } = await snapshots.get(input.id);
        await snapshots.setNote(input.id, input.note, context.tx);
        context.changed({ note }, { note: input.note });
        return { id: input.id };
      },
    }),
    "snapshots.delete": defineOperation({
      api: ["DELETE /snapshots/{id}", "Delete a snapshot and its archive"],
      input: snapshotRef,
      output: snapshotRef.extend({ fileName: snapshotDetail.shape.fileName }),
      permission: "snapshot.delete",
      audit: "act",
      auditAction: "snapshot.delete",
      auditFields: ["takenAt", "fileName"],
      seenWith: "snapshot.read",
      target: (_, input) => loadAuditTarget(input.id),
      // The log's search reads the detail, but not the changes.
      judge: ({ fileName }) => ({ outcome: "ok", ...(fileName !== null && { detail: fileName }) }),
      run: async (context, { id }) => {
        const deleted = await snapshots.remove(id, context.caller.kind !== "system");
        context.changed(deleted, null);
        return { id, fileName: deleted.fileName };
      },
    }),
    ...createTransferOperations(deps),
  };
}
