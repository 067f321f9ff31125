import type { LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import { describeLostCounts, findLargeCountFalls } from "#core/inspect/changes/index.ts";
import { createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";

/**
 * Warns if a restore would leave less than half of the datacenter's current records, by the rule for large losses.
 * Returns null if it doesn't.
 */
export function checkFewerRecords(
  datacenter: string,
  { snapshot, live }: { snapshot: LastingRecordCounts; live: LastingRecordCounts },
  percent: number,
): PreflightCheckResult | null {
  const lostCounts = findLargeCountFalls(snapshot, { usual: live }, percent);
  if (lostCounts.length === 0) return null;
  return createPreflightWarning("fewer", `The snapshot has far fewer records than ${datacenter} has now`, {
    reason: lostCounts.map(({ name }) => name).join(" "),
    extent: lostCounts.reduce((sum, { usual, left }) => sum + usual - left, 0),
    detail: `It lacks ${describeLostCounts(lostCounts)}. It may have been taken after they were removed from ${datacenter}, or before they were written.`,
    todo: "Check whether you chose the right snapshot.",
    accept: `${datacenter} will have fewer records than it has now`,
  });
}
