import type { Readable } from "node:stream";
import {
  createUploadLengthError,
  formatSnapshotAuditLabel,
  uploadContext,
} from "#core/backup/snapshots/index.ts";
import type { RequestContext, TicketOwner } from "#core/kernel/operations/operation.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { formatByteSize } from "#core/kernel/text/format-text.ts";
import { computeReach } from "#core/platform/access/contract.ts";
import type { TicketUse } from "#core/platform/access/index.ts";
import { formatInterruptedDetail } from "#core/platform/audit/names.ts";
import { createExportStreams, type ExportStreamDeps } from "./export-streams.ts";
import { assertStillAllowed, createTicketRedeemer, createTicketSubject } from "./ticket-redeemer.ts";

const storedUpload = defineStoredJson("the details of an upload", uploadContext);

/** The functions for the streams of server/: check a ticket, transfer the data, record the outcome. */
export function createStreams(deps: ExportStreamDeps) {
  const { snapshots, audit } = deps;
  const redeemer = createTicketRedeemer(deps);
  const { redeem, loadTicketScopes, writeRefusal, runAndAuditRefusal } = redeemer;

  return {
    /**
     * @param use `look` for HEAD, `resume` for a range that doesn't start at the first byte
     * @throws AppError `ticket_invalid` or `not_found`
     */
    async download(text: string, caller: TicketOwner, request: RequestContext, use: TicketUse) {
      const ticket = await redeem("download", text, caller, request, use);
      const scopes = await loadTicketScopes("download", ticket.objectId);
      const createDownloadSubject = (label: string) =>
        createTicketSubject(
          "snapshot.download",
          caller,
          request,
          { id: ticket.objectId, label, scopes },
          ticket.correlationId,
        );
      const openArchiveIfStillAllowed = async () => {
        assertStillAllowed(caller, "snapshot.download", [await snapshots.readScope(ticket.objectId)]);
        return snapshots.openArchive(ticket.objectId);
      };
      const archive = await openArchiveIfStillAllowed().catch(async (error: unknown) => {
        if (use !== "look") await writeRefusal(createDownloadSubject(ticket.objectId), error);
        throw error;
      });
      const auditSubject = createDownloadSubject(
        formatSnapshotAuditLabel(archive.datacenter, ticket.objectId),
      );
      const detailPrefix = ticket.isResumed ? "resumed: " : "";
      return {
        archive,
        isResumed: ticket.isResumed,
        /**
         * Records the outcome. Called once, after success or failure. A resumed download has an entry for each part.
         */
        finished: (sentBytes: number, complete: boolean) =>
          audit.write(
            auditSubject,
            complete ? "ok" : "failed",
            `${detailPrefix}${complete ? formatByteSize(sentBytes) : formatInterruptedDetail(sentBytes)}`,
          ),
      };
    },

    /** The archive for a HEAD request. Nothing is sent, so nothing is recorded. */
    look: async (id: string) => ({
      archive: await snapshots.openArchive(id),
      isResumed: false,
      finished: (_sentBytes: number, _complete: boolean) => Promise.resolve(0),
    }),

    ...createExportStreams(deps, redeemer),

    /**
     * @param declaredBytes the Content-Length, or null
     * @throws AppError with the reason. No data is left then.
     */
    async upload(
      text: string,
      caller: TicketOwner,
      request: RequestContext,
      source: Readable,
      declaredBytes: number | null,
    ): Promise<{ id: string; isNew: boolean }> {
      const ticket = await redeem("upload", text, caller, request);
      const context = storedUpload.read(ticket.contextJson);
      const id = ticket.objectId;
      const target = { id, label: context.fileName, scopes: [context] };
      const auditSubject = createTicketSubject(
        "snapshot.upload",
        caller,
        request,
        target,
        ticket.correlationId,
      );
      await runAndAuditRefusal(auditSubject, () => {
        assertStillAllowed(caller, "snapshot.upload", [context]);
        if (declaredBytes !== null && declaredBytes !== context.bytes)
          throw createUploadLengthError(context.bytes, declaredBytes);
      });
      const storedId = await snapshots.receiveUpload(
        {
          id,
          context,
          source,
          correlationId: ticket.correlationId,
          userId: caller.kind === "person" ? caller.userId : null,
          reach: computeReach(caller, "snapshot.read"),
        },
        auditSubject,
      );
      return { id: storedId, isNew: storedId === id };
    },
  };
}
