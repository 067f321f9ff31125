import type { OutlineFolder, OutlineRow } from "#core/restore/differences/contract.ts";
import { countVisibleSelectedDifferences, type DifferenceChoice } from "./difference-choice.ts";
import type { DifferenceListSection } from "./sections.ts";

/** One line of the list. `parent` is the position of its folder or section. */
export type DifferenceListEntry = { id: string; parent: number } & (
  | { type: "section"; section: DifferenceListSection }
  | { type: "folder"; folder: OutlineFolder; isOpen: boolean; rows: readonly OutlineRow[] }
  | { type: "row"; folder: OutlineFolder; row: OutlineRow; isNested: boolean }
  | { type: "more"; folder: OutlineFolder; from: number }
);

type FolderState = {
  isOpen: (folder: OutlineFolder) => boolean;
  /** The rows that have been loaded. */
  listRows: (folder: OutlineFolder) => readonly OutlineRow[];
};

/** Flattens the sections. A folder with one difference is only that row, so that a key never hides behind it. */
export function toDifferenceEntries(
  sections: readonly DifferenceListSection[],
  { isOpen, listRows }: FolderState,
): DifferenceListEntry[] {
  const entries: DifferenceListEntry[] = [];
  for (const [number, section] of sections.entries()) {
    const sectionPosition = entries.length;
    entries.push({ type: "section", id: `section-${number}`, parent: -1, section });
    for (const folder of section.folders) {
      const rows = listRows(folder);
      const isNested = folder.size > 1;
      const parent = isNested ? entries.length : sectionPosition;
      if (isNested)
        entries.push({
          type: "folder",
          id: folder.id,
          parent: sectionPosition,
          folder,
          isOpen: isOpen(folder),
          rows,
        });
      if (isNested && !isOpen(folder)) continue;
      for (const [position, row] of rows.entries())
        entries.push({ type: "row", id: `${folder.id}-${position}`, parent, folder, row, isNested });
      // It has the ID of the row that replaces it, so the keyboard stays there.
      if (rows.length < folder.count)
        entries.push({ type: "more", id: `${folder.id}-${rows.length}`, parent, folder, from: rows.length });
    }
  }
  return entries;
}

export const countFolderRows = (folders: readonly OutlineFolder[]): number =>
  folders.reduce((sum, { count }) => sum + count, 0);

export const listEntryFolders = (entry: DifferenceListEntry): readonly OutlineFolder[] =>
  entry.type === "section" ? entry.section.folders : [entry.folder];

/** `isFixed`: the row follows the checkbox of its folder. */
export type EntryCheckboxState = { state: boolean | "mixed"; isFixed: boolean };

/** null if a restore can't have this entry. */
export function getEntryCheckboxState(
  entry: DifferenceListEntry,
  choice: DifferenceChoice,
): EntryCheckboxState | null {
  const folders = listEntryFolders(entry);
  const groupId = folders[0]?.groupId;
  if (groupId === undefined || entry.type === "more") return null;
  if (entry.type === "row") {
    const { itemId } = entry.row;
    const isException = itemId !== undefined && choice.exceptions.has(itemId);
    return { state: choice.groups.has(groupId) !== isException, isFixed: itemId === undefined };
  }
  const count = countVisibleSelectedDifferences(choice, folders);
  return { state: count > 0 && (count === countFolderRows(folders) || "mixed"), isFixed: false };
}
