import { formatCount } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { PartialRestoreCounts, PartialRestoreState } from "../contract.ts";
import { countWrites } from "../names.ts";
import type { PlanWriteEnd } from "../writing/run.ts";

export type PartialRestoreOutcome = {
  state: PartialRestoreState;
  text: string;
  audit: "ok" | "failed" | "unknown";
};
/** `stopped`: Snapkeep was stopped or killed. `firstRefusal`: Consul's reason for the first rejected item. */
export type PlanRunEnd = PlanWriteEnd & { stopped: boolean; firstRefusal?: string | null };

const stoppedText = "Interrupted because Snapkeep stopped.";

/**
 * Describes the result of applying a plan: what was written and what wasn't.
 * @param leftOutCount how many of the selected keys and records the plan doesn't have.
 */
export function toApplyOutcome(
  counts: PartialRestoreCounts,
  runEnd: PlanRunEnd,
  leftOutCount: number,
): PartialRestoreOutcome {
  const { stoppedBy, stopped } = runEnd;
  const writeCount = countWrites(counts);
  const total = writeCount + leftOutCount;
  const sentences = [
    writeCount === 0
      ? "None restored."
      : `${formatCount(counts.applied)} of ${formatCount(writeCount)} ${counts.delete > 0 ? "restored or deleted" : "restored"}.`,
    counts.matched > 0 ? `${formatCount(counts.matched)} already done by someone else.` : "",
    leftOutCount > 0 ? `${formatCount(leftOutCount)} left out of the plan.` : "",
    counts.conflict > 0 ? `${formatCount(counts.conflict)} skipped because of newer changes.` : "",
    counts.refused > 0 ? describeRejectedItems(counts.refused, runEnd) : "",
    counts.unknown > 0 ? `For ${formatCount(counts.unknown)} of them, the result is unknown.` : "",
    stopped ? stoppedText : "",
    stoppedBy === null ? "" : ensureFullStop(stoppedBy),
  ];
  const text = sentences.filter((sentence) => sentence !== "").join(" ");
  if (total === 0 && stoppedBy === null)
    return {
      state: "applied",
      text: counts.unchanged > 0 ? "Everything already matched." : "There was nothing to restore.",
      audit: "ok",
    };
  const doneCount = counts.applied + counts.matched;
  if (doneCount === total) return { state: "applied", text, audit: "ok" };
  if (counts.unknown > 0) return { state: "interrupted", text, audit: "unknown" };
  if (total === leftOutCount && counts.unchanged > 0) return { state: "partial", text, audit: "ok" };
  if (doneCount === 0) return { state: "failed", text: `Nothing was written. ${text}`, audit: "failed" };
  return stopped ? { state: "interrupted", text, audit: "failed" } : { state: "partial", text, audit: "ok" };
}

function describeRejectedItems(count: number, { stoppedBy, firstRefusal = null }: PlanRunEnd): string {
  const refused = `${formatCount(count)} rejected by Consul`;
  // A refusal that ended the run follows later.
  if (firstRefusal === null || stoppedBy !== null) return `${refused}.`;
  return `${refused}${count === 1 ? "" : ", the first one with"}: ${ensureFullStop(firstRefusal)}`;
}

/** Describes the result of undoing. Items that are still `applied` were not undone. */
export function toUndoOutcome(
  counts: PartialRestoreCounts,
  { stoppedBy, stopped }: PlanRunEnd,
): PartialRestoreOutcome {
  const sentences = [
    `${formatCount(counts.undone)} undone.`,
    counts.undoConflict > 0 ? `${formatCount(counts.undoConflict)} skipped because of later changes.` : "",
    counts.applied > 0 ? `${formatCount(counts.applied)} not undone.` : "",
    counts.unknown > 0 ? `${formatCount(counts.unknown)} unknown.` : "",
    stopped ? stoppedText : "",
    stoppedBy === null ? "" : ensureFullStop(stoppedBy),
  ];
  const text = sentences.filter((sentence) => sentence !== "").join(" ");
  const isWhole = counts.applied + counts.undoConflict + counts.unknown === 0;
  if (isWhole) return { state: "undone", text, audit: "ok" };
  if (counts.unknown > 0) return { state: "undone-partial", text, audit: "unknown" };
  return { state: "undone-partial", text, audit: counts.undone > 0 ? "ok" : "failed" };
}
