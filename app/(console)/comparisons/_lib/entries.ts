import { sumField } from "#core/kernel/collections/sum.ts";
import { findCommonFolder, getDeepestFolder, getTopFolder } from "#core/kernel/consul/key-folders.ts";
import type { OutlineFolder, OutlineRow } from "#core/restore/differences/contract.ts";
import { countSelectedItems, type DifferenceChoice, listMatchingItemIds } from "./difference-choice.ts";
import type { DifferenceListSection } from "./sections.ts";

/** A folder or record type in one section. The server can split it into several groups. */
export type ListedFolder = {
  id: string;
  title: string;
  /** The start that all keys below it share. Empty unless it is a folder of keys. */
  path: string;
  /** The server's folders with all rows below it, and those whose rows stand directly below it. */
  parts: readonly OutlineFolder[];
  ownParts: readonly OutlineFolder[];
  subfolders: readonly ListedFolder[];
};

/** `parent` is the position of the line's folder or section, and `parentPath` the start of a name that it already shows. */
type Nesting = { parent: number; parentPath: string; level: number };

/** One line of the list. */
export type DifferenceListEntry = Nesting & { id: string } & (
    | { type: "section"; section: DifferenceListSection; isOpen?: boolean }
    | { type: "folder"; folder: ListedFolder; isOpen: boolean }
    | { type: "row"; folder: OutlineFolder; row: OutlineRow }
    | { type: "more"; folder: OutlineFolder; from: number }
  );

type FolderState = {
  isOpen: (folder: ListedFolder) => boolean;
  /** Only asked for a section that folds. */
  isSectionOpen: (section: DifferenceListSection) => boolean;
  /** The rows that have been loaded. */
  listRows: (folder: OutlineFolder) => readonly OutlineRow[];
};

function toListedFolder(parts: readonly OutlineFolder[]): ListedFolder {
  const path = parts.map(({ sharedPath = "" }) => sharedPath).reduce(findCommonFolder);
  const { id = "", title = "" } = parts[0] ?? {};
  return { id, title: path || title, path, parts, ownParts: parts, subfolders: [] };
}

/**
 * The folders of a section. Those inside another one stand below it, before its own keys.
 * @param parentPath the folder that has all of them
 */
export function arrangeFolders(folders: readonly OutlineFolder[], parentPath = ""): ListedFolder[] {
  const byNextLevel = Map.groupBy(
    folders,
    ({ kind, title, path = "" }) => getTopFolder(path.slice(parentPath.length)) || `${kind} ${title}`,
  );
  return [...byNextLevel.values()].map((parts) => {
    const folder = toListedFolder(parts);
    const commonPath = parts.map(({ path = "" }) => getDeepestFolder(path)).reduce(findCommonFolder);
    const isOwn = ({ path = "" }: OutlineFolder): boolean => getDeepestFolder(path) === commonPath;
    if (parts.every(isOwn)) return folder;
    return {
      ...folder,
      id: `${folder.id}-top-${commonPath.length}`,
      ownParts: parts.filter(isOwn),
      subfolders: arrangeFolders(
        parts.filter((part) => !isOwn(part)),
        commonPath,
      ),
    };
  });
}

/** It doesn't depend on the filter, so that the section stays open. */
export const toFoldableSectionId = ({ title }: DifferenceListSection): string =>
  `section-${title.replace(/\W+/g, "-")}`;

/** Flattens the sections. A folder with one difference is only that row, so that a key never hides behind it. */
export function toDifferenceEntries(
  sections: readonly DifferenceListSection[],
  { isOpen, isSectionOpen, listRows }: FolderState,
): DifferenceListEntry[] {
  const entries: DifferenceListEntry[] = [];
  function addRows(folder: OutlineFolder, nesting: Nesting): void {
    const rows = listRows(folder);
    for (const [position, row] of rows.entries())
      entries.push({ type: "row", id: `${folder.id}-${position}`, ...nesting, folder, row });
    // It has the ID of the row that replaces it, so the keyboard stays there.
    if (rows.length < folder.count)
      entries.push({
        type: "more",
        id: `${folder.id}-${rows.length}`,
        ...nesting,
        folder,
        from: rows.length,
      });
  }
  function addFolder(folder: ListedFolder, outer: Nesting): void {
    let inner = outer;
    if (sumField(folder.parts, "size") > 1) {
      inner = { parent: entries.length, parentPath: folder.path, level: outer.level + 1 };
      entries.push({ type: "folder", id: folder.id, ...outer, folder, isOpen: isOpen(folder) });
      if (!isOpen(folder)) return;
    }
    for (const subfolder of folder.subfolders) addFolder(subfolder, inner);
    for (const part of folder.ownParts) addRows(part, inner);
  }
  for (const [number, section] of sections.entries()) {
    const nesting = { parent: entries.length, parentPath: "", level: 2 };
    const line = { type: "section", parent: -1, parentPath: "", level: 1, section } as const;
    const isUnfolded = !section.isFoldable || isSectionOpen(section);
    entries.push(
      section.isFoldable
        ? { ...line, id: toFoldableSectionId(section), isOpen: isUnfolded }
        : { ...line, id: `section-${number}` },
    );
    if (!isUnfolded) continue;
    for (const folder of arrangeFolders(section.folders)) addFolder(folder, nesting);
  }
  return entries;
}

/** undefined: the line doesn't fold. */
export const isEntryOpen = (entry: DifferenceListEntry): boolean | undefined =>
  entry.type === "folder" || entry.type === "section" ? entry.isOpen : undefined;

export const countFolderRows = (folders: readonly OutlineFolder[]): number => sumField(folders, "count");

/** The rows that the checkbox of a line stands for: its own, or those below it that match the filter. */
export function listEntryItemIds(entry: DifferenceListEntry): number[] {
  if (entry.type === "section") return listMatchingItemIds(entry.section.folders);
  if (entry.type === "folder") return listMatchingItemIds(entry.folder.parts);
  return entry.type === "row" && entry.row.itemId !== undefined ? [entry.row.itemId] : [];
}

export type EntryCheckboxState = boolean | "mixed";

/** null if a restore can't have this entry. */
export function getEntryCheckboxState(
  entry: DifferenceListEntry,
  choice: DifferenceChoice,
): EntryCheckboxState | null {
  const ids = listEntryItemIds(entry);
  if (ids.length === 0) return null;
  const count = countSelectedItems(choice, ids);
  return count > 0 && (count === ids.length || "mixed");
}
