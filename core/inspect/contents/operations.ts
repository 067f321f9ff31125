import { ticket } from "#core/backup/snapshots/contract.ts";
import { loadSnapshotAuditTarget, type SnapshotService } from "#core/backup/snapshots/index.ts";
import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import { requireTicketOwnerId } from "#core/kernel/operations/operation.ts";
import type { TicketService } from "#core/platform/access/index.ts";
import {
  childrenInput,
  childrenPage,
  contentsRecordsPage,
  contentsSummary,
  exportFolderInput,
  historyInput,
  type KeyValue,
  keyHistory,
  keyValue,
  recordsInput,
  revealedRecord,
  revealedValue,
  revealRecordInput,
  revealValueInput,
  searchInput,
  searchPage,
  summaryInput,
  valueInput,
} from "./contract.ts";
import { chooseHiddenTexts, chooseSecretDisclosure } from "./disclosure.ts";
import { formatFolderLabel, formatKeyLabel, resolveKeyId } from "./rows.ts";
import type { ContentsService } from "./service.ts";

/** The audit log only records a read if the answer has a value that isn't redacted. */
export const toAuditOutcomeIfDisclosed = (...values: (Pick<KeyValue, "value"> | null)[]) =>
  values.some((keyValue) => keyValue !== null && keyValue.value.state !== "closed")
    ? { outcome: "ok" as const }
    : null;

export function createContentsOperations(deps: {
  contents: ContentsService;
  snapshots: SnapshotService;
  tickets: TicketService;
}) {
  const { contents, snapshots, tickets } = deps;
  const loadAuditTarget = (id: string) => loadSnapshotAuditTarget(snapshots, id);
  const loadTargetFromInput = (_: OperationRunContext, { id }: { id: string }) => loadAuditTarget(id);
  const seenWith = "snapshot.read" as const;
  const reading = {
    audit: "none" as const,
    auditAction: "snapshot.look",
    seenWith,
    target: loadTargetFromInput,
  };
  const revealing = {
    seenWith,
    permission: "secret.reveal" as const,
    signIn: "recent" as const,
    audit: "act" as const,
    auditAction: "secret.reveal",
  };

  return {
    "contents.summary": defineOperation({
      api: ["GET /snapshots/{id}/contents", "List record types with counts and sizes"],
      uses: "contents",
      input: summaryInput,
      output: contentsSummary,
      permission: "snapshot.read",
      ...reading,
      run: (_, input) => contents.readSummary(input.id),
    }),
    "contents.children": defineOperation({
      api: ["GET /snapshots/{id}/keys", "List keys and folders under a prefix", { alsoPost: true }],
      uses: "contents",
      input: childrenInput,
      output: childrenPage,
      permission: "snapshot.read",
      ...reading,
      run: (_, input) => contents.listChildren(input),
    }),
    "contents.search": defineOperation({
      api: ["GET /snapshots/{id}/keys/search", "Search keys by prefix or pattern"],
      uses: "contents",
      input: searchInput,
      output: searchPage,
      permission: "snapshot.read",
      ...reading,
      run: (_, input) => contents.search(input),
    }),
    "contents.history": defineOperation({
      api: [
        "GET /clusters/{clusterId}/datacenters/{datacenter}/keys/history",
        "Get the history of a key or prefix across all snapshots",
      ],
      uses: "contents",
      input: historyInput,
      output: keyHistory,
      permission: "snapshot.read",
      ...reading,
      target: (_, { clusterId, datacenter }) => ({
        kind: "datacenter",
        id: null,
        label: datacenter,
        scopes: [{ clusterId, datacenter }],
      }),
      run: (_, input) => contents.readKeyHistory(input),
    }),
    "contents.records": defineOperation({
      api: ["GET /snapshots/{id}/records", "List records of one type, with secrets redacted"],
      uses: "contents",
      input: recordsInput,
      output: contentsRecordsPage,
      permission: "snapshot.read",
      ...reading,
      run: async ({ caller }, input) => {
        const scopes = [await snapshots.readScope(input.id)];
        return contents.listRecords(input, chooseHiddenTexts(caller, scopes, input.masked));
      },
    }),
    "contents.value": defineOperation({
      api: ["GET /snapshots/{id}/value", "Get the value of a key", { alsoPost: true }],
      uses: "contents",
      input: valueInput,
      output: keyValue,
      permission: "snapshot.values",
      // A value can be a secret without looking like one, so reads are logged.
      audit: "read",
      auditAction: "snapshot.values",
      seenWith,
      target: loadTargetFromInput,
      detail: (input) => `key ${formatKeyLabel(resolveKeyId(input))}`,
      judge: toAuditOutcomeIfDisclosed,
      run: ({ caller }, input) =>
        contents.readValue(input.id, resolveKeyId(input), chooseSecretDisclosure(caller, input.masked)),
    }),
    "contents.revealValue": defineOperation({
      api: ["POST /snapshots/{id}/value/reveal", "Reveal a redacted value; requires a reason"],
      uses: "contents",
      input: revealValueInput,
      output: revealedValue,
      ...revealing,
      target: (_, input) => loadAuditTarget(input.id),
      reason: (input) => input.reason,
      detail: (input) => `key ${formatKeyLabel(resolveKeyId(input))}`,
      run: (_, input) => contents.revealValue(input.id, resolveKeyId(input)),
    }),
    "contents.revealRecord": defineOperation({
      api: ["POST /snapshots/{id}/records/reveal", "Reveal the secrets of a record; requires a reason"],
      uses: "contents",
      input: revealRecordInput,
      output: revealedRecord,
      ...revealing,
      target: (_, input) => loadAuditTarget(input.id),
      reason: (input) => input.reason,
      detail: (input) => `${input.kind} ${input.identity.slice(0, 200)}`,
      run: (_, input) => contents.revealRecord(input.id, input.kind, input.identity),
    }),
    "contents.exportFolder": defineOperation({
      api: [
        "GET /snapshots/{id}/keys/export",
        "Download a folder for consul kv import; requires a reason",
        { bytes: { responseTypes: ["application/json"] } },
      ],
      uses: "transfer",
      input: exportFolderInput,
      output: ticket,
      ...revealing,
      audit: "long-act",
      target: loadTargetFromInput,
      reason: (input) => input.reason,
      detail: (input) => formatFolderLabel(input.path),
      before: (input) => contents.assertExportable(input.id, input.path),
      run: async ({ caller, correlationId, tx }, input) => {
        const userId = requireTicketOwnerId(caller);
        const issued = await tickets.issue(
          { kind: "folder-export", objectId: input.id, userId, correlationId, context: input },
          tx,
        );
        return { url: `/stream/folder-exports/${issued.text}`, expiresAt: issued.expiresAt.toISOString() };
      },
    }),
  };
}
