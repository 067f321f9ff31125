"use client";
import { Button } from "@mantine/core";
import { IconLoader2 } from "@tabler/icons-react";
import { useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { type RefObject, useEffect, useRef } from "react";
import { PatternField } from "#app/_ui/controls/pattern-field.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatNumber, toMidSentenceCase } from "#app/_ui/text/format.ts";
import type { RecordRow } from "#core/inspect/contents/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { contentsSummaryQuery, recordsQuery } from "../queries.ts";
import { IndexingNote } from "./indexing-note.tsx";
import { recordTableTitles, type TableKind, tableKinds } from "./kinds.ts";
import { RecordPane } from "./record-pane.tsx";
import { SnapshotRecordTable } from "./record-table.tsx";
import css from "./records.module.css";
import type { ContentsUrl } from "./use-contents-url.ts";

type Props = { id: string; kind: TableKind; url: ContentsUrl };

/** The records of one kind as a full-width table, with a list of the other kinds. */
export function RecordTables({ id, kind, url }: Props) {
  const summary = useQuery(contentsSummaryQuery(id));
  const kinds = summary.data?.kinds ?? [];
  return (
    <div className={css.body}>
      <nav className={css.kinds} aria-label="Record types">
        {tableKinds
          .filter(
            (tableKind) => tableKind === kind || kinds.some((kindSummary) => kindSummary.kind === tableKind),
          )
          .map((tableKind) => (
            <button
              key={tableKind}
              type="button"
              aria-current={tableKind === kind ? "page" : undefined}
              onClick={() => url.showTable(tableKind)}
            >
              <span className="trunc">{recordTableTitles[tableKind]}</span>
              <span className="tn">
                {formatNumber(kinds.find((kindSummary) => kindSummary.kind === tableKind)?.count)}
              </span>
            </button>
          ))}
      </nav>
      <Records key={kind} id={id} kind={kind} url={url} />
    </div>
  );
}

function Records({ id, kind, url }: Props) {
  const query = useInfiniteQuery(recordsQuery({ id, kind, ...(url.text === "" ? {} : { text: url.text }) }));
  const { fetchNextPage, hasNextPage, isFetchingNextPage } = query;
  const pages = query.data?.pages ?? [];
  const rows = pages.flatMap((page) => page.rows);
  const paused = pages.at(-1)?.ended === "budget" && hasNextPage && !query.isFetchNextPageError;
  useEffect(() => {
    if (paused && !isFetchingNextPage) void fetchNextPage();
  }, [paused, isFetchingNextPage, fetchNextPage]);
  const listedRow = rows.find((row) => row.identity === url.record);
  const record = useLinkedRecord(id, kind, url.record, listedRow, !query.isPending);
  const loadMoreRef = useRef<HTMLDivElement>(null);
  useOnNearlyVisible(
    loadMoreRef,
    hasNextPage && !isFetchingNextPage && !query.isFetchNextPageError,
    () => void fetchNextPage(),
  );
  return (
    <>
      <div className={css.list} data-behind={url.record !== null || undefined}>
        <div className={css.field}>
          <PatternField
            label={`Filter ${toMidSentenceCase(recordTableTitles[kind])}`}
            placeholder="Name, ID or field value…"
            value={url.text}
            onChange={url.filterTable}
          />
        </div>
        <div className={css.scroll}>
          {query.isPending && (
            <>
              <IndexingNote />
              <SkeletonList rows={12} />
            </>
          )}
          {query.data === undefined && query.isError && (
            <div className={css.message}>
              <ErrorNote title="Could not load records." error={query.error} />
              <Button size="xs" onClick={() => void query.refetch()}>
                Try again
              </Button>
            </div>
          )}
          {query.data !== undefined && rows.length === 0 && !hasNextPage && (
            <p className={`t3 ${css.message}`}>
              {url.text === ""
                ? `This snapshot has no ${toMidSentenceCase(recordTableTitles[kind])}.`
                : "No records match."}
            </p>
          )}
          {rows.length > 0 && (
            <SnapshotRecordTable kind={kind} rows={rows} current={url.record} onOpen={url.showRecord} />
          )}
          {hasNextPage && (
            <div ref={loadMoreRef} className={css.more}>
              {query.isFetchNextPageError ? (
                <ErrorNote title="Could not load more records." error={query.error}>
                  <button type="button" className="link" onClick={() => void fetchNextPage()}>
                    Try again
                  </button>
                </ErrorNote>
              ) : (
                <span className="row t3 fs12">
                  <IconLoader2 size={14} className="spin" aria-hidden />
                  {paused ? "Still searching…" : "Loading more…"}
                </span>
              )}
            </div>
          )}
        </div>
        <p className={css.foot} role="status">
          {query.data !== undefined &&
            `${formatCountWithNoun(rows.length, "record")} ${hasNextPage ? "so far" : "shown"}`}
        </p>
      </div>
      {url.record !== null && (
        <RecordPane
          key={`${kind}/${url.record}`}
          id={id}
          kind={kind}
          identity={url.record}
          row={record.row}
          missing={record.missing}
          onClose={() => url.showRecord(null)}
        />
      )}
    </>
  );
}

/** The record in a link may be far behind the first page, so it is requested by name. */
function useLinkedRecord(
  id: string,
  kind: TableKind,
  identity: string | null,
  listedRow: RecordRow | undefined,
  ready: boolean,
) {
  const isLookupNeeded = identity !== null && listedRow === undefined && ready;
  const query = useInfiniteQuery({
    ...recordsQuery({ id, kind, text: (identity ?? "").slice(0, 200), limit: 50 }),
    enabled: isLookupNeeded,
  });
  const pages = query.data?.pages ?? [];
  const row = listedRow ?? pages.flatMap((page) => page.rows).find((record) => record.identity === identity);
  const shouldLoadNextPage =
    isLookupNeeded && row === undefined && query.hasNextPage && !query.isFetching && !query.isError;
  const { fetchNextPage } = query;
  useEffect(() => {
    if (shouldLoadNextPage) void fetchNextPage();
  }, [shouldLoadNextPage, fetchNextPage]);
  return { row, missing: isLookupNeeded && row === undefined && !query.isFetching && !shouldLoadNextPage };
}

/** Calls `act` when the end of the list is nearly visible. */
function useOnNearlyVisible(
  target: RefObject<HTMLElement | null>,
  active: boolean,
  onVisible: () => void,
): void {
  const latestCallback = useRef(onVisible);
  useEffect(() => {
    latestCallback.current = onVisible;
  });
  useEffect(() => {
    const { current } = target;
    if (!active || current === null) return;
    const watcher = new IntersectionObserver(
      (entries) => entries.some((entry) => entry.isIntersecting) && latestCallback.current(),
      { rootMargin: "400px" },
    );
    watcher.observe(current);
    return () => watcher.disconnect();
  }, [active, target]);
}
