/** The warning for a change between two snapshots, or null if no restore is a part of it. */
export function describeIncludedRestore(
  restoreTimes: readonly Date[],
  from: Date,
  until: Date,
): string | null {
  return restoreTimes.some((time) => time >= from && time < until)
    ? "A restore ran between these snapshots. Undoing the change can revert it."
    : null;
}
