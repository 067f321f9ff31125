import type { z } from "zod";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { actorKinds, type ChainReport, type SentenceFacts } from "#core/platform/audit/contract.ts";
import {
  type ApprovalLookup,
  formatAuditSentence,
  listFieldEdits,
  parseChanges,
} from "#core/platform/audit/index.ts";
import { rolesActions, rulesActions } from "./actions.ts";
import { gatherAlerts } from "./alerts.ts";
import type { EvidenceReport, evidenceInput } from "./contract.ts";
import { gatherDatacenters } from "./datacenters.ts";
import { gatherDisclosures } from "./disclosures.ts";
import { judgeReportPeriod } from "./exceptions.ts";
import { listHeldRoles, listUsersWithAssumedRoles } from "./held-roles.ts";
import { type HolderSources, listPermissionHolders } from "./holders.ts";
import { formatEvidenceLabel } from "./labels.ts";
import { listReportLimitations } from "./limitations.ts";
import { allTime, type ReportSpan } from "./slices.ts";
import type { EvidenceStore } from "./store.ts";

export type EvidenceSources = HolderSources & {
  store: EvidenceStore;
  /** The known datacenters, also those without any snapshot. */
  datacenters: () => Promise<readonly Datacenter[]>;
  /** The safeguards of a cluster that are marked as not needed. */
  listNotNeededSafeguards: (
    clusterId: string,
  ) => Promise<Omit<EvidenceReport["notNeeded"][number], "clusterName">[]>;
  verify: () => Promise<ChainReport>;
  readInstallTime: () => Promise<string | null>;
  version: string;
};

type Entries = Awaited<ReturnType<EvidenceStore["listAuditEntries"]>>;

/** Collects the data of a period from the database. */
export async function gatherEvidence(
  sources: EvidenceSources,
  input: z.output<typeof evidenceInput> & { from: string; to: string },
  { madeBy, now }: { madeBy: string; now: Date },
): Promise<EvidenceReport> {
  const { store } = sources;
  const from = new Date(`${input.from}T00:00:00Z`);
  const until = new Date(Date.parse(`${input.to}T00:00:00Z`) + dayMs);
  const span = { from, until: until < allTime.until ? until : allTime.until };
  const end = until < now ? until : now;
  const scope = { clusterId: input.clusterId, datacenter: input.datacenter };
  const reportScope = {
    span,
    scope,
    clusters: await sources.clusters.list(),
    known: await sources.datacenters(),
  };
  const { perhapsNew, ...counted } = await gatherDatacenters(store, reportScope, end);
  const removals = await store.listAuditEntries(["cluster.remove"], allTime);
  const removed = removals.map(({ targetId, target }) => ({ id: targetId ?? "", name: target }));
  const { assumed, ...access } = await gatherAccess(sources, { from, until: end }, removals);
  const { state, archivesElsewhere, lastEntry, head, checkedAt } = await sources.verify();
  const changes = await store.listAuditEntries(rulesActions, span);
  const findApproval = await store.loadApprovals(changes);
  const figures = {
    ...counted,
    ...(await gatherAlerts(store, span, scope)),
    changes: changes.map((row) => toChange(row, findApproval)),
    ...access,
    chain: { state, archivesElsewhere, lastEntry, head, checkedAt },
  };
  const recordedPeriods = {
    ...(await store.readFirstRecordTimes()),
    installedAt: await sources.readInstallTime(),
    assumed,
  };
  return {
    format: 1,
    version: sources.version,
    madeAt: now.toISOString(),
    madeBy,
    from: from.toISOString(),
    to: until.toISOString(),
    reviewer: input.reviewer,
    note: input.note,
    ...judgeReportPeriod(figures),
    gaps: listReportLimitations(
      { ...recordedPeriods, perhapsNew: perhapsNew.map(formatEvidenceLabel) },
      span,
      now,
    ),
    ...figures,
    notNeeded: await gatherNotNeededSafeguards(sources, counted.datacenters),
    disclosures: await gatherDisclosures(store, span, scope, [...removed, ...reportScope.clusters]),
  };
}

async function gatherNotNeededSafeguards(
  sources: EvidenceSources,
  datacenters: EvidenceReport["datacenters"],
) {
  const marks: EvidenceReport["notNeeded"] = [];
  for (const { id, name: clusterName } of await sources.clusters.list())
    if (datacenters.some((datacenter) => datacenter.clusterName === clusterName))
      for (const mark of await sources.listNotNeededSafeguards(id)) marks.push({ clusterName, ...mark });
  return marks;
}

async function gatherAccess(sources: EvidenceSources, span: ReportSpan, removals: Entries) {
  const changes = await sources.store.listAuditEntries(rolesActions, allTime);
  const restorers = await listPermissionHolders(
    sources,
    changes,
    ["restore.run", "snapshot.delete"],
    removals,
  );
  // A backup token receives the archive of each snapshot that it takes.
  const reading = ["snapshot.download", "snapshot.save", "secret.reveal"] as const;
  const readers = await listPermissionHolders(sources, changes, reading, removals);
  return {
    rolesHeld: listHeldRoles(restorers.histories, span),
    people: restorers.now,
    secrets: { rolesHeld: listHeldRoles(readers.histories, span), people: readers.now },
    assumed: [
      ...new Set([restorers, readers].flatMap(({ histories }) => listUsersWithAssumedRoles(histories, span))),
    ],
  };
}

function toChange(row: Entries[number], findApproval: ApprovalLookup): EvidenceReport["changes"][number] {
  const { entry, at, actorName: byName, action, target } = row;
  const actorKind = actorKinds.find((kind) => kind === row.actorKind) ?? "unknown";
  const auditEntry: SentenceFacts = {
    ...row,
    actorKind,
    outcome: "ok",
    changes: parseChanges(row.changesJson),
  };
  return {
    entry,
    at: at.toISOString(),
    byName,
    action,
    target,
    sentence: formatAuditSentence({
      ...auditEntry,
      formatDatacenter: formatReportLabel,
      approval: findApproval(row),
    }),
    edits: listFieldEdits(auditEntry),
    reason: row.reason ?? "",
    silenced: action.startsWith("silence.") ? extractSilencePeriod(auditEntry) : null,
  };
}

/** Some targets name no cluster. */
const formatReportLabel: DatacenterLabeler = ({ clusterName, datacenter }) =>
  clusterName ? formatEvidenceLabel({ clusterName, datacenter }) : datacenter;

function extractSilencePeriod({ changes }: SentenceFacts): EvidenceReport["changes"][number]["silenced"] {
  const { startsAt: from, endsAt: until } = changes?.after ?? changes?.before ?? {};
  return typeof from === "string" && typeof until === "string" ? { from, until } : null;
}
