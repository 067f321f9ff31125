"use client";

import { ActionIcon, Drawer } from "@mantine/core";
import { IconChevronLeft, IconChevronRight } from "@tabler/icons-react";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useEffect } from "react";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import type { AuditEntryDetail, AuditPage } from "#core/platform/audit/contract.ts";
import { type EntryStep, findAdjacentEntry } from "../../_lib/pages.ts";
import { auditEntryQuery, auditListQuery } from "../../queries.ts";
import type { AuditUrl } from "../use-audit-url.ts";
import { DrawerFooter } from "./drawer-footer.tsx";
import { EntryBody } from "./entry-body.tsx";
import css from "./entry-drawer.module.css";

type Props = {
  entry: number;
  /** The list next to it. Undefined while loading. */
  page: AuditPage | undefined;
  url: AuditUrl;
  wide: boolean;
};

/**
 * All details of an entry. From 768 px on, the list next to it stays usable, and selecting another row replaces this
 * entry.
 */
export function EntryDrawer({ entry, page, url, wide }: Props) {
  const query = useQuery(auditEntryQuery(entry));
  // While the next entry loads, the previous one is still shown and must not be used.
  const detail = query.isPlaceholderData ? undefined : query.data;
  const { goNewer, goOlder } = useAdjacentEntries({ page, entry, neighbours: detail?.neighbours, url });
  useAdjacentEntryShortcuts(goNewer, goOlder);
  useEffect(() => () => returnFocusToRow(entry), [entry]);
  return (
    <Drawer.Root
      opened
      onClose={() => url.open(null)}
      position="right"
      size={wide ? 480 : "100%"}
      lockScroll={!wide}
      returnFocus={false}
    >
      <Drawer.Content classNames={{ content: css.content ?? "" }}>
        <Drawer.Header classNames={{ header: css.header ?? "" }}>
          <Drawer.Title classNames={{ title: css.title ?? "" }} tabIndex={-1} data-autofocus>
            Entry {formatNumber(entry)}{" "}
            {query.data !== undefined && <span className="mono t2">{query.data.action}</span>}
          </Drawer.Title>
          <span className="grow" />
          <span className="t3 fs12 tn nowrap">{describeEntryPosition(page, entry)}</span>
          <Step label="Newer entry ([)" onClick={goNewer} icon={<IconChevronLeft aria-hidden />} />
          <Step label="Older entry (])" onClick={goOlder} icon={<IconChevronRight aria-hidden />} />
          <Drawer.CloseButton aria-label="Close" />
        </Drawer.Header>
        <Drawer.Body classNames={{ body: css.body ?? "" }} tabIndex={0} aria-busy={query.isFetching}>
          <Content query={query} onOpen={url.open} />
        </Drawer.Body>
        {detail !== undefined && <DrawerFooter detail={detail} onFilter={url.change} />}
      </Drawer.Content>
    </Drawer.Root>
  );
}

type Answer = { data: AuditEntryDetail | undefined; error: Error | null; refetch: () => Promise<unknown> };

function Content({ query, onOpen }: { query: Answer; onOpen: (entry: number) => void }) {
  if (query.data !== undefined) return <EntryBody detail={query.data} onOpen={onOpen} />;
  if (query.error === null) return <SkeletonList rows={8} />;
  return (
    <ErrorPanel title="Could not load the entry" error={query.error} onRetry={query.refetch}>
      It may have been moved to an archive file.
    </ErrorPanel>
  );
}

type StepProps = { label: string; onClick: (() => void) | null; icon: ReactNode };

function Step({ label, onClick, icon }: StepProps) {
  return (
    <ActionIcon
      size="xs"
      variant="ghost"
      aria-label={label}
      title={label}
      disabled={onClick === null}
      onClick={() => onClick?.()}
    >
      {icon}
    </ActionIcon>
  );
}

/** `4 of 312`, if the entry is in the list. */
function describeEntryPosition(page: AuditPage | undefined, entry: number): string {
  const index = page?.rows.findIndex((row) => row.entry === entry) ?? -1;
  if (page === undefined || index === -1 || !page.totalIsExact) return "";
  return `${formatNumber(page.offset + index + 1)} of ${formatNumber(page.total)}`;
}

/** `[` and `]` open the adjacent entries, unless the focus is in a field. */
function useAdjacentEntryShortcuts(goNewer: (() => void) | null, goOlder: (() => void) | null): void {
  useEffect(() => {
    function onKey(event: KeyboardEvent) {
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.target instanceof Element && event.target.closest("input, textarea, select") !== null) return;
      const createEntryOpener = event.key === "[" ? goNewer : event.key === "]" ? goOlder : null;
      if (createEntryOpener === null) return;
      event.preventDefault();
      createEntryOpener();
    }
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, [goNewer, goOlder]);
}

/** Returns the focus to the row of the last open entry, unless another one was opened. */
function returnFocusToRow(entry: number): void {
  requestAnimationFrame(() => {
    if (document.querySelector("[role='dialog'][aria-modal='true']") !== null) return;
    const row = document.querySelector<HTMLElement>(`[data-row-id="${entry}"]`);
    row?.focus();
    row?.scrollIntoView({ block: "nearest" });
  });
}

type Input = {
  page: AuditPage | undefined;
  entry: number;
  neighbours: AuditEntryDetail["neighbours"] | undefined;
  url: AuditUrl;
};
type Go = (() => void) | null;

/** The functions to open the neighboring entries, also across pages. null at the end. */
function useAdjacentEntries({ page, entry, neighbours, url }: Input): { goNewer: Go; goOlder: Go } {
  const client = useQueryClient();

  async function openEntryOnAdjacentPage({
    cursor,
    take,
  }: Extract<EntryStep, { take: string }>): Promise<void> {
    const next = await client.fetchQuery(auditListQuery({ ...url.input, cursor: cursor ?? undefined }));
    const row = take === "first" ? next.rows[0] : next.rows.at(-1);
    if (row !== undefined) url.open(row.entry, cursor);
  }

  function createEntryOpener(step: EntryStep): Go {
    if (step === null) return null;
    return () => {
      if ("entry" in step) url.open(step.entry);
      // If the page can't be loaded, the list shows the error.
      else openEntryOnAdjacentPage(step).catch(() => undefined);
    };
  }

  return {
    goNewer: createEntryOpener(findAdjacentEntry(page, entry, -1, neighbours)),
    goOlder: createEntryOpener(findAdjacentEntry(page, entry, 1, neighbours)),
  };
}
