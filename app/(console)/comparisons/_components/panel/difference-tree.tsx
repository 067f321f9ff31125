"use client";

import {
  type KeyboardEvent,
  type RefObject,
  useCallback,
  useEffect,
  useId,
  useMemo,
  useRef,
  useState,
} from "react";
import { useIsWideScreen } from "#app/_client/browser/use-is-wide-screen.ts";
import { useVirtualRows } from "#app/_client/browser/use-virtual-rows.ts";
import { handleTreeKey } from "#app/_ui/controls/tree-keys.ts";
import { type DifferenceListEntry, type EntryCheckboxState, isEntryOpen } from "../../_lib/entries.ts";
import css from "./panel.module.css";
import { TreeLine } from "./tree-line.tsx";
import type { DifferenceEntriesState } from "./use-entries.ts";
import { useLineNames } from "./use-line-names.ts";

type Props = {
  ref: RefObject<HTMLDivElement | null>;
  list: DifferenceEntriesState;
  /** The position of the entry that is shown beside the list, or -1. */
  current: number;
  findCheck: (entry: DifferenceListEntry) => EntryCheckboxState | null;
  /** @param opens false if the user only moves there with the keyboard. */
  onPick: (entry: DifferenceListEntry, opens: boolean) => void;
  onToggle: (entry: DifferenceListEntry) => void;
};

const rowPx = 28;
const touchRowPx = 44;
/** Sections are measured, because their hints wrap. Until then, they count as one line for each text. */
const sectionPx = { plain: 44, withHint: 60 };

/**
 * Only renders the visible lines, whatever their number. The tree itself has the focus and refers to the current line,
 * because a line that scrolls out of view would lose it.
 */
export function DifferenceTree({ ref, list, current, findCheck, onPick, onToggle }: Props) {
  const { entries } = list;
  const id = useId();
  const linePx = useIsWideScreen() ? rowPx : touchRowPx;
  const [measured, setMeasured] = useState<Readonly<Record<string, number>>>({});
  const measure = useCallback(
    (title: string, px: number) =>
      setMeasured((heights) => (heights[title] === px ? heights : { ...heights, [title]: px })),
    [],
  );
  const heights = useMemo(
    () =>
      entries.map((entry) => {
        if (entry.type !== "section") return linePx;
        return measured[entry.section.title] ?? sectionPx[entry.section.hint === "" ? "plain" : "withHint"];
      }),
    [entries, linePx, measured],
  );
  const nameLine = useLineNames(ref, entries);
  const { seen, tops, show } = useVirtualRows(ref, heights);
  // The current line is always rendered, because screen readers are on it.
  const rendered = current === -1 || seen.includes(current) ? seen : [...seen, current].sort((a, b) => a - b);

  // Scrolls to a line only once, so that rows that load later don't move the list.
  const currentId = entries[current]?.id;
  const shownId = useRef<string>(undefined);
  useEffect(() => {
    if (currentId === undefined || shownId.current === currentId) return;
    shownId.current = currentId;
    show(current, entries[current - 1]?.type === "section" ? (heights[current - 1] ?? 0) : 0);
  }, [currentId, current, entries, heights, show]);

  function activateEntry(entry: DifferenceListEntry): void {
    const isOpen = isEntryOpen(entry);
    if (isOpen !== undefined) list.setOpen(entry, !isOpen);
    if (entry.type === "more") list.retry();
    onPick(entry, true);
  }

  function moveTo(position: number): void {
    const entry = entries[position];
    if (entry !== undefined) onPick(entry, false);
  }

  function onKeyDown(event: KeyboardEvent): void {
    const entry = entries[current];
    handleTreeKey(event, {
      position: current,
      rowCount: entries.length,
      isOpen: entry && isEntryOpen(entry),
      parent: entry?.parent ?? -1,
      child: entry === undefined || entry.type === "row" ? -1 : current + 1,
      moveTo,
      activate: () => entry && activateEntry(entry),
      toggle: () => entry && onToggle(entry),
    });
  }

  return (
    <div
      ref={ref}
      role="tree"
      aria-label="Keys and records"
      tabIndex={0}
      aria-activedescendant={currentId && `${id}-${currentId}`}
      className={css.tree}
      onKeyDown={onKeyDown}
    >
      <div role="none" style={{ height: tops[entries.length], position: "relative" }}>
        {rendered.map((position) => {
          const entry = entries[position];
          if (entry === undefined) return null;
          return (
            <TreeLine
              key={entry.id}
              id={`${id}-${entry.id}`}
              entry={entry}
              name={nameLine(entry)}
              list={list}
              top={tops[position] ?? 0}
              height={linePx}
              isCurrent={position === current}
              check={findCheck(entry)}
              onOpen={() => activateEntry(entry)}
              onToggle={() => {
                onToggle(entry);
                ref.current?.focus({ preventScroll: true });
              }}
              onMeasure={measure}
            />
          );
        })}
      </div>
    </div>
  );
}
