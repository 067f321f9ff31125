import { formatAlertTitle } from "#app/_client/shared-data/alert-queries.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { isRestoreMonitored } from "#app/_client/shared-data/restore-state.ts";
import { describeForeignSource, formatForeignSourceSuffix } from "#app/_ui/restores/foreign-source.ts";
import { formatRestorePoint, rolledBackBadge, toRestoreBadge } from "#app/_ui/restores/restore-text.ts";
import type { StateName, UiTone } from "#app/_ui/status/states.ts";
import { formatNumber } from "#app/_ui/text/format.ts";
import type { Times } from "#app/_ui/text/times.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { findNodeProblemToShowFirst } from "#core/restore/new-servers/names.ts";

export type RestoreResultInput = Pick<
  RestoreDetail,
  | "state"
  | "phase"
  | "verdict"
  | "clusterName"
  | "datacenter"
  | "snapshotTakenAt"
  | "cancellable"
  | "bytesSent"
  | "watchUntil"
  | "watch"
  | "safetySnapshot"
  | "againstSnapshot"
  | "approval"
  | "outages"
  | "finishedAt"
  | "returnOf"
  | "isRolledBack"
  | "origin"
  | "hasMetOtherServers"
  | "openRepairs"
  | "samples"
  | "canCheckAgain"
  | "mayServersDiffer"
> &
  Partial<Pick<RestoreDetail, "isCopy" | "consulStatus" | "isComparedEachMinute">>;
type ResultText = { name: StateName; tone: UiTone; title: string; meaning: string };

/**
 * The first sentence on the page of a restore, and what it means for the data.
 * @param alert the open alert about an outage of the monitored datacenter
 */
export function describeRestoreResult(
  row: RestoreResultInput,
  times: Times,
  alert: AlertView | null = null,
): ResultText {
  if (row.isRolledBack) return describeRolledBack(row, times);
  const { name, tone } = toRestoreBadge(row.state);
  const { title, meaning } = describeState(row, times);
  const isDown = row.outages.at(-1)?.until === null;
  // The alert of the outage that led to the restore stays open until Snapkeep has checked the records.
  const trouble = alert !== null && (isDown || alert.since > (row.finishedAt ?? "")) ? alert : null;
  // Monitoring stopped before the datacenter was available again.
  const isLeftDown = trouble === null && row.state === "succeeded" && isDown;
  const open = trouble === null ? describeRemainingProblems(row) : null;
  if (open !== null) return { name: "warning", tone: "warn", title: `${title}, but ${open}`, meaning };
  if (isLeftDown) return { name: "warning", tone: "warn", title, meaning };
  if (trouble === null) return { name, tone, title, meaning };
  const { name: failed, tone: bad } = toRestoreBadge("failed");
  return {
    name: failed,
    tone: bad,
    title: formatAlertTitle(trouble).replace(/\.$/, ""),
    meaning: `${title}. ${meaning}`,
  };
}

function describeRolledBack(row: RestoreResultInput, times: Times): ResultText {
  const { noun } = chooseRestoreOrRollbackText(row);
  return {
    name: rolledBackBadge.name,
    tone: rolledBackBadge.tone,
    title: `This ${noun} of ${formatDatacenterLabel(row)} was rolled back`,
    meaning: `It used the snapshot from ${describeRestorePoint(row, times)}. A rollback then brought back the previous data.`,
  };
}

const describeRestorePoint = (row: RestoreResultInput, times: Times): string =>
  `${formatRestorePoint(row.snapshotTakenAt, times)}${formatForeignSourceSuffix(row.origin)}`;

const describeCopySource = (row: RestoreResultInput, times: Times): string =>
  `${describeForeignSource(row.origin)} as of ${formatRestorePoint(row.snapshotTakenAt, times)}`;

/** What is still wrong although the data is right, or null. */
function describeRemainingProblems(row: RestoreResultInput): string | null {
  const { openRepairs: open } = row;
  if (open?.hasOtherServers) return "other servers answer now";
  if (open) return findNodeProblemToShowFirst(open)?.title ?? "snapshots fail";
  const missingCount = countMissingNow(row);
  return missingCount === 0
    ? null
    : `${formatCountWithNoun(missingCount, "record is", "records are")} missing now`;
}

/** If a comparison has found the restored data, its only unexplained differences are records that are gone. */
export const countMissingNow = (row: Pick<RestoreDetail, "verdict" | "againstSnapshot">): number =>
  row.verdict === "snapshot" ? (row.againstSnapshot?.unexplained ?? 0) : 0;

const restoreTerms = { noun: "restore", doing: "Restoring", done: "restored" };
const rollbackTerms = { noun: "rollback", doing: "Rolling back", done: "rolled back" };
const chooseRestoreOrRollbackText = ({ returnOf }: RestoreResultInput) =>
  returnOf === null ? restoreTerms : rollbackTerms;

type Sentences = { title: string; meaning: string };

function describeState(row: RestoreResultInput, times: Times): Sentences {
  const dc = formatDatacenterLabel(row);
  const { noun, done } = chooseRestoreOrRollbackText(row);
  switch (row.state) {
    case "waiting":
      return { title: `The restore of ${dc} is waiting for approval`, meaning: explainWaiting(row, times) };
    case "running":
      return describeRunning(row, times);
    case "interrupted":
      return describeInterrupted(row);
    case "succeeded":
      return {
        title: row.isCopy
          ? `${dc} was replaced with ${describeCopySource(row, times)}`
          : `${dc} was ${done} to ${describeRestorePoint(row, times)}`,
        meaning: explainSuccess(row, times),
      };
    case "refused":
      return { title: "Consul rejected the archive", meaning: `No data in ${dc} was replaced.` };
    case "failed":
      return { title: `The ${noun} of ${dc} failed`, meaning: explainFailure(row) };
    case "unknown":
      return describeUnknownOutcome(row, times);
    case "cancelled":
      if (row.approval?.state === "withdrawn")
        return {
          title: `The request to restore ${dc} was withdrawn`,
          meaning: explainEndedRequest(row, "Withdrawn"),
        };
      return { title: `The ${noun} of ${dc} was cancelled`, meaning: describeNothingSent(dc) };
    case "declined":
      return { title: `The restore of ${dc} was declined`, meaning: explainEndedRequest(row, "Declined") };
    case "expired":
      if (row.approval?.state === "outdated")
        return {
          title: `The request to restore ${dc} is outdated`,
          meaning: `Nobody can approve it any more. ${describeNothingSent(dc)}`,
        };
      return {
        title: `The request to restore ${dc} has expired`,
        meaning: `Nobody approved it in time. ${describeNothingSent(dc)}`,
      };
    default:
      return row.state satisfies never;
  }
}

const describeNothingSent = (dc: string) => `Nothing was sent to Consul. No data in ${dc} was replaced.`;

function explainEndedRequest(row: RestoreResultInput, verb: string): string {
  const by = row.approval?.byName;
  return `${by ? `${verb} by ${by}. ` : ""}${describeNothingSent(formatDatacenterLabel(row))}`;
}

function explainWaiting(row: RestoreResultInput, times: Times): string {
  const until = row.approval?.expiresAt ?? null;
  return `Nothing has been sent to Consul.${until === null ? "" : ` The request expires at ${times.exact(until)}.`}`;
}

/** While the restore runs, mentions only completed steps. */
function describeRunning(row: RestoreResultInput, times: Times): Sentences {
  const dc = formatDatacenterLabel(row);
  const { noun, doing } = chooseRestoreOrRollbackText(row);
  const title = row.isCopy
    ? `Replacing ${dc} with ${describeCopySource(row, times)}`
    : `${doing} ${dc} to ${describeRestorePoint(row, times)}`;
  switch (row.phase) {
    case "waiting":
    case "checking":
      return { title, meaning: `Checking the archive and the target. ${notYetSent}` };
    case "safety":
      return { title, meaning: `Taking the safety snapshot. ${notYetSent}` };
    case "sending":
      return {
        title,
        meaning: row.cancellable
          ? `The archive is about to be sent. ${notYetSent}`
          : `Sending the archive to Consul. The ${noun} can't be cancelled any more.`,
      };
    case "applying":
      return {
        title,
        meaning: "Consul has received the archive and is applying it. Reads may fail until it finishes.",
      };
    case "comparing":
      return {
        title: `Verifying the data in ${dc}`,
        meaning: `Comparing a new snapshot of ${dc} with the restored snapshot. The ${noun} isn't confirmed until this finishes.`,
      };
    case "watching":
    case "done":
      return { title, meaning: "Saving the result." };
    default:
      return row.phase satisfies never;
  }
}

const notYetSent = "Nothing has been sent to Consul yet.";

function describeInterrupted(row: RestoreResultInput): Sentences {
  const dc = formatDatacenterLabel(row);
  const others =
    row.safetySnapshot === null ? "the restored snapshot" : "the restored snapshot and the safety snapshot";
  return {
    title: `The ${chooseRestoreOrRollbackText(row).noun} of ${dc} isn't confirmed yet`,
    meaning: `Consul may have applied the archive. Snapkeep is comparing ${dc} with ${others} to find out which data it has. Don't change anything in ${dc} until this page shows the result.`,
  };
}

function explainSuccess(row: RestoreResultInput, times: Times): string {
  const parts = [describeDataMatch(row)];
  if (countMissingNow(row) > 0)
    parts.push(
      "An application may have deleted the missing records after the restore. If you need them, restore only those from the snapshot.",
    );
  if (row.verdict === "both")
    parts.push(`The data was the same before the ${chooseRestoreOrRollbackText(row).noun}.`);
  if (row.outages.length > 0) parts.push(describeOutage(row, times));
  else if (row.watch === "unsettled") parts.push("The leader or the servers aren't stable yet.");
  parts.push(...describeFailingChecks(row));
  if (isRestoreMonitored(row)) {
    const until = row.watchUntil === null ? "" : ` until ${times.exact(row.watchUntil)}`;
    parts.push(`Snapkeep is monitoring ${formatDatacenterLabel(row)}${until}.`);
  }
  return parts.join(" ");
}

/** The right data doesn't mean that the applications work. */
function describeFailingChecks(row: RestoreResultInput): string[] {
  const { checksPassing = null, checksTotal = null } = row.samples.at(-1) ?? {};
  if (checksPassing === null || checksTotal === null || checksPassing >= checksTotal) return [];
  const failing = checksTotal - checksPassing;
  const checks = `${formatNumber(failing)} of ${formatCountWithNoun(checksTotal, "service check")}`;
  return [
    isRestoreMonitored(row)
      ? `${checks} ${failing === 1 ? "isn't" : "aren't"} passing.`
      : `${checks} didn't pass when monitoring ended.`,
    ...describeChecksBeforeRestore(row, failing),
  ];
}

/** The first sample is taken before the archive is sent, unless it couldn't be saved. */
function describeChecksBeforeRestore(row: RestoreResultInput, failingNow: number): string[] {
  const [first] = row.samples;
  if (first === undefined || !(first.at < (row.finishedAt ?? ""))) return [];
  const { checksPassing, checksTotal } = first;
  if (checksPassing === null || !checksTotal || row.samples.length === 1) return [];
  const failing = checksTotal - checksPassing;
  const { noun } = chooseRestoreOrRollbackText(row);
  if (failing === failingNow) return [`That is the same number as before the ${noun}.`];
  const before = `Before the ${noun}`;
  if (failing === 0) return [`${before}, all checks were passing.`];
  const share = `${formatNumber(failing)} of ${formatNumber(checksTotal)}`;
  return [`${before}, ${share} ${failing === 1 ? "wasn't" : "weren't"} passing.`];
}

/** An outage stays in the summary after its end. */
function describeOutage(row: RestoreResultInput, times: Times): string {
  const last = row.outages.at(-1);
  if (last === undefined) return "";
  const dc = formatDatacenterLabel(row);
  const { from, until, problem } = last;
  const problemText = `(${problem.replace(/\.$/, "")})`;
  if (until === null && isRestoreMonitored(row))
    return `${dc} has been down since ${times.exact(from)} ${problemText}.`;
  const often = row.outages.length === 1 ? "" : ` ${row.outages.length} times, last`;
  const end = until === null ? "until monitoring ended" : `to ${times.exact(until)}`;
  return `${dc} was down${often} from ${times.exact(from)} ${end} ${problemText}.`;
}

/** Agents and users have written since the restore, so differences are expected. */
function describeDataMatch(row: RestoreResultInput): string {
  const { againstSnapshot: comparison } = row;
  if (comparison === null || comparison.isExact) return "The data matches the snapshot.";
  const since = [
    comparison.migrated > 0 ? `${formatCountWithNoun(comparison.migrated, "record")} migrated by Consul` : "",
    comparison.replicated > 0
      ? `${formatCountWithNoun(comparison.replicated, "record")} replicated from the primary`
      : "",
    comparison.writtenSince > 0
      ? `${formatCountWithNoun(comparison.writtenSince, "record")} written since the restore`
      : "",
    comparison.moved > 0 ? `${formatCountWithNoun(comparison.moved, "record")} updated by agents` : "",
    countMissingNow(row) > 0 ? formatCountWithNoun(countMissingNow(row), "missing record") : "",
  ].filter((part) => part !== "");
  const lostText =
    comparison.lost > 0
      ? ` ${formatCountWithNoun(comparison.lost, "record")} lost data that this Consul version drops in every restore.`
      : "";
  return `The data matches the snapshot${since.length === 0 ? "" : `, except for ${since.join(" and ")}`}.${lostText}`;
}

/** Says "failed" only if nothing was replaced, and explains how that is known. */
function explainFailure(row: RestoreResultInput): string {
  const dc = formatDatacenterLabel(row);
  if (row.verdict === "safety")
    return `A comparison showed that ${dc} still has its previous data. Nothing was replaced.`;
  if (row.verdict === "both") {
    return `A comparison showed that ${dc} still has its previous data, which matches the snapshot.`;
  }
  return row.bytesSent === 0 ? describeNothingSent(dc) : `No data in ${dc} was replaced.`;
}

function describeUnknownOutcome(row: RestoreResultInput, times: Times): Sentences {
  const dc = formatDatacenterLabel(row);
  const point = formatRestorePoint(row.snapshotTakenAt, times);
  const afterRestore =
    row.safetySnapshot === null ? "restore again" : "roll back to the safety snapshot or restore again";
  const remedyText = row.returnOf === null ? afterRestore : "roll back again";
  const unknownTitle = `It is unknown whether ${dc} was ${chooseRestoreOrRollbackText(row).done}`;
  if (row.hasMetOtherServers)
    return {
      title: unknownTitle,
      meaning: `Snapkeep no longer reaches the servers that received the archive. Assume that their data was replaced.`,
    };
  if (row.mayServersDiffer)
    return {
      title: `The servers of ${dc} may have different data`,
      meaning: `The previous leader may have kept the restored data, so each election can change what applications read. A comparison only sees the current leader. Start all servers, then ${remedyText}.`,
    };
  switch (row.verdict) {
    case null:
      if (row.consulStatus === 200)
        return {
          title: `The state of ${dc} is unknown`,
          meaning: `Consul accepted the archive, but Snapkeep hasn't been able to check ${dc} since. Assume that its data was replaced.`,
        };
      return {
        title: `The state of ${dc} is unknown`,
        meaning: `Part of the archive was sent to Consul, and Snapkeep hasn't been able to check ${dc} since. Assume that its data was replaced${row.canCheckAgain ? ", and compare again as soon as it has a leader" : ""}.`,
      };
    case "neither": {
      const mismatch =
        row.safetySnapshot === null
          ? "doesn't match the snapshot"
          : "matches neither the snapshot nor the state before the restore";
      return {
        title: `${dc} doesn't have the data from ${point}`,
        meaning: `Its data ${mismatch}. Stop writes to ${dc}, review the differences below, then ${remedyText}.`,
      };
    }
    case "snapshot":
      return {
        title: unknownTitle,
        meaning: `A comparison found all data from the snapshot. Consul didn't confirm the ${chooseRestoreOrRollbackText(row).noun}${row.safetySnapshot === null ? " and there is no safety snapshot" : ""}, so the current data may have been there before.`,
      };
    case "safety":
      if (row.isComparedEachMinute)
        return {
          title: unknownTitle,
          meaning: `Consul never responded, and may still apply the archive. Snapkeep compares the data each minute. If it stays unchanged for ten minutes, the ${chooseRestoreOrRollbackText(row).noun} has failed. You can try again without waiting.`,
        };
      return {
        title: unknownTitle,
        meaning: row.canCheckAgain
          ? `At the last comparison, the data matched the safety snapshot, but Consul may still apply the archive. Compare again before you ${remedyText}.`
          : "At the last comparison, the data matched the safety snapshot. A new comparison can no longer show the result.",
      };
    case "both":
      return {
        title: unknownTitle,
        meaning: "The current data matches both the snapshot and the safety snapshot. No action is needed.",
      };
    default:
      return row.verdict satisfies never;
  }
}
