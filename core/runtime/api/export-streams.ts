import { formatSnapshotAuditLabel } from "#core/backup/snapshots/index.ts";
import { exportDifferencesInput } from "#core/inspect/comparisons/contract.ts";
import { exportFolderInput } from "#core/inspect/contents/contract.ts";
import { type ContentsService, formatFolderLabel } from "#core/inspect/contents/index.ts";
import { isAppError } from "#core/kernel/errors.ts";
import type { RequestContext, TicketOwner } from "#core/kernel/operations/operation.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatByteSize, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { exportInput, formatInterruptedDetail } from "#core/platform/audit/contract.ts";
import { auditExportTypes, formatAuditExportName } from "#core/platform/audit/index.ts";
import type { DifferenceService } from "#core/restore/differences/index.ts";
import {
  assertStillAllowed,
  createTicketSubject,
  type TicketRedeemer,
  type TicketRedeemerDeps,
} from "./ticket-redeemer.ts";

const storedExport = defineStoredJson("the filter of an export", exportInput);
const storedDifferences = defineStoredJson("the filter of exported differences", exportDifferencesInput);
const storedFolder = defineStoredJson("the folder of a download", exportFolderInput);

/** A text that is sent in parts. */
type Export = {
  contentType: string;
  fileName: string;
  pieces: AsyncIterable<string>;
  /** Called once, after success or failure. */
  finished: (sentBytes: number, complete: boolean, error?: unknown) => Promise<unknown>;
};

export type ExportStreamDeps = TicketRedeemerDeps & {
  contents: ContentsService;
  differences: Pick<DifferenceService, "loadSearchFilter">;
};

/** The streams that write a text while they send it. */
export function createExportStreams(
  { snapshots, contents, comparisons, differences, audit }: ExportStreamDeps,
  { redeem, loadTicketScopes, runAndAuditRefusal }: TicketRedeemer,
) {
  return {
    /** The filtered audit entries in the requested format. @throws AppError `ticket_invalid`. */
    async exportAudit(text: string, caller: TicketOwner, request: RequestContext): Promise<Export> {
      const ticket = await redeem("audit-export", text, caller, request);
      const target = { id: null, label: "audit log", scopes: [everywhere] };
      const auditSubject = createTicketSubject("audit.export", caller, request, target, ticket.correlationId);
      const { format, ...filter } = await runAndAuditRefusal(auditSubject, () => {
        assertStillAllowed(caller, "audit.read", [everywhere]);
        return storedExport.read(ticket.contextJson);
      });
      return {
        contentType: auditExportTypes[format],
        fileName: formatAuditExportName(format, filter),
        pieces: audit.export(filter, format),
        finished: (sentBytes, complete) =>
          audit.write(
            auditSubject,
            complete ? "ok" : "failed",
            complete ? formatByteSize(sentBytes) : formatInterruptedDetail(sentBytes),
          ),
      };
    },

    /** The results of a comparison, as parts of one JSON text. @throws AppError `ticket_invalid` or `not_found`. */
    async exportDifferences(text: string, caller: TicketOwner, request: RequestContext): Promise<Export> {
      const { objectId, correlationId, contextJson } = await redeem("export", text, caller, request);
      const { folder, search } = storedDifferences.read(contextJson);
      const target = { id: objectId, label: objectId, scopes: await loadTicketScopes("export", objectId) };
      const auditSubject = createTicketSubject(
        "snapshot.exportDifferences",
        caller,
        request,
        target,
        correlationId,
      );
      const { a, b, summary, isSearched } = await runAndAuditRefusal(auditSubject, async () => {
        const comparison = comparisons.get(objectId);
        assertStillAllowed(caller, "snapshot.read", [comparison.a, comparison.b]);
        return {
          ...(await comparisons.runIfPostponedAndGet(objectId)),
          isSearched: search && (await differences.loadSearchFilter(objectId, search)),
        };
      });
      const isWhole = folder === undefined && search === undefined;
      return {
        contentType: "application/json; charset=utf-8",
        fileName: "differences.json",
        pieces: streamDifferencesJson(
          // The summary counts the whole datacenter.
          JSON.stringify(isWhole ? { a, b, summary } : { a, b, folder, pattern: search?.pattern }).slice(
            0,
            -1,
          ),
          comparisons.streamRows(objectId, folder, isSearched),
        ),
        // The export was recorded when the ticket was created, so only a failure is added.
        finished: async (sentBytes, complete) =>
          complete ? null : audit.write(auditSubject, "failed", formatInterruptedDetail(sentBytes)),
      };
    },

    /** A folder of a snapshot for `consul kv import`. @throws AppError `ticket_invalid`, `not_found` or `archive_invalid`. */
    async exportFolder(text: string, caller: TicketOwner, request: RequestContext): Promise<Export> {
      const ticket = await redeem("folder-export", text, caller, request);
      const { id, path, reason } = storedFolder.read(ticket.contextJson);
      const scopes = await loadTicketScopes("folder-export", id);
      const target = { id, label: formatSnapshotAuditLabel(scopes[0]?.datacenter ?? null, id), scopes };
      const auditSubject = {
        ...createTicketSubject("secret.reveal", caller, request, target, ticket.correlationId),
        reason,
      };
      const { folder, keys, pieces } = await runAndAuditRefusal(auditSubject, async () => {
        assertStillAllowed(caller, "secret.reveal", [await snapshots.readScope(id)]);
        return contents.exportFolder(id, path);
      });
      const what = `${formatFolderLabel(folder)} with ${formatCountWithNoun(keys, "key")}`;
      return {
        contentType: "application/json; charset=utf-8",
        fileName: formatFolderFileName(id, folder),
        pieces,
        finished(sentBytes, complete, error) {
          if (complete)
            return audit.write(auditSubject, "ok", `${what}, downloaded as ${formatByteSize(sentBytes)}`);
          const why = isAppError(error) ? ` (${toShortPrintableLine(error.userMessage, 200)})` : "";
          return audit.write(auditSubject, "failed", `${what}${why}, ${formatInterruptedDetail(sentBytes)}`);
        },
      };
    },
  };
}

/** Only ASCII letters, digits and dashes of the folder, because the name goes into a header. */
const formatFolderFileName = (id: string, folder: string): string =>
  `${[id, ...(folder.slice(0, 80).match(/\w+/g) ?? [])].join("-")}.json`;

async function* streamDifferencesJson(head: string, rows: AsyncIterable<unknown>): AsyncGenerator<string> {
  let before = `${head},"differences":[\n`;
  for await (const row of rows) {
    yield before + JSON.stringify(row);
    before = ",\n";
  }
  yield before.endsWith("[\n") ? `${before}]}\n` : "\n]}\n";
}
