import { Note } from "#app/_ui/status/note.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { formatKeyName } from "#app/_ui/values/key-name.tsx";
import type { DifferenceChoiceState } from "./use-choice.ts";

const titlesMax = 5;

/** Says where the page can't keep a selection as the user has left it. */
export function ChoiceNotes({ state: { emptiedGroups, isUnsaved } }: { state: DifferenceChoiceState }) {
  const titles = [...new Set(emptiedGroups.map(({ title }) => formatKeyName(title, 60)))];
  const more = titles.length > titlesMax ? ` and ${formatNumber(titles.length - titlesMax)} more` : "";
  return (
    <>
      {titles.length > 0 && (
        <Note
          tone="warn"
          role="status"
          title={`Nothing is preselected in ${titles.slice(0, titlesMax).join(", ")}${more}.`}
        >
          You had deselected rows, and Snapkeep could not look them up in the earlier comparison. Select what
          you want to restore.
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
