"use client";

import { Button } from "@mantine/core";
import type { InfiniteData, UseInfiniteQueryResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { pickPanelError } from "#app/_client/requests/staleness.ts";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { buildTimelineHref, type DatacenterUrl, timelinePeriods } from "#app/_client/url/datacenter-url.ts";
import { buildDifferencesHref } from "#app/_client/url/restore-url.ts";
import { withQuery } from "#app/_client/url/with-query.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { WrittenAtContext } from "#app/_ui/text/local-times.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { DatacenterPage, TimelinePage } from "#core/monitoring/datacenters/contract.ts";
import { isIncident } from "../_lib/incident.ts";
import { actionButtonLooks } from "./action-button.tsx";
import { KeyNowRow, TimelineNowRow } from "./now-row.tsx";
import { formatPeriod, PeriodButtons } from "./period-buttons.tsx";
import split from "./split.module.css";
import css from "./timeline.module.css";
import type { TimelineView } from "./timeline-row.tsx";
import { TimelineRows } from "./timeline-rows.tsx";

type Props = {
  page: DatacenterPage;
  list: UseInfiniteQueryResult<InfiniteData<TimelinePage>>;
  view: TimelineView;
  search: ReactNode;
  onFind: (name: string) => void;
  onUrl: (change: Partial<DatacenterUrl>) => void;
};

function describeTimelineCount(
  { key, rows, snapshots }: TimelinePage,
  { only, since }: DatacenterUrl,
): string {
  if (key !== null) return `${formatCountWithNoun(snapshots, "snapshot")} searched`;
  if (only === "losses") return formatCountWithNoun(rows.length, "open loss", "open losses");
  return `${formatCountWithNoun(snapshots, "snapshot")} in the last ${formatPeriod(since ?? timelinePeriods[0])}`;
}

/** What happened in a datacenter, or to one of its keys, newest first. */
export function TimelinePanel({ page, list, view, search, onFind, onUrl }: Props) {
  const times = useTimeFormatters();
  const { dc, url } = view;
  const since = url.since ?? timelinePeriods[0];
  const pages = list.data?.pages ?? [];
  const [first] = pages;
  const latestId = first?.rows.find(({ snapshot }) => snapshot?.isLatest)?.id;
  const canCompare = useCan("snapshot.take", dc).allowed && !isIncident(page);
  return (
    <section className={split.line} aria-label="Timeline">
      <header className={split.tools}>
        <h2>
          Timeline <span className="t3 fs12">({times.city})</span>
        </h2>
        {search}
        {url.key === "" && (
          <PeriodButtons
            pressed={url.only === null ? since : null}
            onPress={(period) => onUrl({ since: period, only: null })}
          />
        )}
      </header>
      <ol className={css.rows} aria-busy={list.isPlaceholderData}>
        {first?.key == null && (
          <TimelineNowRow
            now={page.now}
            compareHref={canCompare && latestId !== undefined ? buildDifferencesHref(latestId, dc) : null}
            isOnlyLosses={url.only === "losses"}
            href={buildTimelineHref(dc, { since: url.since, only: url.only === "losses" ? null : "losses" })}
          />
        )}
        <WrittenAtContext value={list.dataUpdatedAt}>
          {first?.key != null && <KeyNowRow searchedKey={first.key} onFind={onFind} />}
          <TimelineRows rows={pages.flatMap(({ rows }) => rows)} view={view} />
        </WrittenAtContext>
      </ol>
      {list.isPending && <SkeletonList rows={8} height={32} />}
      <ErrorNote title="Could not load the timeline." error={pickPanelError(list)} />
      <footer className={split.foot}>
        <span className="grow">{first !== undefined && describeTimelineCount(first, url)}</span>
        {list.hasNextPage && (
          <Button
            {...actionButtonLooks.link}
            loading={list.isFetchingNextPage}
            onClick={() => void list.fetchNextPage()}
          >
            Show earlier
          </Button>
        )}
        <Button {...actionButtonLooks.link} component={Link} href={withQuery("/snapshots", dc)}>
          All snapshots
        </Button>
      </footer>
    </section>
  );
}
