"use client";

import { type RefObject, useEffect } from "react";
import { isTyping } from "#app/_client/is-typing.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

type Input = {
  /** The element that contains the rows, each with `data-row-id`. */
  area: RefObject<HTMLElement | null>;
  rows: readonly SnapshotRow[];
  onSelect: (row: SnapshotRow) => void;
  onOpen: (row: SnapshotRow) => void;
};

/** `j` and `k` move the focus between rows, `x` selects the focused row, and Enter opens it. */
export function useRowKeys({ area, rows, onSelect, onOpen }: Input): void {
  useEffect(() => {
    function onKey(event: KeyboardEvent) {
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || isTyping(event)) return;
      const current = findFocusedRow(area.current);
      if (event.key === "j" || event.key === "k") {
        move(area.current, current, event.key === "j" ? 1 : -1);
        event.preventDefault();
        return;
      }
      const row = rows.find((candidate) => candidate.id === current?.dataset.rowId);
      if (!row) return;
      if (event.key === "x") onSelect(row);
      // A link or a button in the row has its own Enter.
      if (event.key === "Enter" && document.activeElement === current) onOpen(row);
    }
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, [area, rows, onSelect, onOpen]);
}

function findFocusedRow(area: HTMLElement | null): HTMLElement | null {
  const active = document.activeElement;
  const row = active instanceof HTMLElement ? active.closest<HTMLElement>("[data-row-id]") : null;
  return row && area?.contains(row) ? row : null;
}

function move(area: HTMLElement | null, from: HTMLElement | null, step: 1 | -1): void {
  const rowElements = [...(area?.querySelectorAll<HTMLElement>("[data-row-id]") ?? [])];
  const at = from ? rowElements.indexOf(from) : -1;
  const next = rowElements[at === -1 ? (step === 1 ? 0 : rowElements.length - 1) : at + step];
  next?.focus();
  next?.scrollIntoView({ block: "nearest" });
}
