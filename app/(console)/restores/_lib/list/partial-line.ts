import { formatForeignSourceSuffix } from "#app/_ui/restores/foreign-source.ts";
import { formatNumber } from "#app/_ui/text/format.ts";
import type { Times } from "#app/_ui/text/times.ts";
import {
  formatSelectedItemCount,
  listSelectionLabels,
  toPartialRestoreBadge,
} from "#app/(console)/recoveries/index.ts";
import { formatLossCounts } from "#core/inspect/changes/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { PartialRestoreRow } from "#core/restore/partial/contract.ts";
import { countWrites } from "#core/restore/partial/names.ts";
import { formatBareVerb, formatVerb, type RestoreLine, type Tense } from "./restore-line.ts";

type Sentence = Pick<RestoreLine, "action" | "path" | "ending">;

export function toPartialRestoreLine(row: PartialRestoreRow, times: Times): RestoreLine {
  const state = toPartialRestoreBadge(row.state, row.requestState);
  const approval = row.requestedBy === undefined ? "" : `Approved by ${row.byName}`;
  const undoneBy = row.undos.at(-1)?.byName;
  const sentence = describeChanges(row);
  return {
    href: `/recoveries/${row.id}`,
    at: row.appliedAt ?? row.request?.at ?? row.plannedAt,
    state,
    byName: row.requestedBy ?? row.request?.byName ?? row.byName,
    ...sentence,
    ending: `${sentence.ending}${formatForeignSourceSuffix(row.origin)}`,
    isFull: false,
    reason: row.request?.reason ?? row.reason,
    stateText: describeState(row, state.word) ?? approval,
    details: [
      row.snapshotTakenAt === null ? "" : `Snapshot: ${times.title(row.snapshotTakenAt)}`,
      approval,
      undoneBy ? `Undo by ${undoneBy}` : "",
    ],
  };
}

/** null: the sentence says it all. */
function describeState({ state, requestState, undos }: PartialRestoreRow, word: string): string | null {
  if (requestState === "declined" || requestState === "expired") return word;
  if (state === "planned" || state === "applying" || state === "applied") return null;
  if (state === "failed") return "Failed, nothing was written";
  const undoneBy = undos.at(-1)?.byName;
  return state === "undone" && undoneBy ? `Undone by ${undoneBy}` : word;
}

/** An undo doesn't change what the restore did. */
const countDoneItems = ({ counts }: PartialRestoreRow): number =>
  counts.applied + counts.matched + counts.undone + counts.undoConflict;

function chooseTense(row: PartialRestoreRow): Tense {
  if (row.state === "planning" || row.state === "planned") return row.request === null ? "planned" : "asked";
  if (row.state === "applying") return "running";
  return row.state === "failed" || row.state === "interrupted" || countDoneItems(row) === 0
    ? "tried"
    : "done";
}

function describeChanges(row: PartialRestoreRow): Sentence {
  const { counts, changes } = row;
  const tense = chooseTense(row);
  const writeCount = countWrites(counts);
  if (writeCount === 0) {
    const hadNothing = row.state === "applied" || row.state === "planned";
    return nameSelections(hadNothing ? "had nothing to restore in" : formatVerb("restore", tense), row);
  }
  const action = describeCounts(row, tense);
  if (changes === null) return nameSelections(`${action}:`, row);
  const { path, otherPaths } = changes;
  if (path === "" || changes.restoredKeys + changes.deletedKeys < writeCount)
    return { action, path: "", ending: "" };
  if (writeCount === 1)
    return { action: formatVerb(counts.delete === 1 ? "delete" : "restore", tense), path, ending: "" };
  return { action: `${action} in`, path, ending: formatMore(otherPaths) };
}

const formatMore = (count: number): string => (count > 0 ? ` and ${formatNumber(count)} more` : "");

/** For a plan whose items are unknown, or that has none. */
function nameSelections(action: string, { selections }: PartialRestoreRow): Sentence {
  const [path = "", ...others] = listSelectionLabels(selections);
  return { action, path, ending: formatMore(others.length) };
}

/** `restored 5 keys and deleted 1`, `restored 9 of 12 keys`. */
function describeCounts(row: PartialRestoreRow, tense: Tense): string {
  const { counts, changes } = row;
  const restoredCount = counts.create + counts.update;
  const { restoredKeys = 0, deletedKeys = 0 } = changes ?? {};
  const doneCount = countDoneItems(row);
  const firstVerb = formatVerb(restoredCount === 0 ? "delete" : "restore", tense);
  const isMixed = restoredCount > 0 && counts.delete > 0;
  const allItems = formatItems(row, countWrites(counts), restoredKeys + deletedKeys);
  if (tense === "done" && doneCount < countWrites(counts))
    return `${firstVerb}${isMixed ? " or deleted" : ""} ${formatNumber(doneCount)} of ${allItems}`;
  if (!isMixed) return `${firstVerb} ${allItems}`;
  const hasOnlyKeys = restoredKeys + deletedKeys === countWrites(counts);
  const deletedItems =
    hasOnlyKeys || changes === null
      ? formatNumber(counts.delete)
      : formatItems(row, counts.delete, deletedKeys);
  return `${firstVerb} ${formatItems(row, restoredCount, restoredKeys)} and ${formatBareVerb("delete", tense)} ${deletedItems}`;
}

/** `12 keys and 1 record`, `1 ACL policy`. */
function formatItems(row: PartialRestoreRow, count: number, keyCount: number): string {
  if (row.changes === null) return formatSelectedItemCount(row, count);
  const keys = formatCountWithNoun(keyCount, "key");
  if (keyCount === count) return keys;
  const records = formatCountWithNoun(count - keyCount, "record");
  if (keyCount > 0) return `${keys} and ${records}`;
  const { recordKind: kind } = row.changes;
  return kind === null ? records : formatLossCounts([{ kind, count }]);
}
