import { z } from "zod";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { toJson } from "#core/engine/db/index.ts";
import { redactHiddenDatacenter, redactHiddenOrigin } from "#core/inspect/origin/index.ts";
import { isCopyOrigin } from "#core/inspect/origin/names.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import { type ApprovalRecord, isOwnRequest } from "#core/platform/approvals/index.ts";
import { identityView } from "#core/restore/drills/contract.ts";
import { describeSourceRole, findApprovalRefusal } from "./approver.ts";
import {
  type IdentityView,
  type RestoreDetail,
  type RestoreRow,
  type RestoreSample,
  restoreRow,
  restoreSample,
  rollbackForMs,
  type SavedAuthMethods,
  unknownHoldsMs,
  type WithoutSafety,
} from "./contract.ts";
import type { CopyRole } from "./copy/role.ts";
import { buildRestoreNextSteps } from "./next-steps.ts";
import { otherConsulText } from "./other-consul.ts";
import { findUnacceptedWarnings, type PreflightCheckResult } from "./preflight/check-result.ts";
import { replaceDeletedTokenChecks } from "./preflight/late-impact.ts";
import { findNodeRepairSource } from "./preflight/new-servers-checks.ts";
import type { RestoreProgress } from "./run/deps.ts";
import { parseRestoreDoubts } from "./run/doubts.ts";
import { resolveWorkloadAndTokenImpact } from "./run/late-impact.ts";
import { mayBeAppliedAfter, mayServersDiffer, parseAcceptedWarningNames } from "./run/outcome-text.ts";
import { summarizeRemovedRecords } from "./run/removed.ts";
import { toRestoreStepView } from "./step-titles.ts";
import type { RestoreEventRecord, RestoreRecord, RestoreSampleRecord, SentLater } from "./store.ts";
import { parseRestoreOrigin } from "./stored-origin.ts";

const storedFindings = defineStoredJson(
  "the comparison after a restore",
  z.object({ snapshot: identityView.nullable(), safety: identityView.nullable() }),
);

const toIsoOrNull = (date: Date | null): string | null => date?.toISOString() ?? null;

type RowParts = { isRolledBack: boolean; reach: Reach; request: ApprovalRecord | null };

/** Without the wait for approval. */
export function computeRestoreDurationMs(
  { startedAt, finishedAt }: RestoreRecord,
  request: ApprovalRecord | null,
): number | null {
  if (request !== null && request.state !== "approved") return null;
  const runSince = request?.endedAt ?? startedAt;
  return finishedAt === null ? null : finishedAt.getTime() - runSince.getTime();
}

export function toRestoreRow(
  row: RestoreRecord,
  live: RestoreProgress | null,
  { isRolledBack, reach, request }: RowParts,
): RestoreRow {
  const origin = parseRestoreOrigin(row);
  return toJson(restoreRow, {
    ...row,
    snapshotDatacenter: redactHiddenDatacenter(row, origin, reach),
    origin: redactHiddenOrigin(origin, reach),
    isRolledBack,
    requestState: request?.state,
    approvedByName: request?.state === "approved" ? request.endedByName : null,
    durationMs: computeRestoreDurationMs(row, request),
    phase: live?.phase ?? row.phase,
    bytesSent: live !== null && live.bytesSent > 0 ? live.bytesSent : row.bytesSent,
    watchUntil: row.phase === "watching" ? row.watchUntil : null,
    cancellable: row.state === "waiting" || (row.state === "running" && live !== null && !live.firstByteSent),
  });
}

type SinceThen = {
  sentLater: SentLater;
  /** The cluster no longer has the addresses of this restore. */
  isOtherConsul: boolean;
  nowMs: number;
};
export type RollbackLimits = SinceThen & {
  /** Until when the approval of a restore covers its rollbacks. null: the cluster requires no approval. */
  approvedUntilMs: number | null;
};

type RestoreDetailParts = RowParts &
  RollbackLimits & {
    steps: readonly RestoreEventRecord[];
    log: { lines: readonly RestoreEventRecord[]; total: number };
    samples: readonly RestoreSampleRecord[];
    safety: SnapshotDetail | null;
    returns: readonly { id: string }[];
    withoutSafety: WithoutSafety;
    authMethods: SavedAuthMethods | null;
    /** The checks of its preflight. */
    lines: readonly PreflightCheckResult[];
    /** For a rollback, those of the restore that it undoes. The same tokens, certificates and locks change again. */
    undoneLines: readonly PreflightCheckResult[] | null;
    /** For a rollback, whether its snapshot has Vault's storage. null: unknown, or another restore. */
    hasVault: boolean | null;
    copyRole: CopyRole;
    /** The scope of the snapshot while the restore waits for approval, and otherwise null. */
    requestSource: Scope | null;
    tokenPlan: RestoreDetail["tokenPlan"];
    openRepairs: RestoreDetail["openRepairs"];
  };

export function toRestoreDetail(
  row: RestoreRecord,
  live: RestoreProgress | null,
  parts: RestoreDetailParts,
  viewer: Caller,
): RestoreDetail {
  const listRow = toRestoreRow(row, live, parts);
  const findings = parseFindings(row);
  const { hasMetOtherServers = false } = parseRestoreDoubts(row);
  const samples = parts.samples.map((sample) => toJson(restoreSample, sample));
  const { workloads, deletedTokens } = resolveWorkloadAndTokenImpact(row, parts.lines);
  const whyNoReturn = findRollbackObstacle(row, parts.safety, parts);
  const { openRepairs, copyRole, hasVault } = parts;
  return {
    ...listRow,
    steps: parts.steps.map(toRestoreStepView).filter((step) => step !== null),
    log: parts.log.lines.map(({ at, text }) => ({ at: at.toISOString(), text })),
    logTotal: parts.log.total,
    safetySnapshot: toSafetySnapshotView(parts.safety),
    withoutSafetyReason: row.withoutSafetyReason,
    withoutSafety: parts.withoutSafety,
    approval: toApproval(row, parts, viewer),
    accepted: parseAcceptedWarningNames(row),
    folded: parts.lines.filter(({ isFolded }) => isFolded).map(({ name }) => name),
    tokenPlan: parts.tokenPlan,
    unaccepted: findUnacceptedWarnings(parts.lines, parseAcceptedWarningNames(row)).map(
      ({ name, title }) => ({ name, title }),
    ),
    nodeSource: findNodeRepairSource(parts.lines),
    openRepairs: parts.isRolledBack ? null : parts.openRepairs,
    preflightId: row.preflightId,
    againstSnapshot: findings.snapshot,
    againstSafety: findings.safety,
    mayServersDiffer: mayServersDiffer(row),
    hasMetOtherServers,
    removed: summarizeRemovedRecords(row),
    checkedAt: toIsoOrNull(row.checkedAt),
    samples,
    leaderName: parts.safety?.leader === samples.at(-1)?.leader ? (parts.safety?.leaderName ?? null) : null,
    leaderChanges: countLeaderChanges(samples),
    outages: findLeaderOutages(samples.filter(({ at }) => at >= (listRow.finishedAt ?? ""))),
    watch: assessMonitoringResult(row, samples),
    nextSteps: buildRestoreNextSteps(
      { ...listRow, hasMetOtherServers, openRepairs, copyRole, hasVault },
      replaceDeletedTokenChecks(parts.undoneLines ?? parts.lines, deletedTokens),
      workloads,
    ),
    isCopy: isCopyOrigin(parseRestoreOrigin(row)),
    canReturn: whyNoReturn === null,
    returnUntil: whyNoReturn === null ? computeRollbackDeadline(row, parts) : null,
    whyNoReturn,
    returnedBy: parts.returns.map(({ id }) => id),
    canCheckAgain: findComparisonObstacle(row, parts) === null,
    isComparedEachMinute: isComparedEachMinute(row, parts),
    authMethods: parts.authMethods,
  };
}

function parseFindings(row: RestoreRecord): { snapshot: IdentityView | null; safety: IdentityView | null } {
  return storedFindings.readOr(row.verdictJson, { snapshot: null, safety: null });
}

function countLeaderChanges(samples: readonly RestoreSample[]): number {
  const leaders = samples.map(({ leader }) => leader).filter((leader) => leader !== null);
  return leaders.filter((leader, at) => at > 0 && leader !== leaders[at - 1]).length;
}

/** From the first check without a leader to the next one with a leader. */
function findLeaderOutages(samples: readonly RestoreSample[]): RestoreDetail["outages"] {
  const outages: RestoreDetail["outages"] = [];
  for (const { at, problem } of samples) {
    const last = outages.at(-1);
    const isOpen = last !== undefined && last.until === null;
    if (isOpen && problem === null) last.until = at;
    if (!isOpen && problem !== null) outages.push({ from: at, until: null, problem });
  }
  return outages;
}

/**
 * Steady if the latest check finds a leader, the same number of servers, all of them healthy, and an index that has not
 * decreased, because Consul continues from the higher one. null: unknown.
 */
function assessMonitoringResult(
  row: RestoreRecord,
  samples: readonly RestoreSample[],
): RestoreDetail["watch"] {
  const last = samples.at(-1);
  if (row.state !== "succeeded" || last === undefined) return null;
  // The first sample is from before the restore.
  if (row.phase === "done" && last.at < (toIsoOrNull(row.finishedAt) ?? "")) return null;
  if (last.problem !== null) return "unsettled";
  if (last.serversTotal === null) return null;
  const firstIndex = samples.find(({ raftIndex }) => raftIndex !== null)?.raftIndex ?? 0;
  if (last.raftIndex !== null && last.raftIndex < firstIndex) return "unsettled";
  const before = samples.find(({ serversTotal }) => serversTotal !== null)?.serversTotal ?? 0;
  return last.serversHealthy === last.serversTotal && last.serversTotal >= before ? "steady" : "unsettled";
}

function toSafetySnapshotView(safety: SnapshotDetail | null): RestoreDetail["safetySnapshot"] {
  if (safety === null) return null;
  const { id, takenAt, archiveBytes, raftIndex, pinned, state } = safety;
  return { id, takenAt, archiveBytes, raftIndex, pinned, state };
}

/** After this time, later changes hide the effects of a restore. */
const checkForMs = 7 * 24 * 3_600_000;

/** Why it can't be compared again, or null. A failed restore that had sent data can still have been applied later. */
export function findComparisonObstacle(
  row: RestoreRecord,
  { sentLater, isOtherConsul, nowMs }: SinceThen,
): string | null {
  const isOpen = row.state === "unknown" || (row.state === "failed" && row.firstByteSentAt !== null);
  if (!isOpen || row.clusterId === null) return "There is nothing to compare.";
  if (sentLater !== null)
    return "Another restore has run since then, so the current data doesn't show the result of this one.";
  if (isOtherConsul)
    return `${otherConsulText}, so the current data doesn't show the result of this restore.`;
  if (computeMsSinceSent(row, nowMs) > checkForMs)
    return "This restore is more than a week old, so the current data no longer shows its result.";
  return null;
}

/** Whether Consul may still apply its archive, and a comparison can show that. */
export function isComparedEachMinute(row: RestoreRecord, sinceThen: SinceThen): boolean {
  if (row.state !== "unknown" || !mayBeAppliedAfter(row, row.checkedAt)) return false;
  if (mayServersDiffer(row) || parseRestoreDoubts(row).hasMetOtherServers) return false;
  return (
    computeMsSinceSent(row, sinceThen.nowMs) <= unknownHoldsMs &&
    findComparisonObstacle(row, sinceThen) === null
  );
}

/** Measured from the first byte, so that a later comparison doesn't make a restore look recent. */
function computeMsSinceSent({ firstByteSentAt }: RestoreRecord, nowMs: number): number {
  return firstByteSentAt === null ? 0 : Math.abs(nowMs - firstByteSentAt.getTime());
}

/** Why a direct rollback isn't possible, or null. */
export function findRollbackObstacle(
  row: RestoreRecord,
  safety: SnapshotDetail | null,
  { sentLater, isOtherConsul, approvedUntilMs, nowMs }: RollbackLimits,
): string | null {
  if (row.firstByteSentAt === null) return "Nothing was sent to Consul, so there is nothing to roll back.";
  if (row.state === "running" || row.state === "interrupted" || row.state === "waiting")
    return "The restore is still running.";
  if (row.state !== "succeeded" && row.state !== "unknown")
    return "Nothing was replaced, so there is nothing to roll back.";
  if (row.withoutSafetyReason !== null) return "This restore has no safety snapshot.";
  if (safety === null) return "The safety snapshot was deleted.";
  if (safety.state !== "verified") return `The safety snapshot is ${safety.state}.`;
  if (safety.loadProblem?.isCertain) return `Can't roll back: ${safety.loadProblem.title}.`;
  if (row.clusterId === null) return "The cluster was removed from Snapkeep.";
  if (sentLater === "restore")
    return "Another restore has run since then. Start a new restore of the safety snapshot to review the impact first.";
  if (isOtherConsul)
    return `${otherConsulText}. Start a new restore of the safety snapshot to review the impact first.`;
  if (
    approvedUntilMs !== null &&
    (nowMs > approvedUntilMs || nowMs < (row.finishedAt?.getTime() ?? 0) - minuteMs)
  )
    return "The time for a direct rollback is over, and restores in this cluster require approval. Request a restore of the safety snapshot.";
  if (computeMsSinceSent(row, nowMs) <= rollbackForMs) return null;
  return "This restore is more than a day old. Start a new restore of the safety snapshot to review the impact first.";
}

function computeRollbackDeadline(
  { firstByteSentAt }: RestoreRecord,
  { approvedUntilMs }: RollbackLimits,
): string {
  const dayEndMs = (firstByteSentAt?.getTime() ?? 0) + rollbackForMs;
  return new Date(Math.min(dayEndMs, approvedUntilMs ?? dayEndMs)).toISOString();
}

function toApproval(
  row: RestoreRecord,
  { requestSource: source, request }: RestoreDetailParts,
  viewer: Caller,
): RestoreDetail["approval"] {
  if (request === null) return null;
  const { state, expiresAt, endedAt } = request;
  const obstacle =
    source === null
      ? "This request is no longer waiting for approval."
      : (findApprovalRefusal({ ...row, source }, viewer)?.text ?? null);
  return {
    state,
    expiresAt: expiresAt.toISOString(),
    byName: request.endedByName,
    at: toIsoOrNull(state === "expired" ? expiresAt : endedAt),
    mayApprove: obstacle === null,
    whyNot: obstacle,
    isOwn: viewer.kind === "person" && isOwnRequest(row, viewer),
    sourceRoleText: source && describeSourceRole({ ...row, source }),
  };
}
