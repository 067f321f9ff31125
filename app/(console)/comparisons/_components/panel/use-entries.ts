"use client";

import { useQueries, useQuery } from "@tanstack/react-query";
import { useCallback, useMemo, useState } from "react";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type {
  DifferenceList,
  FolderRows,
  OutlineFolder,
  OutlineRow,
} from "#core/restore/differences/contract.ts";
import {
  countFolderRows,
  type DifferenceListEntry,
  toDifferenceEntries,
  toFoldableSectionId,
} from "../../_lib/entries.ts";
import {
  findKnownChange,
  toDifferenceSections,
  toGroupSections,
  toUndoSections,
} from "../../_lib/sections.ts";
import { formatMinute } from "../../_lib/side-text.ts";
import { folderRowsQuery } from "../../queries.ts";
import type { LoadedDifferences } from "../use-differences.ts";

export type DifferenceEntriesState = {
  entries: readonly DifferenceListEntry[];
  /** The rows that have been loaded. */
  listRows: (folder: OutlineFolder) => readonly OutlineRow[];
  setOpen: (entry: DifferenceListEntry, isOpen: boolean) => void;
  loadMore: (folder: OutlineFolder, from: number) => void;
  /** Why more rows could not be loaded. */
  error: Error | null;
  retry: () => void;
};

type Page = { filter: string; folder: string; from: number };
type PageResult = { data: FolderRows | undefined; error: Error | null };

const openRowsMax = 5;
const openSubfoldersMax = 8;

/** Returns the same arrays until a page arrives, so that a long list isn't built again for each key press. */
const combinePages = (results: PageResult[]) => ({
  rows: results.map(({ data }) => data?.rows),
  error: results.find(({ error }) => error !== null)?.error ?? null,
});

/**
 * The lines of the list, with the folders that are open and the rows that were loaded for them.
 * @param isLinked finds the row of the address, whose folder starts open.
 */
export function useDifferenceEntries(
  { outline, list, focus, input, isOutdated }: LoadedDifferences,
  isLinked: (row: OutlineRow) => boolean,
): DifferenceEntriesState {
  const filter = JSON.stringify(input);
  const [toggled, setToggled] = useState<ReadonlyMap<string, boolean>>(new Map());
  const [requested, setRequested] = useState<readonly Page[]>([]);
  const [isInLink] = useState(() => isLinked);
  // Until the outline of a filter has arrived, the list shows that of the previous one.
  const pages = useMemo(
    () => requested.filter((page) => !isOutdated && page.filter === filter),
    [requested, filter, isOutdated],
  );
  const queries = pages.map(({ folder, from }) =>
    folderRowsQuery({ ...input, keyMatch: outline?.keyMatch, folder, from }),
  );
  const loaded = useQueries({ queries, combine: combinePages });
  const changeName = useChangeTimeLabel(focus.changedIn, list);
  const { changedIn, view } = focus;
  const listRows = useCallback(
    ({ id, rows }: OutlineFolder) =>
      rows.concat(...pages.map((page, index) => (page.folder === id && loaded.rows[index]) || [])),
    [pages, loaded.rows],
  );

  const entries = useMemo(() => {
    // No type of change is selected. The server would read that as all of them.
    const folders = input.changes === "" ? [] : (outline?.folders ?? []);
    const groups = list?.groups ?? [];
    const sections =
      findKnownChange(list) === undefined
        ? toDifferenceSections(folders, toGroupSections(groups, { changedIn, view }, changeName))
        : toUndoSections(folders, groups);
    const hasLinkedRow = (parts: readonly OutlineFolder[]) => parts.some(({ rows }) => rows.some(isInLink));
    return toDifferenceEntries(sections, {
      isOpen: ({ id, parts, ownParts, subfolders }) =>
        toggled.get(id) ??
        ((countFolderRows(ownParts) <= openRowsMax && subfolders.length <= openSubfoldersMax) ||
          hasLinkedRow(parts)),
      isSectionOpen: (section) =>
        toggled.get(toFoldableSectionId(section)) ??
        (section === sections[0] || hasLinkedRow(section.folders)),
      listRows,
    });
  }, [outline, list, input.changes, changedIn, view, changeName, toggled, isInLink, listRows]);

  return {
    entries,
    listRows,
    setOpen: ({ id }, isOpen) => setToggled(new Map(toggled).set(id, isOpen)),
    loadMore({ id: folder }, from) {
      if (isOutdated) return;
      setRequested((current) =>
        current.some((page) => page.filter === filter && page.folder === folder && page.from === from)
          ? current
          : [...current, { filter, folder, from }],
      );
    },
    error: loaded.error,
    // A page that is dropped is requested again as soon as its place is visible.
    retry: () => setRequested(pages.filter((_, index) => loaded.rows[index] !== undefined)),
  };
}

function useChangeTimeLabel(changedIn: string | undefined, list: DifferenceList | undefined): string {
  const times = useTimeFormatters();
  // The list of an undo has the time, even if the snapshot is gone.
  const enabled = changedIn !== undefined && list !== undefined && list.change === undefined;
  const { data } = useQuery({ ...snapshotDetailQuery(changedIn ?? ""), enabled });
  const takenAt = list?.change?.takenAt ?? data?.takenAt;
  return takenAt === undefined ? "this change" : `the ${formatMinute(takenAt, times)} change`;
}
