import { Note } from "#app/_ui/status/note.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { DroppedRows } from "../_lib/saved-choice.ts";
import type { DifferenceChoiceState } from "./use-choice.ts";

const dropTexts: Record<DroppedRows["reason"], string> = {
  changed:
    "A row only stays selected if its key or record hasn't been written since the earlier comparison. A newer value could be a hotfix.",
  unknown:
    "Snapkeep could not look up your selection in the earlier comparison, so it can't tell what was written since. Select what you want to restore.",
  target:
    "Your selection was for another target datacenter. Check the target, then select what you want to restore.",
  uncompared:
    "The target isn't the compared datacenter, so Snapkeep can't tell what was written there since. A newer value could be a hotfix. Select what you want to restore.",
};

/** Says where the page can't keep a selection as the user has left it. */
export function ChoiceNotes({ state: { dropped, isUnsaved } }: { state: DifferenceChoiceState }) {
  return (
    <>
      {dropped !== null && (
        <Note
          tone="warn"
          role="status"
          title={`${formatCountWithNoun(dropped.count, "row is", "rows are")} no longer selected.`}
        >
          {dropTexts[dropped.reason]}
        </Note>
      )}
      {isUnsaved && (
        <Note tone="warn" role="status" title="This browser could not save your selection.">
          After a reload, rows that you have deselected may be selected again.
        </Note>
      )}
    </>
  );
}
