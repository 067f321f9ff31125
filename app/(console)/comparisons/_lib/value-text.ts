import { formatNumber } from "#app/_ui/text/format.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { Comparison, ComparisonSide } from "#core/inspect/comparisons/contract.ts";
import type { KeyEntry } from "#core/inspect/contents/contract.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatSideName, formatSideTimes } from "./side-text.ts";

/** The two columns of a value. A restore replaces the left one with the right one. */
export type ValueColumnHeadings = {
  /** Whether side B is on the left. */
  isSwapped: boolean;
  headings: readonly [string, string];
  /** The same inside a sentence. */
  phrases: readonly [string, string];
};

export function buildValueColumnHeadings(
  comparison: Comparison,
  isForRestore: boolean,
  times: Times,
): ValueColumnHeadings {
  const { a, b } = comparison;
  if (a.snapshotId === null || b.snapshotId === null)
    return {
      isSwapped: isForRestore,
      headings: ["Now", "In the snapshot"],
      phrases: ["now", "in the snapshot"],
    };
  const describeSide = (side: ComparisonSide) =>
    toScopeKey(a) === toScopeKey(b) ? times.exact(side.takenAt) : formatSideName(side, times);
  if (!isForRestore)
    return {
      isSwapped: false,
      headings: [describeSide(a), describeSide(b)],
      phrases: [`at ${describeSide(a)}`, `at ${describeSide(b)}`],
    };
  const restored = `the ${formatSideTimes(comparison, times)[0]} snapshot`;
  return {
    isSwapped: true,
    headings: [describeSide(b), `In ${restored}`],
    phrases: [`at ${describeSide(b)}`, `in ${restored}`],
  };
}

/** Differences in lock and session of a key that is on both sides. */
export function describeLockChanges(
  before: KeyEntry | null,
  after: KeyEntry | null,
  [left, right]: ValueColumnHeadings["phrases"],
): string[] {
  if (before === null || after === null) return describeOneSidedEntry(after ?? before);
  const notes: string[] = [];
  if (before.session !== after.session)
    notes.push(`The key is ${describeLock(before)} ${left}, and ${describeLock(after)} ${right}.`);
  if (before.lockIndex !== after.lockIndex)
    notes.push(
      `LockIndex is ${formatNumber(before.lockIndex)} ${left}, and ${formatNumber(after.lockIndex)} ${right}.`,
    );
  return notes;
}

const describeLock = ({ session }: KeyEntry): string =>
  session === "" ? "unlocked" : `locked by session ${session}`;

/** `48,251 now, 41,870 in the snapshot`. A side without the record is left out. */
export function describeValuesOfBothSides(
  values: readonly (string | null)[],
  phrases: ValueColumnHeadings["phrases"],
): string {
  return values
    .map((value, position) => (value === null ? "" : `${value} ${phrases[position]}`))
    .filter((part) => part !== "")
    .join(", ");
}

/** Unusual flags, lock or session of a key that is on one side only. */
function describeOneSidedEntry(entry: KeyEntry | null): string[] {
  if (entry === null) return [];
  const notes: string[] = [];
  if (entry.flags !== "0") notes.push(`Flags are ${entry.flags}.`);
  if (entry.session !== "") notes.push(`Locked by session ${entry.session}.`);
  return notes;
}
