"use client";

import { ActionIcon } from "@mantine/core";
import { IconChevronLeft, IconChevronRight } from "@tabler/icons-react";
import { PanelFooter } from "#app/_ui/layout/panel.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import type { SnapshotPage } from "#core/backup/snapshots/contract.ts";
import classes from "./history-panel.module.css";

type Props = { page: SnapshotPage; onPage: (cursor: string | null) => void };

/** `Rows 51 to 100 of 868` with the buttons for the previous and the next page. */
export function HistoryPager({ page, onPage }: Props) {
  const first = page.rows.length === 0 ? 0 : page.offset + 1;
  const last = page.offset + page.rows.length;
  return (
    <PanelFooter>
      <span className="tn" role="status">
        Rows {formatNumber(first)} to {formatNumber(last)} of {formatNumber(page.total)}
      </span>
      <span className="grow" />
      {page.rows.some(({ recordChanges }) => recordChanges !== null) && (
        <span className={classes.legend}>
          Changes: records added (+), changed (~) and removed (−) since the previous snapshot
        </span>
      )}
      <nav aria-label="Pages" className="row">
        <ActionIcon
          size="xs"
          aria-label="Previous page"
          disabled={page.previousCursor === null}
          onClick={() => onPage(page.previousCursor)}
        >
          <IconChevronLeft aria-hidden />
        </ActionIcon>
        <ActionIcon
          size="xs"
          aria-label="Next page"
          disabled={page.nextCursor === null}
          onClick={() => onPage(page.nextCursor)}
        >
          <IconChevronRight aria-hidden />
        </ActionIcon>
      </nav>
    </PanelFooter>
  );
}
