import { z } from "zod";
import type { SendArchiveOutcome } from "#core/engine/consul/index.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import {
  describeFailedComparison,
  describeRestoreProof,
  type FailedRestoreComparison,
  isProvenUnchanged,
  isRestoreUnanswered,
  lateRestoreMs,
  type RestoreComparison,
  type RestoreProof,
} from "#core/restore/verdict/index.ts";
import type { PreflightCheckName } from "../contract.ts";
import { preflightNames } from "../names.ts";
import { formatUtcMoment } from "../preflight/check-result.ts";
import type { RestoreRecord } from "../store.ts";
import { parseRestoreDoubts } from "./doubts.ts";

const storedAccepted = defineStoredJson(
  "the accepted warnings of a restore",
  z.array(z.enum(preflightNames)),
);

export const auditOutcomesByState: Record<SendArchiveOutcome["state"], "ok" | "failed" | "unknown"> = {
  succeeded: "ok",
  refused: "failed",
  failed: "failed",
  cancelled: "failed",
  unknown: "unknown",
};
export function parseAcceptedWarningNames(row: Pick<RestoreRecord, "acceptedJson">): PreflightCheckName[] {
  return storedAccepted.readOr(row.acceptedJson, []);
}

/** The datacenter could not be compared, so nothing new is known. */
export function createNotComparedOutcome(
  row: RestoreRecord,
  failure: FailedRestoreComparison,
): SendArchiveOutcome {
  const { datacenter, consulStatus, finishedAt, outcomeText } = row;
  // For a repeated comparison, the text starts again, so that it doesn't grow each time.
  const before = (finishedAt === null ? outcomeText : null) ?? "Consul didn't confirm the restore, and";
  const isDoubted = mayServersDiffer(row, failure);
  const text = describeFailedComparison(failure, {
    datacenter,
    isAnswered: consulStatus === 200,
    before,
    mayServersDiffer: isDoubted,
  });
  const adviceText =
    isDoubted || failure.code === "consul_denied" || failure.reason === "other_servers"
      ? ""
      : " Compare again as soon as Consul responds.";
  return { state: "unknown", text: `${text}${adviceText}`, consulStatus, reason: failure.reason };
}

const statesByProof: Record<RestoreProof["end"], SendArchiveOutcome["state"]> = {
  restored: "succeeded",
  unchanged: "failed",
  unproven: "unknown",
};

export const isUnanswered = ({ bytesSent, bytesTotal, consulStatus }: RestoreRecord): boolean =>
  isRestoreUnanswered(bytesSent >= bytesTotal, consulStatus);

/** Whether Consul could still apply the archive after a comparison at this time. */
export function mayBeAppliedAfter(row: RestoreRecord, checkedAt: Date | null): boolean {
  if (!isUnanswered(row)) return false;
  if (row.finishedAt === null || checkedAt === null) return true;
  return checkedAt.getTime() - row.finishedAt.getTime() < lateRestoreMs;
}

/** The outcome according to the comparison. */
export function toComparedOutcome(
  row: RestoreRecord,
  examination: RestoreComparison,
  checkedAt: Date,
): SendArchiveOutcome {
  const { datacenter, consulStatus, cutBy, safetySnapshotId } = row;
  const hasSafety = safetySnapshotId !== null;
  const lateRestore = mayBeAppliedAfter(row, checkedAt) ? "possible" : "overdue";
  const { end, text } = describeRestoreProof(examination, {
    datacenter,
    consulStatus,
    cutBy,
    hasSafety,
    mayServersDiffer: mayServersDiffer(row, examination),
    lateRestore: isUnanswered(row) ? lateRestore : undefined,
  });
  return { state: statesByProof[end], text, consulStatus };
}

/** Whether an earlier comparison has proven that nothing was replaced. */
export function wasAlreadyProvenUnchanged(row: RestoreRecord): boolean {
  const { finishedAt, verdict, consulStatus } = row;
  if (finishedAt === null || mayBeAppliedAfter(row, row.checkedAt)) return false;
  return isProvenUnchanged(verdict, consulStatus) && !mayServersDiffer(row);
}

/**
 * Whether only some servers may have the restored data. A comparison only sees the leader, so no later one can end this
 * doubt. An election after the proof that nothing was replaced doesn't raise it.
 */
export function mayServersDiffer(
  row: RestoreRecord,
  examination?: RestoreComparison | FailedRestoreComparison,
): boolean {
  if (parseRestoreDoubts(row).mayServersDiffer) return true;
  if (!examination?.isMissingOnNewLeader || row.consulStatus === 200) return false;
  return row.bytesSent >= row.bytesTotal && !wasAlreadyProvenUnchanged(row);
}

/**
 * A later comparison without a result, or with newer changes, doesn't invalidate the proof.
 * @param resultText the result of this comparison, such as `has data that matches neither snapshot`.
 */
export function createStillUnchangedOutcome(
  { datacenter, checkedAt, consulStatus }: RestoreRecord,
  resultText: string,
): SendArchiveOutcome {
  const at = checkedAt === null ? "before" : formatUtcMoment(checkedAt.toISOString());
  const text = `Compared again: ${datacenter} ${resultText.replace(/\.$/, "")}. The result from ${at} still applies: nothing was replaced.`;
  return { state: "failed", text, consulStatus };
}

export function describeConsulResponse(outcome: SendArchiveOutcome): string {
  return outcome.consulStatus === null ? "got no response" : `returned ${outcome.consulStatus}`;
}

/** @param isSent whether the first byte was sent. After that, a restore only counts as failed after a comparison. */
export function toFailedRunOutcome(error: unknown, isSent: boolean, isAborted: boolean): SendArchiveOutcome {
  const failure = toAppError(error);
  if (isSent) {
    return {
      state: "unknown",
      text: `${ensureFullStop(failure.message)} Part of the archive had been sent, so the data may have been replaced.`,
      consulStatus: null,
      reason: failure.reason,
    };
  }
  const text = failure.code === "internal" ? failure.message : failure.userMessage;
  const reasonText = text.replace(/ ?Nothing was sent to Consul\.$/, "");
  return {
    state: isAborted ? "cancelled" : "failed",
    text: `${ensureFullStop(reasonText)} Nothing was sent to Consul.`.trim(),
    consulStatus: null,
    reason: failure.reason,
  };
}
