"use client";
import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from "react";
import { useIsWideScreen } from "#app/_client/browser/use-is-wide-screen.ts";
import { useVirtualRows } from "#app/_client/browser/use-virtual-rows.ts";
import { handleTreeKey } from "#app/_ui/controls/tree-keys.ts";
import { KeyRow } from "./key-row.tsx";
import css from "./keys.module.css";
import type { TreeRow } from "./tree-rows.ts";

type Props = {
  label: string;
  rows: readonly TreeRow[];
  /** The ID of the selected row. */
  selected: string | null;
  onSelect: (row: Extract<TreeRow, { type: "child" }>) => void;
  onOpen: (row: Extract<TreeRow, { type: "child" }>, open: boolean) => void;
  /** Called when a row that loads more becomes visible. */
  onMore: (row: Extract<TreeRow, { type: "more" }>) => void;
  /** Called when the user has scrolled close to the last row. */
  onEnd?: () => void;
};

/**
 * A tree of any size that only renders visible rows. The tree itself has the focus and refers to the current row,
 * because a row that scrolls out of view would lose it.
 */
export function KeyTree({ label, rows, selected, onSelect, onOpen, onMore, onEnd }: Props) {
  const id = useId();
  const height = useIsWideScreen() ? 28 : 44;
  const scroller = useRef<HTMLDivElement>(null);
  const [currentId, setCurrentId] = useState<string | null>(null);
  const currentRowIndex = rows.findIndex((row) => row.id === currentId);
  const selectedAt = rows.findIndex((row) => row.id === selected);
  const current = currentRowIndex !== -1 ? currentRowIndex : Math.max(0, selectedAt);
  const heights = useMemo(() => Array<number>(rows.length).fill(height), [rows.length, height]);
  const { first, last, seen: inView, tops, show, center } = useVirtualRows(scroller, heights);
  // The current row is always rendered, because screen readers are on it.
  const renderedIndexes = [
    ...(current < first ? [current] : []),
    ...inView,
    ...(current > last && current < rows.length ? [current] : []),
  ];

  useEffect(() => {
    if (last !== -1 && last >= rows.length - 20) onEnd?.();
  }, [last, rows.length, onEnd]);

  // Scrolls to the key of a link once, as soon as its row exists.
  const lastCentered = useRef<string | null>(null);
  const toShow = `${selected}/${height}`;
  useEffect(() => {
    if (selectedAt === -1 || lastCentered.current === toShow) return;
    lastCentered.current = toShow;
    center(selectedAt);
  }, [toShow, selectedAt, center]);

  function moveToRow(at: number) {
    const row = rows[at];
    if (row === undefined) return;
    setCurrentId(row.id);
    show(at, 0);
  }

  function toggleSelectOrRetryRow(row: TreeRow | undefined) {
    if (row?.type === "error") row.retry();
    if (row?.type !== "child") return;
    setCurrentId(row.id);
    // The clicked row is already visible and must not move.
    lastCentered.current = `${row.id}/${height}`;
    if (row.child.isFolder) onOpen(row, !row.open);
    else onSelect(row);
  }

  function onKeyDown(event: KeyboardEvent) {
    const row = rows[current];
    const isOpen = row?.type === "child" && row.child.isFolder ? row.open : undefined;
    const isHandled = handleTreeKey(event, {
      position: current,
      rowCount: rows.length,
      isOpen,
      parent: row?.parent ?? -1,
      // Not the loading row, because it disappears when the children arrive.
      child: isOpen && rows[current + 1]?.type === "child" ? current + 1 : -1,
      moveTo: moveToRow,
      activate: () => toggleSelectOrRetryRow(row),
    });
    if (isHandled && row !== undefined && currentId === null) setCurrentId((before) => before ?? row.id);
  }

  return (
    <div
      ref={scroller}
      role="tree"
      aria-label={label}
      tabIndex={0}
      aria-activedescendant={rows.length > 0 ? `${id}-${current}` : undefined}
      className={css.tree}
      onKeyDown={onKeyDown}
    >
      <div role="none" style={{ height: tops[rows.length], position: "relative" }}>
        {renderedIndexes.map((at) => {
          const row = rows[at];
          if (row === undefined) return null;
          return (
            <KeyRow
              key={row.id}
              id={`${id}-${at}`}
              row={row}
              top={tops[at] ?? 0}
              height={height}
              selected={at === selectedAt}
              current={at === current}
              onAct={() => toggleSelectOrRetryRow(row)}
              onMore={onMore}
            />
          );
        })}
      </div>
    </div>
  );
}
