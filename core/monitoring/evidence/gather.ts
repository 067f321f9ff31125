import type { z } from "zod";
import { secretPermissions } from "#core/kernel/operations/permission.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  actorKinds,
  type ChainBreak,
  type ChainReport,
  type SentenceFacts,
} from "#core/platform/audit/contract.ts";
import {
  type ApprovalLookup,
  formatAuditSentence,
  listAuditEdits,
  parseChanges,
} from "#core/platform/audit/index.ts";
import { listAccounts } from "./accounts.ts";
import { rolesActions, rulesActions } from "./actions.ts";
import { type AlertSources, gatherAlerts } from "./alerts.ts";
import { answerQuestions } from "./answers.ts";
import type { EvidenceReport, evidenceInput } from "./contract.ts";
import { gatherDatacenters } from "./datacenters.ts";
import { type DestinationSources, listDestinationProtection, readDestinations } from "./destinations.ts";
import { gatherDisclosures } from "./disclosures.ts";
import { judgeReportPeriod } from "./exceptions.ts";
import { listHeldRoles, listUsersWithAssumedRoles } from "./held-roles.ts";
import { type Accounts, type HolderSources, listPermissionHolders, readAccounts } from "./holders.ts";
import { formatEvidenceLabel } from "./labels.ts";
import { findMissingHistory, listReportLimitations } from "./limitations.ts";
import { allTime, isInScope, type ReportSpan, type ScopeFilter } from "./slices.ts";
import type { AuditRow, EvidenceStore } from "./store.ts";

export type EvidenceSources = HolderSources &
  AlertSources &
  DestinationSources & {
    /** The known datacenters, also those without any snapshot. */
    datacenters: () => Promise<readonly Datacenter[]>;
    /** The safeguards of a cluster that are marked as not needed. */
    listNotNeededSafeguards: (
      clusterId: string,
    ) => Promise<Omit<EvidenceReport["notNeeded"][number], "clusterName">[]>;
    listChainBreaks: () => Promise<readonly ChainBreak[]>;
    verify: () => Promise<ChainReport>;
    readInstallTime: () => Promise<string | null>;
    version: string;
  };

const clusterActions = ["cluster.add", "cluster.remove", "cluster.remove_datacenter"];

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
  const { clusterEntries, destinationEntries, roleEntries, removals } = await readHistoryEntries(store);
  const clusters = await sources.clusters.list();
  const allClusters = [
    ...removals.map(({ targetId, target }) => ({ id: targetId ?? "", name: target })),
    ...clusters,
  ];
  const destinations = await readDestinations(sources);
  const names = { clusters: toNamesById(allClusters), destinations: toNamesById(destinations) };
  const firstRecordTimes = await store.readFirstRecordTimes();
  const reportScope = {
    span,
    scope,
    clusters,
    known: await sources.datacenters(),
    clusterEntries,
  };
  const { perhapsNew, manualDeletions, ...counted } = await gatherDatacenters(store, reportScope, end);
  const accounts = await readAccounts(sources, roleEntries, removals, await store.loadNameSuffixes());
  const { assumed, ...access } = summarizeAccess(accounts, { from, until: end });
  const { state, archivesElsewhere, lastEntry, head, checkedAt } = await sources.verify();
  // A break that was found after the period can be in one of its entries.
  const breaks = (await sources.listChainBreaks()).filter(({ foundAt }) => new Date(foundAt) >= from);
  const changes = (await store.listAuditEntries(rulesActions, span)).filter(
    (row) => isInScope(row, scope) && !isRepeatedRevocation(row),
  );
  const findApproval = await store.loadApprovals(changes);
  const figures = {
    ...counted,
    ...(await gatherAlerts(sources, span, scope)),
    manualDeletions: await manualDeletions.list(store, names),
    changes: changes.map((row) => toChange(row, findApproval, names.clusters)),
    ...access,
    chain: { state, archivesElsewhere, lastEntry, head, checkedAt, breaks },
  };
  const recordedPeriods = {
    ...firstRecordTimes,
    installedAt: await sources.readInstallTime(),
    assumed,
    perhapsNew: perhapsNew.map(formatEvidenceLabel),
  };
  const judgement = judgeReportPeriod(figures);
  return {
    format: 1,
    version: sources.version,
    madeAt: now.toISOString(),
    madeBy,
    from: from.toISOString(),
    to: until.toISOString(),
    scope: await readReportScope(sources, input),
    reviewer: input.reviewer,
    note: input.note,
    ...judgement,
    answers: answerQuestions({ ...figures, ...judgement }, findMissingHistory(recordedPeriods, span, now)),
    gaps: listReportLimitations(recordedPeriods, span, now),
    ...figures,
    destinations: await listDestinationProtection(store, destinations, {
      scope,
      destinationEntries,
      clusterNames: names.clusters,
      now,
    }),
    accounts: listAccounts(accounts, { from, now }),
    notNeeded: await gatherNotNeededSafeguards(sources, counted.datacenters),
    disclosures: await gatherDisclosures(store, span, scope, allClusters),
  };
}

/** What a report is limited to. It can be a cluster that was removed. */
export async function readReportScope(
  { clusters, store }: Pick<EvidenceSources, "clusters" | "store">,
  { clusterId, datacenter }: ScopeFilter,
): Promise<EvidenceReport["scope"]> {
  const clusterName =
    clusterId === undefined
      ? null
      : ((await clusters.list()).find(({ id }) => id === clusterId)?.name ??
        (await store.findRemovedClusterName(clusterId)) ??
        clusterId);
  return { clusterName, datacenter: datacenter ?? null };
}

const toNamesById = (rows: readonly { id: string; name: string }[]) =>
  new Map(rows.map(({ id, name }) => [id, name]));

/** Goes through the whole log only once for all that also needs the time before the period. */
async function readHistoryEntries(store: EvidenceStore) {
  const entries = await store.listAuditEntries(
    [...clusterActions, "destination.set", ...rolesActions],
    allTime,
  );
  const filterEntries = (actions: readonly string[]) =>
    entries.filter(({ action }) => actions.includes(action));
  return {
    clusterEntries: filterEntries(clusterActions),
    removals: filterEntries(["cluster.remove"]),
    destinationEntries: filterEntries(["destination.set"]),
    roleEntries: filterEntries(rolesActions),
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

function summarizeAccess(accounts: Accounts, span: ReportSpan) {
  const restorers = listPermissionHolders(accounts, ["restore.run", "folder.restore", "snapshot.delete"]);
  const readers = listPermissionHolders(accounts, secretPermissions);
  return {
    rolesHeld: listHeldRoles(restorers.histories, span),
    people: restorers.now,
    secrets: { rolesHeld: listHeldRoles(readers.histories, span), people: readers.now },
    assumed: [
      ...new Set([restorers, readers].flatMap(({ histories }) => listUsersWithAssumedRoles(histories, span))),
    ],
  };
}

const isRepeatedRevocation = ({ action, changesJson }: AuditRow): boolean =>
  action === "token.revoke" && parseChanges(changesJson)?.before?.revokedAt != null;

function toChange(
  row: AuditRow,
  findApproval: ApprovalLookup,
  clusterNames: ReadonlyMap<string, string>,
): EvidenceReport["changes"][number] {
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
    edits: listAuditEdits(auditEntry, clusterNames),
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
