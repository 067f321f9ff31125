import type { ConsulPrimary } from "#core/engine/consul/index.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { createPassedCheck, createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";

/**
 * Warns about records that belong to another datacenter. A restore replaces them by the snapshot's version, until
 * Consul's replication notices: its query to the primary waits up to 5 minutes for a change there, and it only sends
 * newer records. A different record that isn't written again therefore stays until another process leads.
 * @param differing how many of these records differ between the live state and the snapshot; null: unknown.
 */
export function checkReplicatedRecords(
  target: string,
  primary: ConsulPrimary,
  differing: number | null,
): PreflightCheckResult {
  const { datacenter, acls, isReplicating } = primary;
  const recordsText = acls === "none" ? "Config entries" : "ACLs and config entries";
  if (differing === 0)
    return createPassedCheck(
      "primary",
      `${recordsText} belong to ${datacenter}`,
      "The snapshot has their current version",
    );
  if (!isReplicating)
    return createPreflightWarning("primary", `Replication from ${datacenter} is failing`, {
      reason: "failing",
      detail: `${recordsText} of ${target} belong to ${datacenter}. After the restore, they stay as they are in the snapshot until replication works again: deleted tokens are valid, and new tokens aren't.`,
      todo: `Fix the replication first. Check the replication token of ${target} and its connection to ${datacenter}.`,
      accept: `${target} may use outdated ACLs until replication works`,
    });
  const count = differing === null ? "Changed records" : formatCountWithNoun(differing, "record");
  const tokens = acls === "tokens" ? " Until then, tokens deleted since the snapshot are valid again." : "";
  return createPreflightWarning("primary", `${recordsText} belong to ${datacenter}`, {
    reason: "differs",
    extent: differing ?? 0,
    detail: `${count} will be outdated after the restore, until ${datacenter} replicates them again. That can take 5 minutes. Changed records can stay outdated until the leader restarts.${tokens}`,
    todo: `Restart the leader of ${target} after the restore.`,
    accept: `${target} may use outdated ${acls === "none" ? "config entries" : "ACLs"} for a while`,
  });
}
