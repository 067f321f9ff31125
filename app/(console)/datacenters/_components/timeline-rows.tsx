"use client";

import { IconChevronDown, IconChevronUp } from "@tabler/icons-react";
import { useInfiniteQuery } from "@tanstack/react-query";
import { Fragment, useState } from "react";
import { getErrorMessage } from "#app/_ui/status/error-panel.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { TimelineRow } from "#core/monitoring/datacenters/contract.ts";
import { timelineQuery } from "../queries.ts";
import { PhraseText } from "./phrase-text.tsx";
import { SideTag } from "./side-tag.tsx";
import css from "./timeline.module.css";
import { TimelineListRow, type TimelineView } from "./timeline-row.tsx";

type Props = {
  rows: readonly TimelineRow[];
  view: TimelineView;
  /** The time of the row above. If unset, that row is Now. */
  after?: string;
};

/** Rows with a heading before each earlier day. */
export function TimelineRows({ rows, view, after }: Props) {
  const times = useTimeFormatters();
  const drawnRows = rows.filter(({ partOf }) => partOf === undefined);
  return drawnRows.map((row, index) => (
    <Fragment key={row.id}>
      {times.dayKey(row.at) !== times.dayKey(drawnRows[index - 1]?.at ?? after ?? times.now) && (
        <li className={css.day}>{times.dayHeading(row.at)}</li>
      )}
      {row.cursor === null ? (
        <TimelineListRow row={row} view={view} />
      ) : (
        <FoldedSnapshotsRow row={row} cursor={row.cursor} view={view} />
      )}
    </Fragment>
  ));
}

/** Snapshots with only background writes, folded into one row. They are requested when the user opens it. */
function FoldedSnapshotsRow({ row, cursor, view }: { row: TimelineRow; cursor: string; view: TimelineView }) {
  const { timeZone, minute } = useTimeFormatters();
  const [isOpen, setOpen] = useState(false);
  const list = useInfiniteQuery({ ...timelineQuery(view.dc, view.url, timeZone, cursor), enabled: isOpen });
  const { at, oldestAt = at } = row;
  const beforeAt = view.before?.takenAt ?? "";
  const Chevron = isOpen ? IconChevronUp : IconChevronDown;
  return (
    <>
      <li className={`${css.row} ${css.folded}`}>
        <button type="button" className={css.plain} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          <PhraseText phrase={row.title} /> <Chevron size={12} aria-hidden />
        </button>
        <span className={css.end}>
          {!isOpen && beforeAt >= oldestAt && beforeAt <= at && <SideTag side="Before" />}{" "}
          <span className={css.by}>
            {minute(oldestAt)}–{minute(at)}
          </span>
        </span>
        {isOpen && list.isError && (
          <span className={css.below} role="alert">
            Could not load these snapshots. {getErrorMessage(list.error)}
          </span>
        )}
      </li>
      {isOpen && (
        <TimelineRows rows={list.data?.pages.flatMap(({ rows }) => rows) ?? []} view={view} after={row.at} />
      )}
      {isOpen && list.hasNextPage && (
        <li className={`${css.row} ${css.folded}`}>
          <button type="button" className={`link ${css.plain}`} onClick={() => void list.fetchNextPage()}>
            Show more snapshots
          </button>
        </li>
      )}
    </>
  );
}
