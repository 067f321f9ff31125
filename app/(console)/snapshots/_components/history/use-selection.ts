"use client";

import { useCallback, useEffect, useMemo, useRef, useState } from "react";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

export type SnapshotRowSelection = {
  /** In the order of selection, as they were last on screen. */
  rows: readonly SnapshotRow[];
  has: (id: string) => boolean;
  /** `range` also selects everything between the last selected row and this one. */
  toggle: (row: SnapshotRow, range: boolean) => void;
  setAll: (rows: readonly SnapshotRow[], isSelecting: boolean) => void;
  clear: () => void;
};

/** The selected rows across pages. `current` are the rows on screen, used for ranges and for up-to-date data. */
export function useSnapshotRowSelection(current: readonly SnapshotRow[]): SnapshotRowSelection {
  const [picked, setPicked] = useState<ReadonlyMap<string, SnapshotRow>>(new Map());
  const lastId = useRef<string | null>(null);
  const currentRows = useRef(current);
  useEffect(() => {
    currentRows.current = current;
    setPicked((before) => {
      const changedRows = current.filter((row) => before.has(row.id) && before.get(row.id) !== row);
      return changedRows.length === 0
        ? before
        : new Map([...before, ...changedRows.map((row) => [row.id, row] as const)]);
    });
  }, [current]);

  const toggle = useCallback((row: SnapshotRow, range: boolean) => {
    const between = range ? listRowsBetween(currentRows.current, lastId.current, row.id) : [row];
    lastId.current = row.id;
    setPicked((before) => {
      const next = new Map(before);
      const isSelecting = !before.has(row.id);
      for (const rangeRow of between) {
        if (isSelecting) next.set(rangeRow.id, rangeRow);
        else next.delete(rangeRow.id);
      }
      return next;
    });
  }, []);

  const setAll = useCallback((rows: readonly SnapshotRow[], isSelecting: boolean) => {
    setPicked((before) => {
      const next = new Map(before);
      for (const row of rows) {
        if (isSelecting) next.set(row.id, row);
        else next.delete(row.id);
      }
      return next;
    });
  }, []);

  const clear = useCallback(() => setPicked(new Map()), []);
  const rows = useMemo(() => [...picked.values()], [picked]);
  const has = useCallback((id: string) => picked.has(id), [picked]);
  return { rows, has, toggle, setAll, clear };
}

function listRowsBetween(rows: readonly SnapshotRow[], fromId: string | null, toId: string): SnapshotRow[] {
  const from = rows.findIndex((row) => row.id === fromId);
  const to = rows.findIndex((row) => row.id === toId);
  if (to === -1) return [];
  if (from === -1) return rows.slice(to, to + 1);
  return rows.slice(Math.min(from, to), Math.max(from, to) + 1);
}
