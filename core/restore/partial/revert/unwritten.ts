import type { PartialRestoreCounts } from "../contract.ts";
import type { StoredPlanFacts } from "../rows.ts";

const sumResults = ({ applied, matched, conflict, refused, unknown }: PartialRestoreCounts): number =>
  applied + matched + conflict + refused + unknown;

/**
 * For a revert that an outage has ended. Its plan stays as it was, so that it can be applied again: a new plan would
 * overwrite what others have written in the meantime.
 * @returns null if the plan isn't a revert, or if one of its keys has a result.
 */
export function markOutageIfUnwritten(
  facts: StoredPlanFacts,
  counts: PartialRestoreCounts,
): StoredPlanFacts | null {
  if (facts.revert === null || sumResults(counts) > 0) return null;
  const fixedFailureText = "Consul had no leader, or Consul or Snapkeep was unavailable. Try again.";
  return { ...facts, isOutage: true, fixedFailureText };
}
