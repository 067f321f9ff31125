"use client";

import { Button } from "@mantine/core";
import { useRef } from "react";
import { pageFill } from "#app/_ui/layout/page-fill.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import type { AuditPage, AuditRow } from "#core/platform/audit/contract.ts";
import css from "./entries.module.css";
import { EntriesTable } from "./entries-table.tsx";
import { EntriesWaiting } from "./entries-waiting.tsx";
import { Pager } from "./pager.tsx";
import type { AuditUrl } from "./use-audit-url.ts";
import { useEntryKeys } from "./use-entry-keys.ts";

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
  useEntryKeys(area, url.open);
  if (page === undefined) return <EntriesWaiting />;
  if (page.rows.length === 0) return <NoRows url={url} onClear={onClear} />;
  const rows = {
    rows: url.showsBeginnings ? page.rows : page.rows.filter(isLastWord),
    stale,
    chosen: url.entry,
    onOpen: url.open,
  };
  return (
    <Panel ref={area} className={`${pageFill} ${css.panel}`} aria-label="Entries" aria-busy={stale}>
      <EntriesTable {...rows} />
      <Pager page={page} shownRows={rows.rows.length} onPage={url.page} />
    </Panel>
  );
}

/** An action has an entry before and one after it. By default, only the later one is shown, which has both times. */
const isLastWord = ({ endedBy }: AuditRow): boolean => endedBy === null;

function NoRows({ url, onClear }: { url: AuditUrl; onClear: () => void }) {
  if (!url.filtered) {
    return (
      <Panel>
        <Empty title="No entries yet" picture={false}>
          Nothing has been logged yet. Archived entries are in the archive files.
        </Empty>
      </Panel>
    );
  }
  return (
    <Panel>
      <Empty
        title="No matching entries"
        picture={false}
        actions={<Button onClick={onClear}>Clear filters</Button>}
      >
        Try different filters. Archived entries are not searched.
      </Empty>
    </Panel>
  );
}
