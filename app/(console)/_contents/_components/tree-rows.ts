import type { ChildrenPage, KeyChild, KeyEntry } from "#core/inspect/contents/contract.ts";
import { sumBy } from "#core/kernel/collections/sum.ts";

/** A loaded page of a folder's children. */
export type PageState = { data: ChildrenPage | undefined; error: Error | null; retry: () => void };

export type TreeRow =
  | {
      type: "child";
      id: string;
      child: KeyChild;
      level: number;
      /** Counted from 1 in its folder; `of` is null until the last page is there. */
      position: number;
      of: number | null;
      open: boolean;
      parent: number;
    }
  | { type: "waiting"; id: string; level: number; parent: number }
  | { type: "error"; id: string; level: number; error: Error; retry: () => void; parent: number }
  /** Loads the next page when it becomes visible. */
  | { type: "more"; id: string; level: number; prefix: string; cursor: string; parent: number };

/** @returns the pages of a folder in their order; none for a folder that was never opened */
type Pages = (prefix: string) => readonly PageState[];

/** The visible rows of the tree as a flat list: the children of open folders follow their folder. */
export function toTreeRows(pages: Pages, open: ReadonlySet<string>): TreeRow[] {
  const rows: TreeRow[] = [];
  appendFolderRows(rows, pages, open, { prefix: "", level: 1, parent: -1 });
  return rows;
}

type Folder = { prefix: string; level: number; parent: number };

function appendFolderRows(rows: TreeRow[], pages: Pages, open: ReadonlySet<string>, folder: Folder): void {
  const { prefix, level, parent } = folder;
  const folderPages = pages(prefix);
  const isWhole = folderPages.at(-1)?.data?.nextCursor === null;
  const siblingCount = isWhole ? sumBy(folderPages, (page) => page.data?.rows.length ?? 0) : null;
  let index = 0;
  for (const page of folderPages) {
    if (page.data === undefined) {
      rows.push(
        page.error === null
          ? { type: "waiting", id: `w:${prefix}`, level, parent }
          : { type: "error", id: `e:${prefix}`, level, error: page.error, retry: page.retry, parent },
      );
      return;
    }
    for (const child of page.data.rows) {
      index += 1;
      const isOpen = child.isFolder && open.has(child.path.keyId);
      const at = rows.length;
      rows.push({
        type: "child",
        id: toChildRowId(child),
        child,
        level,
        position: index,
        of: siblingCount,
        open: isOpen,
        parent,
      });
      if (isOpen)
        appendFolderRows(rows, pages, open, { prefix: child.path.keyId, level: level + 1, parent: at });
    }
  }
  const cursor = folderPages.at(-1)?.data?.nextCursor ?? null;
  if (cursor !== null) rows.push({ type: "more", id: `m:${prefix}`, level, prefix, cursor, parent });
}

/** A folder and a key with the same name share their path. */
function toChildRowId(child: KeyChild): string {
  return (child.isFolder ? toFolderRowId : toKeyRowId)(child.path.keyId);
}

export const toFolderRowId = (keyId: string) => `f:${keyId}`;
export const toKeyRowId = (keyId: string) => `k:${keyId}`;

/** Search results as rows of the same type: one level with whole keys. */
export function toFlatRows(entries: readonly KeyEntry[], isWhole: boolean): TreeRow[] {
  return entries.map((entry, index) => ({
    type: "child",
    id: toKeyRowId(entry.keyId),
    child: {
      name: entry.text,
      path: entry,
      isFolder: false,
      keys: 1,
      valueBytes: entry.valueBytes,
      entry,
    },
    level: 1,
    position: index + 1,
    of: isWhole ? entries.length : null,
    open: false,
    parent: -1,
  }));
}
