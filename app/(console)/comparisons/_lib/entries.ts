import type { OutlineFolder, OutlineRow } from "#core/restore/differences/contract.ts";
import { countShownChosen, type DifferenceChoice } from "./difference-choice.ts";
import type { Section } from "./sections.ts";

/** One line of the list. `parent` is the position of its folder or section. */
export type Entry = { id: string; parent: number } & (
  | { type: "section"; section: Section }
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
export function toEntries(sections: readonly Section[], { isOpen, listRows }: FolderState): Entry[] {
  const entries: Entry[] = [];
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

export const countRows = (folders: readonly OutlineFolder[]): number =>
  folders.reduce((sum, { count }) => sum + count, 0);

export const listFolders = (entry: Entry): readonly OutlineFolder[] =>
  entry.type === "section" ? entry.section.folders : [entry.folder];

/** `isFixed`: the row follows the checkbox of its folder. */
export type Check = { state: boolean | "mixed"; isFixed: boolean };

/** null if a restore can't have this entry. */
export function findCheck(entry: Entry, choice: DifferenceChoice): Check | null {
  const folders = listFolders(entry);
  const groupId = folders[0]?.groupId;
  if (groupId === undefined || entry.type === "more") return null;
  if (entry.type === "row") {
    const { itemId } = entry.row;
    const isException = itemId !== undefined && choice.exceptions.has(itemId);
    return { state: choice.groups.has(groupId) !== isException, isFixed: itemId === undefined };
  }
  const count = countShownChosen(choice, folders);
  return { state: count > 0 && (count === countRows(folders) || "mixed"), isFixed: false };
}
