import { defineOperation } from "#core/engine/db/index.ts";
import { newSnapshotId } from "#core/kernel/ids.ts";
import { requireTicketOwnerId } from "#core/kernel/operations/operation.ts";
import type { TicketService } from "#core/platform/access/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { archiveFacts, beginUploadInput, snapshotRef, ticket, uploadTicket } from "./contract.ts";
import type { SnapshotService } from "./service.ts";
import { loadSnapshotAuditTarget } from "./targets.ts";
import type { UploadContext } from "./uploading/upload.ts";

/** The operations that move an archive to or from the Snapkeep host. */
export function createTransferOperations(deps: {
  snapshots: SnapshotService;
  clusters: ClusterService;
  tickets: TicketService;
}) {
  const { snapshots, clusters, tickets } = deps;
  const loadAuditTarget = (id: string) => loadSnapshotAuditTarget(snapshots, id);

  return {
    "snapshots.archive": defineOperation({
      api: [
        "HEAD /snapshots/{id}/archive",
        "Get the size and SHA-256 (ETag) of the archive",
        { bytes: { responseTypes: ["application/x-gzip"] } },
      ],
      input: snapshotRef,
      output: archiveFacts,
      permission: "snapshot.download",
      audit: "none",
      auditAction: "snapshot.archive",
      seenWith: "snapshot.read",
      target: (_, input) => loadAuditTarget(input.id),
      run: async (_, input) => {
        const { bytes, sha256, fileName } = await snapshots.openArchive(input.id);
        return { bytes, sha256, fileName };
      },
    }),
    "snapshots.fetch": defineOperation({
      api: [
        "POST /snapshots/{id}/fetch",
        "Download a remote-only archive to the Snapkeep host",
        { status: 202 },
      ],
      uses: "fetch",
      input: snapshotRef,
      output: snapshotRef,
      permission: "snapshot.read",
      audit: "long-act",
      auditAction: "snapshot.fetch",
      seenWith: "snapshot.read",
      target: (_, input) => loadAuditTarget(input.id),
      run: async (context, input) => {
        await snapshots.get(input.id);
        // The download can take long. The snapshot's row shows its progress and errors.
        context.afterCommit(() => snapshots.downloadFromCopyWithAudit(input.id, context.subject));
        return { id: input.id };
      },
    }),
    "snapshots.download": defineOperation({
      api: [
        "GET /snapshots/{id}/archive",
        "Download the original archive; supports range requests",
        { bytes: { responseTypes: ["application/x-gzip"] } },
      ],
      uses: "transfer",
      input: snapshotRef,
      output: ticket,
      permission: "snapshot.download",
      audit: "long-act",
      signIn: "recent",
      auditAction: "snapshot.download",
      seenWith: "snapshot.read",
      target: (_, input) => loadAuditTarget(input.id),
      before: (input) => snapshots.prepareDownload(input.id),
      run: async (context, input) => {
        await snapshots.openArchive(input.id);
        const issued = await tickets.issue(
          {
            kind: "download",
            objectId: input.id,
            userId: requireTicketOwnerId(context.caller),
            correlationId: context.correlationId,
          },
          context.tx,
        );
        return { url: `/stream/downloads/${issued.text}`, expiresAt: issued.expiresAt.toISOString() };
      },
    }),
    "snapshots.beginUpload": defineOperation({
      api: [
        "POST /snapshots/upload",
        "Upload an archive in the request body, with its details in the query",
        { status: 201, bytes: { requestType: "application/octet-stream" } },
      ],
      uses: "transfer",
      input: beginUploadInput,
      output: uploadTicket,
      permission: "snapshot.upload",
      audit: "long-act",
      auditAction: "snapshot.upload",
      seenWith: "cluster.read",
      target: async (_, input) => {
        // For an inaccessible cluster, the error is the same as for an unknown one.
        if (input.clusterId !== null) await clusters.get(input.clusterId);
        const scope = { clusterId: input.clusterId, datacenter: input.datacenter };
        return { kind: "cluster", id: null, label: input.fileName, scopes: [scope] };
      },
      before: ({ bytes }) => snapshots.assertFits(bytes),
      run: async (context, input) => {
        const clusterName =
          input.clusterId === null ? "uploaded" : (await clusters.get(input.clusterId)).name;
        const uploaded: UploadContext = {
          ...input,
          clusterName,
          byName: context.caller.name,
          requestId: context.request.requestId,
        };
        const snapshotId = newSnapshotId();
        const issued = await tickets.issue(
          {
            kind: "upload",
            objectId: snapshotId,
            userId: requireTicketOwnerId(context.caller),
            correlationId: context.correlationId,
            context: uploaded,
          },
          context.tx,
        );
        return {
          url: `/stream/uploads/${issued.text}`,
          expiresAt: issued.expiresAt.toISOString(),
          snapshotId,
        };
      },
    }),
  };
}
