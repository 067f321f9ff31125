import { Note } from "#app/_ui/status/note.tsx";
import type { DifferenceList } from "#core/restore/differences/contract.ts";

/** Says why the list of an undo doesn't start with the change's own keys. */
export function UndoNote({ list: { change, groups } }: { list: DifferenceList }) {
  if (change === undefined) return null;
  if (change.whyUnknown !== null) {
    return (
      <Note tone="warn" title="The change's folders come first, but other writes can be among them.">
        {change.whyUnknown}
      </Note>
    );
  }
  if (groups.some(({ relation }) => relation !== undefined)) return null;
  return (
    <Note title="Nothing of this change is left to select.">
      What it wrote is back as it was, or can't be restored here.
    </Note>
  );
}
