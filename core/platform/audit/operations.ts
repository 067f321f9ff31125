import type { z } from "zod";
import { defineOperation, type Tx } from "#core/engine/db/index.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { type OperationTarget, requireTicketOwnerId } from "#core/kernel/operations/operation.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import {
  type AuditEntry,
  activity,
  activityInput,
  archiveInput,
  archiveReport,
  auditEntryDetail,
  auditEntryInput,
  auditExportTicket,
  auditFacets,
  auditListInput,
  auditPage,
  auditSegments,
  chainReport,
  deletedSnapshot,
  exportInput,
  lastChainReport,
  withoutKeyNames,
} from "./contract.ts";
import { findActuallyRestoredSnapshot, type Rollbacks, readSnapshotActivity } from "./reading/activity.ts";
import { buildActionFilters } from "./sentences/action-filters.ts";
import { listAuditEdits } from "./sentences/edits.ts";
import { buildAuditSentence } from "./sentences/sentence.ts";
import type { SentenceEntry } from "./sentences/target-text.ts";
import type { AuditService } from "./service.ts";

/** The data in the ticket of an export. */
type AuditExportContext = z.output<typeof exportInput>;

type AuditOperationDeps = {
  audit: AuditService;
  /** The snapshot as a target, with its datacenters. Throws `not_found`. */
  loadSnapshotTarget: (snapshotId: string) => Promise<OperationTarget>;
  rollbacks: Rollbacks;
  issueTicket: (
    ticket: {
      kind: "audit-export";
      objectId: string;
      userId: string;
      correlationId: string;
      context: AuditExportContext;
    },
    tx: Tx,
  ) => Promise<{ text: string; expiresAt: Date }>;
};

// Readers of the log see all of it, because its entries can't be separated by cluster.
const wholeLog = { kind: "audit", id: null, label: "audit log", scopes: [everywhere] };
const getWholeLogTarget = () => wholeLog;
const readDefaults = { permission: "audit.read" as const, audit: "none" as const, target: getWholeLogTarget };

/** Removed clusters count for the labels, because the log still has their entries. */
async function createEntryDescriber(audit: AuditService, entries: readonly AuditEntry[]) {
  const getMentions = await audit.readMentions(entries);
  const findApproval = await audit.approvals.loadForEntries(entries);
  const clusters = await audit.listClusters();
  const formatDatacenter = createDatacenterLabeler(
    clusters.map(({ id, name }) => ({ clusterId: id, clusterName: name })),
  );
  const clusterNames = new Map(clusters.map(({ id, name }) => [id, name]));
  const tokens = await audit.listTokens();
  return <Entry extends SentenceEntry & AuditEntry>(entry: Entry) => {
    const cluster = entry.cluster ?? clusters.find(({ id }) => id === entry.clusterId) ?? null;
    const approval = findApproval(entry);
    return {
      ...entry,
      approval,
      sentence: buildAuditSentence({ ...entry, cluster, formatDatacenter, approval }),
      edits: listAuditEdits(entry, clusterNames),
      mentions: getMentions(entry),
      token: tokens.find(({ id }) => id === entry.actorId) ?? null,
      deletedSnapshot:
        entry.action === "snapshot.delete"
          ? (deletedSnapshot.safeParse(entry.changes?.before).data ?? null)
          : null,
    };
  };
}

export function createAuditOperations(deps: AuditOperationDeps) {
  return { ...createReadOperations(deps), ...createMaintenanceOperations(deps) };
}

function createReadOperations({ audit, loadSnapshotTarget, rollbacks }: AuditOperationDeps) {
  return {
    "audit.list": defineOperation({
      api: ["GET /audit", "List audit log entries, newest first"],
      input: auditListInput,
      output: auditPage,
      auditAction: "audit.list",
      ...readDefaults,
      run: async (_, input) => {
        const page = await audit.list(input);
        return { ...page, rows: page.rows.map(await createEntryDescriber(audit, page.rows)) };
      },
    }),
    "audit.get": defineOperation({
      api: ["GET /audit/entries/{entry}", "Get an entry and its position in the hash chain"],
      input: auditEntryInput,
      output: auditEntryDetail,
      auditAction: "audit.get",
      ...readDefaults,
      run: async (_, input) => {
        const entryDetail = await audit.get(input.entry);
        const findApproval = await audit.approvals.loadForEntries(entryDetail.correlated);
        const linkedIds = findApproval(entryDetail)?.correlationIds.filter(
          (id) => id !== entryDetail.correlationId,
        );
        const linked = await audit.listCorrelated(linkedIds ?? []);
        const describeEntry = await createEntryDescriber(audit, [
          entryDetail,
          ...entryDetail.correlated,
          ...linked,
        ]);
        return {
          ...describeEntry(entryDetail),
          correlated: entryDetail.correlated.map(describeEntry),
          linked: linked.map(describeEntry),
          reallyOf: await findActuallyRestoredSnapshot(rollbacks, entryDetail),
        };
      },
    }),
    "audit.facets": defineOperation({
      api: ["GET /audit/facets", "List the users, actions and clusters in the log"],
      output: auditFacets,
      auditAction: "audit.facets",
      ...readDefaults,
      run: async () => {
        const { actors, actions } = await audit.readFacets();
        return {
          actors,
          actions,
          actionFilters: buildActionFilters(actions),
          tokenCreators: [
            ...new Set(
              (await audit.listTokens()).map(({ creator }) => creator).filter((creator) => creator !== null),
            ),
          ],
          clusters: await audit.listClusters(),
          beginsAt: await audit.readFirstEntryTime(),
        };
      },
    }),
    "audit.chain": defineOperation({
      api: ["GET /audit/chain", "Get the last hash chain verification"],
      output: lastChainReport,
      auditAction: "audit.chain",
      ...readDefaults,
      run: ({ request }) => audit.readStatusAndVerifyIfDue({ mayCheck: request.isAhead !== true }),
    }),
    "audit.segments": defineOperation({
      api: ["GET /audit/segments", "List archive files of the log"],
      output: auditSegments,
      auditAction: "audit.segments",
      ...readDefaults,
      run: async () => ({ segments: await audit.listSegments() }),
    }),
    "audit.custody": defineOperation({
      api: ["GET /snapshots/{id}/custody", "List the activity of a snapshot, also after its deletion"],
      input: activityInput,
      output: activity,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "audit.custody",
      seenWith: "snapshot.read",
      target: (_, { id }) =>
        loadSnapshotTarget(id).catch((error: unknown) => loadDeletedSnapshotTarget(audit, id, error)),
      run: async ({ reach }, { id }) => {
        const { events, more } = await readSnapshotActivity(audit, rollbacks, id);
        const findApproval = await audit.approvals.loadForEntries(
          events.filter(({ action }) => action === "restore.run" || action === "recovery.apply"),
        );
        const visibleEvents = events.map((event) => ({
          ...(reach === null ? event : redactEventTarget(event, id)),
          // Deleted keys are the target's, which this reader may not see.
          detail: event.detail && withoutKeyNames(event.detail),
          approval: findApproval(event) ?? undefined,
        }));
        return { events: visibleEvents, more };
      },
    }),
  };
}

/** A deleted snapshot has no row, so the entry of its deletion says who may see it. @throws `error` for other IDs. */
async function loadDeletedSnapshotTarget(
  audit: AuditService,
  id: string,
  error: unknown,
): Promise<OperationTarget> {
  const deletion = isAppError(error, "not_found") ? await audit.findSnapshotDeletion(id) : null;
  if (deletion === null) throw error;
  const { target: label, clusterId, datacenter } = deletion;
  return { kind: "snapshot", id, label, scopes: [{ clusterId, datacenter }] };
}

function createMaintenanceOperations({ audit, issueTicket }: AuditOperationDeps) {
  return {
    "audit.verify": defineOperation({
      api: ["POST /audit/verify", "Verify the whole hash chain"],
      uses: "auditLog",
      output: chainReport,
      permission: "audit.read",
      audit: "act",
      auditAction: "audit.verify",
      target: getWholeLogTarget,
      judge({ broken, readError }) {
        const detail =
          broken === null ? readError : `The hash chain is broken at entry ${broken.entry}. ${broken.words}`;
        return detail === null ? { outcome: "ok" } : { outcome: "failed", detail };
      },
      run: () => audit.verify(),
    }),
    "audit.export": defineOperation({
      api: [
        "GET /audit/export",
        "Export matching entries as CSV or JSON Lines",
        { bytes: { responseTypes: ["text/csv", "application/jsonl"] } },
      ],
      uses: "transfer",
      input: exportInput,
      output: auditExportTicket,
      permission: "audit.read",
      audit: "long-act",
      auditAction: "audit.export",
      target: getWholeLogTarget,
      detail: describeExportFilter,
      run: async (context, input) => {
        const userId = requireTicketOwnerId(context.caller);
        const { correlationId, tx } = context;
        const issued = await issueTicket(
          { kind: "audit-export", objectId: "audit", userId, correlationId, context: input },
          tx,
        );
        return { url: `/stream/audit-exports/${issued.text}`, expiresAt: issued.expiresAt.toISOString() };
      },
    }),
    "audit.archive": defineOperation({
      api: ["POST /audit/archive", "Archive old entries"],
      uses: "auditLog",
      input: archiveInput,
      output: archiveReport,
      permission: "audit.manage",
      audit: "act",
      auditAction: "audit.archive",
      target: getWholeLogTarget,
      detail: (input) => `keep ${input.keepDays} days`,
      run: (_, input) => audit.archive(input.keepDays),
    }),
  };
}

/**
 * Hides the other side of a comparison or restore, which can be in a cluster that this reader may not see. Users who
 * may see everything get the full entry.
 */
function redactEventTarget<Event extends { action: string }>(event: Event, id: string): Event {
  return { ...event, target: event.action.startsWith("restore.") ? `a datacenter from ${id}` : id };
}

/** `csv, action=snapshot.take, outcome=denied`: the exported part of the log. */
function describeExportFilter({ format, ...filter }: AuditExportContext): string {
  const conditions = Object.entries(filter)
    .filter(([, value]) => value !== undefined && value !== "")
    .map(([name, value]) => `${name}=${value}`);
  return [format, ...conditions].join(", ").slice(0, 500);
}
