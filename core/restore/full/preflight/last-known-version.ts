// If Consul doesn't report its version, the last known one can be from before an upgrade. It then blocks no preflight.
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";

/** Why a check couldn't read the version, and what helps. */
export type UnreadVersion = { cause: string; remedy: string };

/** `unreadVersion` is set if `targetVersion` is unknown, or only the last known one. */
export type TargetVersion = { targetVersion: string | null; unreadVersion: UnreadVersion | null };

/**
 * Autopilot decides, then a snapshot of the live data, and last of all the version that Snapkeep remembers.
 * @param liveVersion from that snapshot. null: there is none, or it names no version.
 */
export function resolveTargetVersion(health: DatacenterHealth, liveVersion: string | null): TargetVersion {
  const unreadVersion = explainUnreadVersion(health);
  if (unreadVersion !== null && liveVersion !== null)
    return { targetVersion: liveVersion, unreadVersion: null };
  return { targetVersion: health.consulVersion, unreadVersion };
}

/** @returns null if this check of the health has read the version. */
export function explainUnreadVersion(health: DatacenterHealth): UnreadVersion | null {
  if (health.servers !== undefined) return null;
  if (health.lacksOperatorRead)
    return {
      cause: "The ACL token lacks operator:read, which Consul requires for the servers' versions.",
      remedy: "Give the token operator:read or use another token, and run the checks again.",
    };
  if (health.tokenProblem !== undefined)
    return {
      cause: "Consul rejects the cluster's ACL token, so Snapkeep can't read the servers' versions.",
      remedy: "Enter a token that Consul knows, and run the checks again.",
    };
  const problem = health.problem ?? health.unclearAnswer ?? "Autopilot has listed no servers";
  return {
    cause: `Could not read the servers' versions. ${ensureFullStop(problem)}`,
    remedy: "Run the checks again in a moment.",
  };
}

export const createUnknownVersionWarning = (
  snapshotVersion: string | null,
  { cause, remedy }: UnreadVersion,
): PreflightCheckResult =>
  createPreflightWarning("version", "Target version unknown", {
    reason: "unknown",
    detail: cause,
    todo: `${remedy} Or make sure that the servers run the same version that took the snapshot.`,
    accept: `The target can load a snapshot from Consul ${snapshotVersion ?? "of an unknown version"}`,
  });

/** Says that a check has judged by the last known version. Its result stays the same. */
export function markAsLastKnown(
  line: PreflightCheckResult,
  version: string,
  { cause, remedy }: UnreadVersion,
): PreflightCheckResult {
  const note = `${version} is the last known version. ${cause}`;
  return {
    ...line,
    detail: `${ensureFullStop(line.detail)} ${note}`,
    todo:
      line.result === "block" ? `If the servers were upgraded: ${remedy} Otherwise: ${line.todo}` : line.todo,
  };
}

/**
 * The checks `version` and `records` for a target whose version is only remembered.
 * @param lines `version` and `records` by the last known version, and `recordsOfAnyVersion` without one.
 */
export function judgeByLastKnownVersion(
  lines: Record<"version" | "records" | "recordsOfAnyVersion", PreflightCheckResult>,
  versions: { snapshotVersion: string | null; lastKnown: string },
  unread: UnreadVersion,
): PreflightCheckResult[] {
  const { version, records, recordsOfAnyVersion } = lines;
  const mayLoadRecords = records.result === "block" && recordsOfAnyVersion.result !== "block";
  const blocker = version.result === "block" ? version : mayLoadRecords ? records : null;
  if (blocker === null) return [markAsLastKnown(version, versions.lastKnown, unread), records];
  const warning = createUnknownVersionWarning(versions.snapshotVersion, unread);
  return [
    {
      ...warning,
      detail: `The last known version is ${versions.lastKnown}. If the servers still run it, this snapshot crashes them. ${blocker.detail} ${unread.cause}`,
      accept: `The servers no longer run Consul ${versions.lastKnown}, which this snapshot would crash`,
      // The check right before sending still judges the records by the last known version.
      ...(mayLoadRecords && {
        todo: `${unread.remedy} Snapkeep doesn't send these records until it has seen a version that can load them.`,
      }),
    },
    mayLoadRecords ? recordsOfAnyVersion : records,
  ];
}
