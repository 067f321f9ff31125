import type { Readable } from "node:stream";
import {
  lengthDiffers,
  type SnapshotService,
  snapshotLabel,
  uploadContext,
} from "#core/backup/snapshots/index.ts";
import type { ComparisonService } from "#core/inspect/comparisons/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { AppError, toAppError } from "#core/kernel/errors.ts";
import { newCorrelationId } from "#core/kernel/ids.ts";
import {
  type ActSubject,
  type RequestContext,
  type TicketOwner,
  ticketOwnerId,
} from "#core/kernel/operation.ts";
import { everywhere, type Permission, type Scope } from "#core/kernel/permission.ts";
import { storedJson } from "#core/kernel/stored-json.ts";
import { bytesText } from "#core/kernel/words.ts";
import { evaluate } from "#core/platform/access/contract.ts";
import {
  type Redeemed,
  type TicketKind,
  TicketRefused,
  type TicketService,
  type TicketUse,
} from "#core/platform/access/index.ts";
import { exportInput } from "#core/platform/audit/contract.ts";
import { type AuditService, exportName, exportTypes } from "#core/platform/audit/index.ts";
import { interruptedDetail } from "#core/platform/audit/names.ts";
import { createRefusalRows } from "../execution/refusal-rows.ts";

const storedUpload = storedJson("the details of an upload", uploadContext);

const storedExport = storedJson("the filter of an export", exportInput);

const actions: Record<TicketKind, string> = {
  download: "snapshot.download",
  upload: "snapshot.upload",
  export: "snapshot.exportDifferences",
  "audit-export": "audit.export",
};
/** A text that is sent in parts. */
type Export = {
  contentType: string;
  fileName: string;
  pieces: AsyncIterable<string>;
  /** Called once, after success or failure. */
  finished: (sentBytes: number, complete: boolean) => Promise<unknown>;
};

/** The functions for the streams of server/: check a ticket, transfer the data, record the outcome. */
export function createStreams(deps: {
  tickets: TicketService;
  snapshots: SnapshotService;
  comparisons: ComparisonService;
  audit: AuditService;
  clock: Clock;
}) {
  const { tickets, snapshots, comparisons, audit } = deps;
  const refusalRows = createRefusalRows(deps.clock);
  const subject = (
    action: string,
    caller: TicketOwner,
    request: RequestContext,
    target: Required<Pick<ActSubject["target"], "id" | "label" | "scopes">>,
    correlationId: string,
  ): ActSubject => ({
    action,
    caller,
    request,
    target,
    reason: null,
    correlationId,
  });

  /** Where the object of a ticket belongs, for the audit log. A rejection is also recorded if the object is gone. */
  async function scopesOf(kind: TicketKind, id: string | null): Promise<Scope[]> {
    if (id === null || kind === "audit-export") return [];
    try {
      if (kind !== "export") return [await snapshots.scopeOf(id)];
      const { a, b } = comparisons.get(id);
      return [a, b];
    } catch {
      return [];
    }
  }

  async function writeRefusal(auditSubject: ActSubject, error: unknown): Promise<void> {
    const { code, userMessage } = toAppError(error);
    await audit.write(auditSubject, code === "forbidden" ? "denied" : "failed", userMessage);
  }

  /** Uses a ticket. A failed attempt is recorded, but only a limited number of times. */
  async function redeem(
    kind: TicketKind,
    text: string,
    caller: TicketOwner,
    request: RequestContext,
    use: TicketUse = "once",
  ): Promise<Redeemed> {
    try {
      return await tickets.redeem(kind, text, ticketOwnerId(caller), use);
    } catch (error) {
      if (!(error instanceof TicketRefused)) throw error;
      const words = refusalRows.words(request.address, error.why);
      const { objectId } = error;
      const target = { id: objectId, label: objectId ?? "a link", scopes: await scopesOf(kind, objectId) };
      const auditSubject = subject(actions[kind], caller, request, target, newCorrelationId());
      if (words !== null) await audit.write(auditSubject, "denied", words);
      throw error;
    }
  }

  /** Checks again that the transfer is allowed and possible when the ticket is used. Records a rejection. */
  async function recordingRefusal<T>(auditSubject: ActSubject, open: () => T | Promise<T>): Promise<T> {
    try {
      return await open();
    } catch (error) {
      await writeRefusal(auditSubject, error);
      throw error;
    }
  }

  return {
    /**
     * @param use `look` for HEAD, `resume` for a range that doesn't start at the first byte
     * @throws AppError `ticket_invalid` or `not_found`
     */
    async download(text: string, caller: TicketOwner, request: RequestContext, use: TicketUse) {
      const ticket = await redeem("download", text, caller, request, use);
      const scopes = await scopesOf("download", ticket.objectId);
      const subjectWith = (label: string) =>
        subject(
          "snapshot.download",
          caller,
          request,
          { id: ticket.objectId, label, scopes },
          ticket.correlationId,
        );
      const open = async () => {
        assertStillAllowed(caller, "snapshot.download", [await snapshots.scopeOf(ticket.objectId)]);
        return snapshots.openArchive(ticket.objectId);
      };
      const archive = await open().catch(async (error: unknown) => {
        if (use !== "look") await writeRefusal(subjectWith(ticket.objectId), error);
        throw error;
      });
      const auditSubject = subjectWith(snapshotLabel(archive.datacenter, ticket.objectId));
      const before = ticket.isResumed ? "resumed: " : "";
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
            `${before}${complete ? bytesText(sentBytes) : interruptedDetail(sentBytes)}`,
          ),
      };
    },

    /** The archive for a HEAD request. Nothing is sent, so nothing is recorded. */
    look: async (id: string) => ({
      archive: await snapshots.openArchive(id),
      isResumed: false,
      finished: (_sentBytes: number, _complete: boolean) => Promise.resolve(0),
    }),

    /** The filtered audit entries in the requested format. @throws AppError `ticket_invalid`. */
    async exportAudit(text: string, caller: TicketOwner, request: RequestContext): Promise<Export> {
      const ticket = await redeem("audit-export", text, caller, request);
      const target = { id: null, label: "audit log", scopes: [everywhere] };
      const auditSubject = subject("audit.export", caller, request, target, ticket.correlationId);
      const { format, ...filter } = await recordingRefusal(auditSubject, () => {
        assertStillAllowed(caller, "audit.read", [everywhere]);
        return storedExport.read(ticket.contextJson);
      });
      return {
        contentType: exportTypes[format],
        fileName: exportName(format, filter),
        pieces: audit.export(filter, format),
        finished: (sentBytes, complete) =>
          audit.write(
            auditSubject,
            complete ? "ok" : "failed",
            complete ? bytesText(sentBytes) : interruptedDetail(sentBytes),
          ),
      };
    },

    /** The results of a comparison, as parts of one JSON text. @throws AppError `ticket_invalid` or `not_found`. */
    async exportDifferences(text: string, caller: TicketOwner, request: RequestContext): Promise<Export> {
      const { objectId, correlationId } = await redeem("export", text, caller, request);
      const target = { id: objectId, label: objectId, scopes: await scopesOf("export", objectId) };
      const auditSubject = subject("snapshot.exportDifferences", caller, request, target, correlationId);
      const { a, b, summary } = await recordingRefusal(auditSubject, () => {
        const comparison = comparisons.get(objectId);
        assertStillAllowed(caller, "snapshot.read", [comparison.a, comparison.b]);
        return comparisons.open(objectId);
      });
      return {
        contentType: "application/json; charset=utf-8",
        fileName: "differences.json",
        pieces: differences(JSON.stringify({ a, b, summary }).slice(0, -1), comparisons.rows(objectId)),
        // The export was recorded when the ticket was created, so only a failure is added.
        finished: async (sentBytes, complete) =>
          complete ? null : audit.write(auditSubject, "failed", interruptedDetail(sentBytes)),
      };
    },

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
    ): Promise<{ id: string }> {
      const ticket = await redeem("upload", text, caller, request);
      const context = storedUpload.read(ticket.contextJson);
      const id = ticket.objectId;
      const target = { id, label: context.fileName, scopes: [context] };
      const auditSubject = subject("snapshot.upload", caller, request, target, ticket.correlationId);
      await recordingRefusal(auditSubject, () => {
        assertStillAllowed(caller, "snapshot.upload", [context]);
        if (declaredBytes !== null && declaredBytes !== context.bytes)
          throw lengthDiffers(context.bytes, declaredBytes);
      });
      await snapshots.receiveUpload(
        {
          id,
          context,
          source,
          correlationId: ticket.correlationId,
          userId: caller.kind === "person" ? caller.userId : null,
        },
        auditSubject,
      );
      return { id };
    },
  };
}

async function* differences(head: string, rows: AsyncIterable<unknown>): AsyncGenerator<string> {
  let before = `${head},"differences":[\n`;
  for await (const row of rows) {
    yield before + JSON.stringify(row);
    before = ",\n";
  }
  yield before.endsWith("[\n") ? `${before}]}\n` : "\n]}\n";
}

/** The role may have been removed since the ticket was created. @throws AppError `forbidden`. */
function assertStillAllowed(caller: TicketOwner, permission: Permission, scopes: readonly Scope[]): void {
  const verdict = evaluate(caller, permission, scopes);
  if (!verdict.allowed) throw new AppError({ code: "forbidden", userMessage: `${verdict.reason}.` });
}
