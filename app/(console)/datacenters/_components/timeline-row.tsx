"use client";

import {
  type Icon,
  IconArrowBackUp,
  IconBell,
  IconCamera,
  IconFlask,
  IconHistory,
  IconMinus,
  IconPlus,
  IconQuestionMark,
  IconRestore,
  IconTilde,
  IconX,
} from "@tabler/icons-react";
import type { MouseEvent } from "react";
import { shouldHighlightStaleness } from "#app/_client/shared-data/snapshot-state.ts";
import type { DatacenterUrl } from "#app/_client/url/datacenter-url.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { appendUtcToPhraseTimes, appendUtcToTimes } from "#app/_ui/text/server-times.ts";
import { Time, useTimeFormatters } from "#app/_ui/text/time.tsx";
import { formatStalenessBadge } from "#app/(console)/snapshots/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { TimelineRow } from "#core/monitoring/datacenters/contract.ts";
import { ActionButton } from "./action-button.tsx";
import { PhraseText } from "./phrase-text.tsx";
import css from "./timeline.module.css";

export type TimelineView = {
  dc: Datacenter;
  url: DatacenterUrl;
  pickedId: string | null;
  offeredId: string | undefined;
  /** @param isPointer false for the keyboard */
  onPick: (snapshotId: string, isPointer: boolean, rowId?: string | null) => void;
};

type Props = { row: TimelineRow; view: TimelineView };

const icons: Partial<Record<TimelineRow["kind"], Icon>> = {
  snapshot: IconCamera,
  loss: IconMinus,
  removed: IconMinus,
  added: IconPlus,
  changed: IconTilde,
  alert: IconBell,
  drill: IconFlask,
  restore: IconRestore,
  partialRestore: IconArrowBackUp,
  unchecked: IconQuestionMark,
  lostWrites: IconHistory,
};

export function TimelineListRow({ row, view }: Props) {
  const times = useTimeFormatters();
  const { snapshot, snapshotId } = row;
  if (snapshot === null || snapshotId === null) return <EventRow row={row} view={view} />;
  const isPicked = snapshotId === view.pickedId;
  return (
    <li>
      <label
        className={`${css.row} ${css.snapshot}`}
        data-picked={isPicked || undefined}
        onPointerUp={({ button }) => button === 0 && view.onPick(snapshotId, true)}
      >
        <Time at={row.at} as="minute" />
        <span className={css.mark}>
          <input
            type="radio"
            name="snapshot"
            aria-description={`Taken at ${times.exact(row.at)}`}
            checked={isPicked}
            onChange={() => view.onPick(snapshotId, false)}
          />
        </span>
        <span className={css.text}>
          <PhraseText phrase={row.title} />{" "}
          {shouldHighlightStaleness(snapshot) && (
            <StateBadge state="stale" word={formatStalenessBadge(snapshot)} />
          )}{" "}
          <span className={css.detail}>{row.detail}</span>
        </span>
        <span className={css.end}>{snapshot.keys !== null && formatCountWithNoun(snapshot.keys, "key")}</span>
      </label>
    </li>
  );
}

/** A change, an alert, a drill or a restore. A click on a change picks the snapshot before it. */
function EventRow({ row, view }: Props) {
  const { snapshotId, href } = row;
  // A loss of the offered snapshot is part of the lost writes, and the status has the buttons for those.
  const action = row.kind === "loss" && snapshotId === view.offeredId ? null : row.action;
  const Picture = icons[row.kind] ?? IconX;
  const phrase = appendUtcToPhraseTimes(row.title);
  const title = <PhraseText phrase={phrase} />;
  // The other details have notes and reasons, which users wrote.
  const hasServerTimes = row.kind === "alert" || row.kind === "failed";
  const rowId = row.kind === "loss" || row.focus !== undefined ? row.id : null;
  // The history of a key has no rows of snapshots, so its oldest row stands for one.
  const isPicked =
    snapshotId === view.pickedId && rowId === view.url.row && (rowId !== null || view.url.key !== "");
  const selectRowSnapshot = (event: MouseEvent) =>
    snapshotId !== null && view.onPick(snapshotId, event.detail > 0, rowId);
  return (
    <li className={css.row} data-tone={row.tone} data-picked={isPicked || undefined}>
      {row.hasTime ? <Time at={row.at} as="minute" /> : <span />}
      <span className={css.mark}>
        <Picture size={12} stroke={2.4} className={css.sign} aria-hidden />
      </span>
      <span className={css.text}>
        {snapshotId === null ? (
          title
        ) : (
          <button type="button" className={css.plain} onClick={selectRowSnapshot}>
            {title}
          </button>
        )}{" "}
        <span className={css.detail}>
          {hasServerTimes ? <LocalTimes text={appendUtcToTimes(row.detail)} /> : row.detail}
        </span>
      </span>
      <span className={css.end} data-wide={action !== null || undefined}>
        {action !== null && <ActionButton action={action} dc={view.dc} look="link" />}
        {href !== null && (
          <Link
            className={css.open}
            href={href}
            aria-label={`Open: ${phrase.map(({ text }) => text).join("")}`}
          >
            Open
          </Link>
        )}
      </span>
    </li>
  );
}
