import { toJson } from "#core/engine/db/index.ts";
import { dayMs } from "#core/kernel/durations.ts";
import { type NextStepName, toNextSteps } from "#core/restore/verdict/index.ts";
import {
  type Missing,
  type PartialRestore,
  type PartialRestoreCounts,
  type PlanWarning,
  partialRestore,
  planKeptDays,
  type Selection,
  valuesKeptDays,
} from "./contract.ts";
import { nothingMissing } from "./missing.ts";
import type { PartialRestoreState } from "./names.ts";
import { noCounts } from "./run.ts";
import type { PartialRestoreRecord } from "./store.ts";

export const undoableStates: readonly PartialRestoreState[] = [
  "applied",
  "partial",
  "interrupted",
  "undone-partial",
];

/** The data of a row outside of its columns: the counts, the plan's notes, and facts about the snapshot. */
export type Facts = {
  counts: PartialRestoreCounts;
  notes: string[];
  missing: Missing;
  /** Known once the plan was applied. */
  steps: NextStepName[];
  warnings: PlanWarning[];
  /** The warnings that the caller who applied it didn't have to accept, for the audit log. Empty if there are none. */
  unacceptedText: string;
  /** How many records the plan creates. null until it is ready, and for plans of older versions. */
  created: { acl: number; config: number } | null;
  /**
   * How many keys the plan writes, and how many the snapshot has. null until the plan is ready, and for plans of older
   * versions.
   */
  keys: { written: number; all: number } | null;
  snapshotTakenAt: string | null;
  snapshotDatacenter: string | null;
};

/** Written by Snapkeep alone. */
export function parseFacts(row: Pick<PartialRestoreRecord, "countsJson">): Facts {
  const {
    notes,
    missing,
    steps,
    warnings,
    unacceptedText,
    created,
    keys,
    snapshotTakenAt,
    snapshotDatacenter,
    ...counts
  } = JSON.parse(row.countsJson) as Partial<PartialRestoreCounts & Omit<Facts, "counts">>;
  return {
    counts: { ...noCounts, ...counts },
    notes: notes ?? [],
    missing: missing ?? nothingMissing,
    steps: steps ?? [],
    warnings: warnings ?? [],
    unacceptedText: unacceptedText ?? "",
    created: created ?? null,
    keys: keys ?? null,
    snapshotTakenAt: snapshotTakenAt ?? null,
    snapshotDatacenter: snapshotDatacenter ?? null,
  };
}

export function toFactsJson({ counts, ...rest }: Facts): string {
  return JSON.stringify({ ...counts, ...rest });
}

/** Without a write, there is nothing to undo, so the values are deleted earlier. */
export function valuesKeptUntilMs({
  plannedAt,
  appliedAt,
}: Pick<PartialRestoreRecord, "plannedAt" | "appliedAt">): number {
  if (appliedAt === null) return plannedAt.getTime() + planKeptDays * dayMs;
  return appliedAt.getTime() + valuesKeptDays * dayMs;
}

export type PartialRestoreProgress = {
  progress: number | null;
  waitingText: string | null;
  counts: PartialRestoreCounts | null;
};

export function toPartialRestore(
  row: PartialRestoreRecord,
  live: PartialRestoreProgress | null,
  nowMs: number,
): PartialRestore {
  const {
    counts: stored,
    notes,
    missing,
    steps,
    warnings,
    snapshotTakenAt,
    snapshotDatacenter,
  } = parseFacts(row);
  const counts = live?.counts ?? stored;
  const { state } = row;
  const isKept = valuesKeptUntilMs(row) > nowMs;
  const couldUndo = undoableStates.includes(state) && counts.applied + counts.unknown > 0;
  return toJson(partialRestore, {
    ...row,
    state,
    progress: live?.progress ?? null,
    waitingText: live?.waitingText ?? null,
    snapshotTakenAt,
    snapshotDatacenter,
    selections: parseSelections(row),
    counts,
    notes,
    missing,
    nextSteps:
      row.undoneAt === null ? toNextSteps(Object.fromEntries(steps.map((name) => [name, true]))) : [],
    warnings,
    canApply: state === "planned" && isKept,
    canUndo: couldUndo && isKept,
    withoutUndoText:
      couldUndo && !isKept ? `The previous values were deleted after ${valuesKeptDays} days.` : null,
    valuesKeptUntil: new Date(valuesKeptUntilMs(row)),
  });
}

/** Written by Snapkeep alone. */
export function parseSelections(row: Pick<PartialRestoreRecord, "selectionJson">): Selection[] {
  return JSON.parse(row.selectionJson) as Selection[];
}
