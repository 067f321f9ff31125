"use client";

import {
  type Icon,
  IconArrowBackUp,
  IconBell,
  IconCamera,
  IconChevronRight,
  IconFlask,
  IconHistory,
  IconMinus,
  IconQuestionMark,
  IconRestore,
  IconX,
} from "@tabler/icons-react";
import { useHydrated } from "#app/_client/browser/use-hydrated.ts";
import { shouldHighlightStaleness } from "#app/_client/shared-data/snapshot-state.ts";
import type { DatacenterUrl } from "#app/_client/url/datacenter-url.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { StateBadge, Tag } from "#app/_ui/status/state-badge.tsx";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { appendUtcToPhraseTimes, appendUtcToTimes } from "#app/_ui/text/server-times.ts";
import { Time, useTimeFormatters } from "#app/_ui/text/time.tsx";
import { formatStalenessBadge } from "#app/(console)/snapshots/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { TimelineRow } from "#core/monitoring/datacenters/contract.ts";
import { describeSnapshotRemark, describeSnapshotSource } from "../_lib/snapshot-origin.ts";
import type { TimelineSelection } from "../_lib/timeline-selection.ts";
import { ActionButton } from "./action-button.tsx";
import { PhraseText } from "./phrase-text.tsx";
import { SideTag } from "./side-tag.tsx";
import css from "./timeline.module.css";

export type TimelineView = {
  dc: Datacenter;
  url: DatacenterUrl;
  /** null while a phone doesn't show the rail. */
  selection: TimelineSelection | null;
  /** The snapshot that undoes the selected change. */
  before: { snapshotId: string; takenAt: string } | null;
  offeredId: string | undefined;
  /** @param isPointer false for the keyboard */
  onPick: (row: TimelineRow, isPointer: boolean) => void;
};

type Props = { row: TimelineRow; view: TimelineView };

const icons: Partial<Record<TimelineRow["kind"], Icon>> = {
  snapshot: IconCamera,
  loss: IconMinus,
  removed: IconMinus,
  alert: IconBell,
  drill: IconFlask,
  restore: IconRestore,
  partialRestore: IconArrowBackUp,
  unchecked: IconQuestionMark,
  lostWrites: IconHistory,
};

/** A snapshot with what changed in it, or a step in the history of some keys. Other rows are events. */
export function TimelineListRow({ row, view }: Props) {
  const times = useTimeFormatters();
  const isHydrated = useHydrated();
  const { snapshot, change } = row;
  if (change === undefined) return <EventRow row={row} view={view} />;
  const { selection, before } = view;
  const isHistory = view.url.key !== "";
  const isPicked = change.snapshotId === (selection?.changeId ?? selection?.snapshotId);
  const side = before !== null && (isPicked ? "After" : row.id === before.snapshotId && "Before");
  const title = appendUtcToPhraseTimes(change.title);
  const remark = snapshot === null ? isHistory && row.detail : describeSnapshotRemark(snapshot);
  return (
    <li
      className={`${css.row} ${css.snapshot}`}
      data-picked={isPicked || undefined}
      data-side={side || undefined}
    >
      <label>
        <Time at={row.at} as="minute" />
        <span className={css.mark}>
          <input
            type="radio"
            name="snapshot"
            aria-description={`Taken at ${times.exact(row.at)}`}
            // The page opens with a snapshot, but without its change. A checked radio button would ignore the space bar.
            checked={isPicked && (view.url.row === row.id || selection?.changeId != null)}
            // Without scripts, the mark would move, but the rail's buttons would stay with the previous row.
            disabled={!isHydrated}
            onChange={() => view.onPick(row, false)}
            // Unlike a change, this also comes for the row that is already selected.
            onClick={({ currentTarget }) => view.onPick(row, !currentTarget.matches(":focus-visible"))}
          />
        </span>
        <span className={css.text}>
          <span className={change.isQuiet ? "t3" : "med"}>
            <PhraseText phrase={title} />
          </span>{" "}
          {snapshot !== null && shouldHighlightStaleness(snapshot) && (
            <StateBadge state="stale" word={formatStalenessBadge(snapshot)} />
          )}{" "}
          {remark && <span className={css.detail}>{remark}</span>}
        </span>{" "}
        {!isHistory && (
          <span className={css.end}>
            {snapshot?.isLatest && <Tag>{snapshot.hasNewer ? "Latest good" : "Latest"}</Tag>}{" "}
            {side && <SideTag side={side} />}{" "}
            <span className={css.by}>
              {snapshot === null ? "snapshot is gone" : describeSnapshotSource(snapshot)}
            </span>
          </span>
        )}
      </label>
      {isHistory && row.href !== null && (
        <Link
          className={css.open}
          href={row.href}
          aria-label={`Open: ${title.map(({ text }) => text).join("")}`}
        >
          <IconChevronRight size={14} aria-hidden />
        </Link>
      )}
    </li>
  );
}

/** A loss picks the snapshot before it. An alert, a drill or a restore opens its page. */
function EventRow({ row, view }: Props) {
  const { snapshotId, href } = row;
  // A loss of the offered snapshot is part of the lost writes, and the status has the buttons for those.
  const action = row.kind === "loss" && snapshotId === view.offeredId ? null : row.action;
  const Picture = icons[row.kind] ?? IconX;
  const title = <PhraseText phrase={appendUtcToPhraseTimes(row.title)} />;
  // The other details have notes and reasons, which users wrote.
  const hasServerTimes = row.kind === "alert" || row.kind === "failed";
  return (
    <li className={css.row} data-tone={row.tone} data-picked={row.id === view.selection?.rowId || undefined}>
      {row.hasTime ? <Time at={row.at} as="minute" /> : <span />}
      <span className={css.mark}>
        <Picture size={12} stroke={2.4} className={css.sign} aria-hidden />
      </span>
      <span className={css.text}>
        {snapshotId !== null ? (
          <button type="button" className={css.plain} onClick={({ detail }) => view.onPick(row, detail > 0)}>
            {title}
          </button>
        ) : href !== null ? (
          <Link className={css.event} href={href}>
            {title}
          </Link>
        ) : (
          title
        )}{" "}
        <span className={css.detail}>
          {hasServerTimes ? <LocalTimes text={appendUtcToTimes(row.detail)} /> : row.detail}
        </span>
      </span>
      <span className={css.end} data-wide={action !== null || undefined}>
        {action !== null && <ActionButton action={action} dc={view.dc} look="link" />}
        {href !== null && <IconChevronRight size={14} aria-hidden />}
      </span>
    </li>
  );
}
