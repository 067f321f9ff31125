"use client";

import { ActionIcon } from "@mantine/core";
import { IconChevronLeft, IconChevronRight } from "@tabler/icons-react";
import { PanelFooter } from "#app/_ui/layout/panel.tsx";
import type { AuditPage } from "#core/platform/audit/contract.ts";
import { describeAuditPage, getNewerPageCursor, getOlderPageCursor } from "../_lib/pages.ts";
import type { PageCursor } from "./use-audit-url.ts";

type Props = { page: AuditPage; shownRows: number; onPage: (cursor: PageCursor) => void };

/** Says what the page shows, and leads to the pages beside it. */
export function AuditPager({ page, shownRows, onPage }: Props) {
  const newer = getNewerPageCursor(page);
  const older = getOlderPageCursor(page);
  return (
    <PanelFooter>
      <span className="tn grow" role="status">
        {describeAuditPage(page, shownRows)}
      </span>
      <nav aria-label="Pages" className="row">
        <ActionIcon
          size="xs"
          variant="ghost"
          aria-label="Newer entries"
          disabled={newer === undefined}
          onClick={() => newer !== undefined && onPage(newer)}
        >
          <IconChevronLeft aria-hidden />
        </ActionIcon>
        <ActionIcon
          size="xs"
          variant="ghost"
          aria-label="Older entries"
          disabled={older === undefined}
          onClick={() => older !== undefined && onPage(older)}
        >
          <IconChevronRight aria-hidden />
        </ActionIcon>
      </nav>
    </PanelFooter>
  );
}
