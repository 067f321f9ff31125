import { formatForeignSourceSuffix } from "#app/_ui/restores/foreign-source.ts";
import type { Times } from "#app/_ui/text/times.ts";
import {
  formatSelectedItemCount,
  listSelectionLabels,
  toPartialRestoreBadge,
} from "#app/(console)/recoveries/index.ts";
import { formatVerb, type Tense } from "#core/kernel/text/restore-verbs.ts";
import type { PartialRestoreRow } from "#core/restore/partial/contract.ts";
import { countWrites } from "#core/restore/partial/names.ts";
import {
  chooseAppliedTense,
  describePlanWrites,
  describeWriteCounts,
  formatMoreSuffix,
  type RestoreSentence,
} from "#core/restore/partial/sentence.ts";
import type { RestoreLine } from "./restore-line.ts";

export function toPartialRestoreLine(row: PartialRestoreRow, times: Times): RestoreLine {
  const state = toPartialRestoreBadge(row);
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

function chooseTense({ state, counts, request }: PartialRestoreRow): Tense {
  if (state === "planning" || state === "planned") return request === null ? "planned" : "asked";
  return chooseAppliedTense(state, counts);
}

/** If the plan's items are unknown, or it has none, the sentence names what was selected. */
function describeChanges(row: PartialRestoreRow): RestoreSentence {
  const tense = chooseTense(row);
  const sentence = describePlanWrites(row, tense);
  if (sentence !== null) return sentence;
  const [path = "", ...others] = listSelectionLabels(row.selections);
  const ending = formatMoreSuffix(others.length);
  if (countWrites(row.counts) > 0)
    return {
      action: `${describeWriteCounts(row, tense, (count) => formatSelectedItemCount(row, count))}:`,
      path,
      ending,
    };
  const hadNothing = row.state === "applied" || row.state === "planned";
  return { action: hadNothing ? "had nothing to restore in" : formatVerb("restore", tense), path, ending };
}
