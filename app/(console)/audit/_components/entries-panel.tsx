"use client";

import { Button } from "@mantine/core";
import { type RefObject, useEffect, useRef } from "react";
import { shouldIgnoreShortcut } from "#app/_client/browser/is-typing.ts";
import { pageFill } from "#app/_ui/layout/page-fill.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { Pager } from "#app/_ui/lists/pager.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatOrList } from "#core/kernel/text/format-text.ts";
import type { AuditPage } from "#core/platform/audit/contract.ts";
import { describeAuditPage, foldAuditRows, getNewerPageCursor, getOlderPageCursor } from "../_lib/pages.ts";
import css from "./entries.module.css";
import { EntriesTable } from "./entries-table.tsx";
import type { AuditUrl } from "./use-audit-url.ts";

type Props = {
  page: AuditPage | undefined;
  /** The rows belong to another filter or page while the new ones load. */
  stale: boolean;
  url: AuditUrl;
  onClear: () => void;
};

/** The rows with their page links. */
export function EntriesPanel({ page, stale, url, onClear }: Props) {
  const area = useRef<HTMLElement>(null);
  useEntryRowShortcuts(area, url.open);
  if (page === undefined) return <EntriesSkeleton />;
  if (page.rows.length === 0)
    return <NoRows url={url} unmatchedWords={page.unmatchedWords} onClear={onClear} />;
  const rows = {
    rows: url.showsBeginnings ? page.rows : foldAuditRows(page.rows),
    stale,
    chosen: url.entry,
    onOpen: url.open,
  };
  return (
    <Panel ref={area} className={`${pageFill} ${css.panel}`} aria-label="Entries" aria-busy={stale}>
      <EntriesTable {...rows} />
      <Pager
        status={describeAuditPage(page, rows.rows.length)}
        previous={{ label: "Newer entries", cursor: getNewerPageCursor(page) }}
        next={{ label: "Older entries", cursor: getOlderPageCursor(page) }}
        onPage={url.page}
      />
    </Panel>
  );
}

function NoRows({
  url,
  unmatchedWords,
  onClear,
}: Pick<Props, "url" | "onClear"> & Pick<AuditPage, "unmatchedWords">) {
  if (!url.filtered) {
    return (
      <Panel>
        <Empty title="No entries yet" picture={false}>
          Nothing has been logged yet. Archived entries are in the archive files.
        </Empty>
      </Panel>
    );
  }
  const quotedWords = formatOrList(unmatchedWords.map((word) => `“${word}”`));
  return (
    <Panel>
      <Empty
        title="No matching entries"
        picture={false}
        actions={<Button onClick={onClear}>Clear filters</Button>}
      >
        {unmatchedWords.length === 0
          ? "Try different filters."
          : `No entry has ${quotedWords}. Search without that, and use the Time filter for a period.`}{" "}
        Archived entries are not searched. For who had access in a period, which days had no snapshot, or how
        copies are protected, create an evidence report.
      </Empty>
    </Panel>
  );
}

/** Placeholder rows of the final height. */
function EntriesSkeleton() {
  return (
    <Panel className={pageFill} aria-busy="true">
      <span className="sr-only" role="status">
        Loading entries
      </span>
      <SkeletonList rows={16} height={28} />
    </Panel>
  );
}

/** `j` and `k` move the focus between rows, and Enter opens one. Rows have `data-row-id`. */
function useEntryRowShortcuts(area: RefObject<HTMLElement | null>, onOpen: (entry: number) => void): void {
  useEffect(() => {
    function onKey(event: KeyboardEvent) {
      if (
        event.defaultPrevented ||
        event.ctrlKey ||
        event.metaKey ||
        event.altKey ||
        shouldIgnoreShortcut(event)
      )
        return;
      const active = document.activeElement;
      const current = active?.closest<HTMLElement>("[data-row-id]") ?? null;
      if (event.key === "j" || event.key === "k") {
        event.preventDefault();
        moveRowFocus(area.current, current, event.key === "j" ? 1 : -1);
      }
      // A link in the row has its own Enter.
      if (event.key === "Enter" && current !== null && active === current) {
        event.preventDefault();
        onOpen(Number(current.dataset.rowId));
      }
    }
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, [area, onOpen]);
}

function moveRowFocus(area: HTMLElement | null, from: HTMLElement | null, step: 1 | -1): void {
  const rowElements = [...(area?.querySelectorAll<HTMLElement>("[data-row-id]") ?? [])];
  const at = from === null ? -1 : rowElements.indexOf(from);
  const next = rowElements[at === -1 ? (step === 1 ? 0 : rowElements.length - 1) : at + step];
  next?.focus();
  next?.scrollIntoView({ block: "nearest" });
}
