// Without zod, because the browser imports this file.

import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { recordNouns } from "#core/kernel/text/record-nouns.ts";
import { formatBareVerb, formatVerb, type Tense } from "#core/kernel/text/restore-verbs.ts";
import type { PartialRestoreCounts, PlanChanges } from "./contract.ts";
import { countWrites, type PartialRestoreState } from "./names.ts";

/** What follows the user's name. `path` is a key or folder, or empty. */
export type RestoreSentence = { action: string; path: string; ending: string };
/** `changes` null: the plan is from a version that didn't sum up its writes. */
export type PlanWrites = { counts: PartialRestoreCounts; changes: PlanChanges | null };

/** An undo doesn't change what the restore did. */
const countDoneItems = (counts: PartialRestoreCounts): number =>
  counts.applied + counts.matched + counts.undone + counts.undoConflict;

/** For a plan that someone has begun to apply. */
export function chooseAppliedTense(state: PartialRestoreState, counts: PartialRestoreCounts): Tense {
  if (state === "applying") return "running";
  return state === "failed" || state === "interrupted" || countDoneItems(counts) === 0 ? "tried" : "done";
}

export const formatMoreSuffix = (count: number): string =>
  count > 0 ? ` and ${formatCount(count)} more` : "";

/**
 * The one sentence for a partial restore, in the list of restores, the timeline and the audit log:
 * `restored 3 keys in config/shop/`.
 * @returns null if the plan writes nothing, or has no `changes`.
 */
export function describePlanWrites({ counts, changes }: PlanWrites, tense: Tense): RestoreSentence | null {
  const writeCount = countWrites(counts);
  if (changes === null || writeCount === 0) return null;
  const action = describeWriteCounts({ counts, changes }, tense, (count, keyCount) =>
    formatPlanItems(changes, count, keyCount),
  );
  const { path, otherPaths } = changes;
  if (path === "" || changes.restoredKeys + changes.deletedKeys < writeCount)
    return { action, path: "", ending: "" };
  if (writeCount === 1)
    return { action: formatVerb(counts.delete === 1 ? "delete" : "restore", tense), path, ending: "" };
  return { action: `${action} in`, path, ending: formatMoreSuffix(otherPaths) };
}

/** `restored 5 keys and deleted 1`, `restored 9 of 12 keys`. */
export function describeWriteCounts(
  { counts, changes }: PlanWrites,
  tense: Tense,
  formatItems: (count: number, keyCount: number) => string,
): string {
  const restoredCount = counts.create + counts.update;
  const { restoredKeys = 0, deletedKeys = 0 } = changes ?? {};
  const doneCount = countDoneItems(counts);
  const firstVerb = formatVerb(restoredCount === 0 ? "delete" : "restore", tense);
  const isMixed = restoredCount > 0 && counts.delete > 0;
  const allItems = formatItems(countWrites(counts), restoredKeys + deletedKeys);
  if (tense === "done" && doneCount < countWrites(counts))
    return `${firstVerb}${isMixed ? " or deleted" : ""} ${formatCount(doneCount)} of ${allItems}`;
  if (!isMixed) return `${firstVerb} ${allItems}`;
  const hasOnlyKeys = restoredKeys + deletedKeys === countWrites(counts);
  const deletedItems =
    hasOnlyKeys || changes === null ? formatCount(counts.delete) : formatItems(counts.delete, deletedKeys);
  return `${firstVerb} ${formatItems(restoredCount, restoredKeys)} and ${formatBareVerb("delete", tense)} ${deletedItems}`;
}

/** `12 keys and 1 record`, `1 ACL policy`. */
export function formatPlanItems({ recordKind }: PlanChanges, count: number, keyCount: number): string {
  const keys = formatCountWithNoun(keyCount, "key");
  if (keyCount === count) return keys;
  const records = formatCountWithNoun(count - keyCount, "record");
  if (keyCount > 0) return `${keys} and ${records}`;
  return recordKind === null
    ? records
    : formatCountWithNoun(count, recordNouns[recordKind][0], recordNouns[recordKind][1]);
}
