"use client";

import { IconMinus } from "@tabler/icons-react";
import type { KeyboardEvent } from "react";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { VersionRow } from "./version-rows.ts";
import css from "./versions.module.css";

type Props = {
  rows: readonly VersionRow[];
  selected: VersionRow | undefined;
  onSelect: (id: string) => void;
};

export function VersionList({ rows, selected, onSelect }: Props) {
  const times = useTimeFormatters();
  const minutes = new Set(rows.map(({ version }) => version && times.short(version.takenAt)));
  const timeOf = minutes.size < rows.length ? times.time : times.minute;
  const formatDay = (at: string): string =>
    times.dayKey(at) === times.dayKey(times.now) ? "Today" : times.day(at);
  return (
    <>
      <p className={css.band}>
        <span>Versions ({times.city})</span> <span>Size</span>
      </p>
      <div className={css.rows} role="listbox" aria-label="Versions">
        {rows.map(({ id, version, label, tone, isLive }) => (
          <button
            key={id}
            ref={id === selected?.id ? focusSelectedRow : null}
            type="button"
            role="option"
            className={css.row}
            aria-selected={id === selected?.id}
            tabIndex={id === (selected ?? rows[0])?.id ? 0 : -1}
            onClick={() => onSelect(id)}
            onKeyDown={moveFocus}
          >
            {tone === "deleted" ? (
              <IconMinus size={14} className={css.deleted} aria-hidden />
            ) : (
              <span className={css.point} data-tone={tone} />
            )}
            <span className={css.day}>{version === null ? "Now" : formatDay(version.takenAt)}</span>{" "}
            {version !== null && (
              <time className="med tn" dateTime={version.takenAt}>
                {timeOf(version.takenAt)}
              </time>
            )}{" "}
            <span className={`${css.label} ${tone === "plain" ? "t3" : "c-warn med"}`}>
              {version?.isLatest ? <Tag>Latest</Tag> : label} {isLive && <Tag>In Consul</Tag>}
            </span>{" "}
            {version !== null && tone !== "deleted" && (
              <span className="t3 fs12 tn nowrap">{formatBytes(version.valueBytes)}</span>
            )}
          </button>
        ))}
      </div>
    </>
  );
}

/** A link or a deleted row can select a version that is out of view. */
function focusSelectedRow(row: HTMLElement | null): void {
  row?.focus();
}

/** Arrows don't select, so that passing a version doesn't read its value. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const row = event.currentTarget;
  const next = {
    ArrowDown: row.nextElementSibling,
    ArrowUp: row.previousElementSibling,
    Home: row.parentElement?.firstElementChild,
    End: row.parentElement?.lastElementChild,
  }[event.key];
  if (!(next instanceof HTMLElement)) return;
  event.preventDefault();
  next.focus();
}
