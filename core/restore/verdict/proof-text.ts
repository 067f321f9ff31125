import { describeExpectedLosses, type IdentityReport } from "#core/engine/archive/identity/index.ts";
import { archiveTooLargeHelp } from "#core/engine/consul/index.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { RestoreComparison } from "./compare.ts";
import type { FailedRestoreComparison } from "./retry-comparison.ts";
import type { RestoreVerdict } from "./verdict.ts";

export const verdictDataTexts: Record<RestoreVerdict, string> = {
  snapshot: "the restored data",
  safety: "its previous data",
  both: "data that both snapshots have",
  neither: "data that matches neither snapshot",
};

/** `restored` and `unchanged` (nothing was replaced) are proven. `unproven`: a user must check the datacenter. */
export type RestoreProof = { end: "restored" | "unchanged" | "unproven"; text: string };

export type RestoreAttempt = {
  datacenter: string;
  /** Null: Consul's response was lost. */
  consulStatus: number | null;
  /** The time limit of Consul that ended the transfer. */
  cutBy: string | null;
  hasSafety: boolean;
  /**
   * The whole archive was sent, and a later leader didn't have its data. Raft stores an archive on the leader first, so
   * a leader that dies at that moment comes back with data that the others never get.
   */
  mayServersDiffer?: boolean;
  /**
   * Only if `isRestoreUnanswered`. `possible`: Consul may still apply the archive. `overdue`: it hasn't for
   * `lateRestoreMs`.
   */
  lateRestore?: "possible" | "overdue";
};

/** How long a proxy may take to pass an archive on, and Consul to apply it. */
export const lateRestoreMs = 10 * minuteMs;

/** A status above 500 is a gateway's, which has stopped waiting for Consul. */
const isFromConsul = (status: number | null): boolean => status !== null && status <= 500;

/** Whether the whole archive is on its way without Consul's own response, so that unchanged data proves nothing yet. */
export const isRestoreUnanswered = (isAllSent: boolean, consulStatus: number | null): boolean =>
  isAllSent && !isFromConsul(consulStatus);

function describeResponse(status: number | null): string {
  if (status === null) return "Consul's response was lost";
  return isFromConsul(status) ? `Consul responded with ${status}` : `A gateway responded with ${status}`;
}

const isRefusal = (status: number | null): boolean => status !== null && status >= 400 && status < 500;

/** Whether a result proves that nothing was replaced. If both archives have the same data, only a refusal tells. */
export const isProvenUnchanged = (verdict: RestoreVerdict | null, consulStatus: number | null): boolean =>
  verdict === "both" ? isRefusal(consulStatus) : verdict === "safety" && consulStatus !== 200;

/** Whether the data differs from the safety snapshot by more than what agents and applications write all the time. */
const differsFromSafetySnapshot = ({ snapshot, safety }: RestoreComparison): boolean =>
  safety !== null && (!safety.matches || safety.writtenSince > snapshot.writtenSince);

/** Describes what a comparison after a restore proves, in one sentence. */
export function describeRestoreProof(examination: RestoreComparison, attempt: RestoreAttempt): RestoreProof {
  const { verdict, snapshot: report } = examination;
  const { datacenter, consulStatus, cutBy, hasSafety, lateRestore } = attempt;
  const isAnswered = consulStatus === 200;
  const because = cutBy === null ? "" : ` (${cutBy})`;
  const answered = `${describeResponse(consulStatus)}${because}`;
  const toUnprovenResult = (text: string): RestoreProof => ({
    end: "unproven",
    text: `${answered}${text} Check the datacenter before you do anything else.`,
  });
  if (attempt.mayServersDiffer)
    return {
      end: "unproven",
      text: `${answered}, and the leader changed after the whole archive was sent. The current leader of ${datacenter} has ${verdictDataTexts[verdict]}, but other servers may have different data. A second restore makes the servers agree.`,
    };
  if (verdict === "safety" && lateRestore === "possible")
    return {
      end: "unproven",
      text: `${answered}. ${datacenter} still has its previous data, but the whole archive was sent, so Consul may still apply it.`,
    };
  const evidence =
    lateRestore === "overdue" ? `After ${lateRestoreMs / minuteMs} minutes,` : "Two comparisons show that";
  if (isProvenUnchanged(verdict, consulStatus))
    return {
      end: "unchanged",
      text: `${answered}. ${evidence} ${datacenter} still has its previous data. Nothing was replaced.${consulStatus === 413 ? ` ${archiveTooLargeHelp}` : ""}`,
    };
  switch (verdict) {
    case "snapshot":
      if (isRefusal(consulStatus) && !differsFromSafetySnapshot(examination))
        return toUnprovenResult(
          `. ${datacenter} matches the snapshot, but nothing shows that the restore replaced any data.`,
        );
      if (!isAnswered && !hasSafety && report.writtenSince > 0)
        // Records that look newer can also be older ones: the servers' index can be a few seconds old.
        return toUnprovenResult(
          `. ${datacenter} has the restored data and ${formatCountWithNoun(report.writtenSince, "more record")}. Without a safety snapshot, it is unknown whether the restore replaced any data.`,
        );
      return {
        end: "restored",
        text: `${answered}, and a new snapshot confirms that ${datacenter} has the restored data: ${describeMatchCounts(report)}`,
      };
    case "both":
      if (examination.isInconclusive)
        return toUnprovenResult(
          `. All records that the restore would change in ${datacenter} may have changed again since, so it is unknown whether it was applied.`,
        );
      return {
        end: "restored",
        text: `${answered}. ${datacenter} matches the snapshot, as it did before the restore: ${describeMatchCounts(report)}`,
      };
    case "safety":
      return toUnprovenResult(`, but ${datacenter} still had its previous data when it was compared.`);
    case "neither": {
      if (report.matches)
        return toUnprovenResult(
          `. ${datacenter} still has records from before the restore, but it doesn't match its previous data.`,
        );
      const previousDataText = hasSafety
        ? "and it doesn't match its previous data either"
        : "and there is no safety snapshot to compare with";
      return toUnprovenResult(
        `. ${datacenter} doesn't match the restored data (${formatCountWithNoun(report.unexplained, "record differs", "records differ")}), ${previousDataText}.`,
      );
    }
    default:
      return verdict satisfies never;
  }
}

/** Lists expected differences apart from the matching records, because only those prove the restore. */
function describeMatchCounts(report: IdentityReport): string {
  const { equal, wanted, migrated, moved, replicated, writtenSince, missing } = report;
  const parts = [
    `${formatCount(equal)} of ${formatCountWithNoun(wanted, "record matches", "records match")}`,
    ...(migrated > 0 ? [`${formatCount(migrated)} migrated by Consul`] : []),
    ...(moved > 0 ? [`${formatCount(moved)} changed by Consul itself`] : []),
    ...(replicated > 0 ? [`${formatCount(replicated)} replicated from the primary datacenter`] : []),
    ...(writtenSince > 0 ? [`${formatCount(writtenSince)} written since`] : []),
    ...(missing > 0 ? [`${formatCount(missing)} missing now`] : []),
  ];
  return `${parts.join(", ")}.${describeExpectedLosses(report)}`;
}

/** Nothing is proven: the target could not be compared. */
export function describeFailedComparison(
  { problem, code }: FailedRestoreComparison,
  attempt: Pick<RestoreAttempt, "datacenter" | "mayServersDiffer"> & { isAnswered: boolean; before: string },
): string {
  const { datacenter, isAnswered, before, mayServersDiffer } = attempt;
  const opening = isAnswered ? "Consul responded with 200, but" : before;
  const denied =
    code === "consul_denied"
      ? " To verify the result, use a token from the snapshot: the current token isn't in it or can't take snapshots."
      : "";
  const doubt = mayServersDiffer
    ? " Earlier, a new leader didn't have the restored data, so the servers may have different data. A second restore makes the servers agree."
    : "";
  return `${opening} ${datacenter} could not be compared with the snapshot: ${ensureFullStop(problem)}${denied}${doubt}`;
}
