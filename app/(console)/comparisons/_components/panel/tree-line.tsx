"use client";

import {
  IconChevronDown,
  IconChevronRight,
  IconFile,
  IconFileSettings,
  IconLoader2,
  IconLock,
  IconRefresh,
} from "@tabler/icons-react";
import { useEffect, useRef } from "react";
import { PlainCheckbox } from "#app/_ui/controls/plain-checkbox.tsx";
import { getErrorMessage } from "#app/_ui/status/error-panel.tsx";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { formatKeyName } from "#app/_ui/values/key-name.tsx";
import { VisibleText } from "#app/_ui/values/visible-text.tsx";
import { describeDifferenceFolder, describeDifferenceRow } from "../../_lib/difference-text.ts";
import {
  countFolderRows,
  type DifferenceListEntry,
  type EntryCheckboxState,
  isEntryOpen,
} from "../../_lib/entries.ts";
import { findLineTag, type LineName } from "../../_lib/line-text.ts";
import css from "./panel.module.css";
import type { DifferenceEntriesState } from "./use-entries.ts";

type Props = {
  id: string;
  entry: DifferenceListEntry;
  name: LineName;
  list: DifferenceEntriesState;
  top: number;
  /** A section has the height of its text instead, and reports it. */
  height: number;
  isCurrent: boolean;
  check: EntryCheckboxState | null;
  onOpen: () => void;
  onToggle: () => void;
  onMeasure: (title: string, px: number) => void;
};

function describeEntry(entry: DifferenceListEntry): { name: string; summary: string } | null {
  switch (entry.type) {
    case "section":
      return { name: entry.section.title, summary: formatNumber(countFolderRows(entry.section.folders)) };
    case "folder":
      return { name: formatKeyName(entry.folder.title), summary: describeDifferenceFolder(entry.folder) };
    case "row":
      return {
        name: formatKeyName(entry.row.label),
        summary: describeDifferenceRow(entry.row, entry.folder),
      };
    case "more":
      return null;
    default:
      return entry satisfies never;
  }
}

/** Has the whole name, and everything that the line shows, so that voice control finds it. */
function formatLineLabel(entry: DifferenceListEntry, lineName: LineName): string | undefined {
  const texts = describeEntry(entry);
  if (texts === null) return undefined;
  const shortName = texts.name.endsWith(lineName.text) ? null : `shown as ${lineName.text}`;
  const tag = entry.type === "row" ? findLineTag(entry) : null;
  return [texts.name, shortName, tag, texts.summary].filter((part) => part !== null).join(", ");
}

/** Only handles the pointer. The tree has the focus and handles the keyboard. */
export function TreeLine({
  id,
  entry,
  name,
  list,
  top,
  height,
  isCurrent,
  check,
  onOpen,
  onToggle,
  onMeasure,
}: Props) {
  const line = useRef<HTMLDivElement>(null);
  const section = entry.type === "section" ? entry.section : null;
  const title = section?.title;
  useEffect(() => {
    const element = line.current;
    if (title === undefined || element === null) return;
    // A list that a phone hides has no height.
    const observer = new ResizeObserver(
      () => element.offsetHeight > 0 && onMeasure(title, element.offsetHeight),
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, [title, onMeasure]);
  const texts = describeEntry(entry);
  const isOpen = isEntryOpen(entry);
  const checkbox = check !== null && (
    // biome-ignore lint/a11y/useKeyWithClickEvents: it only keeps the click from opening the row
    // biome-ignore lint/a11y/noStaticElementInteractions: the checkbox inside it is the control
    <span className={css.check} onClick={(event) => event.stopPropagation()}>
      <PlainCheckbox
        label={texts?.name ?? ""}
        checked={check === true}
        some={check === "mixed"}
        tabIndex={-1}
        onToggle={onToggle}
      />
    </span>
  );
  const item = {
    id,
    role: "treeitem",
    "aria-label": formatLineLabel(entry, name),
    "aria-level": entry.level,
    "aria-selected": isCurrent,
    "aria-checked": check ?? undefined,
    "aria-expanded": isOpen,
  };
  const frame = { ref: line, "data-first": top === 0 || undefined, onClick: onOpen };
  if (section !== null)
    return (
      <div {...frame} className={css.section} style={{ top }}>
        <div className={css.sectionHead}>
          <div {...item} className={css.sectionTitle} aria-description={section.hint || undefined}>
            {checkbox}
            <b>{section.title}</b> {isOpen !== undefined && <Chevron isOpen={isOpen} />}
            <span className={css.word}>{texts?.summary}</span>
          </div>
          {check !== null && section.hint !== "" && (
            <p className={`fs12 t3 ${css.sectionHint}`} aria-hidden>
              {section.hint}
            </p>
          )}
        </div>
      </div>
    );
  return (
    <div {...frame} {...item} className={css.row} style={{ top, height }}>
      {checkbox}
      {entry.type === "folder" && <FolderName entry={entry} name={name} />}
      {entry.type === "row" && <RowName entry={entry} name={name} />}{" "}
      {entry.type === "more" ? (
        <LoadMoreLine entry={entry} list={list} />
      ) : (
        <span className={`${css.word} trunc`}>{texts?.summary}</span>
      )}
    </div>
  );
}

function Chevron({ isOpen }: { isOpen: boolean }) {
  const Icon = isOpen ? IconChevronDown : IconChevronRight;
  return <Icon size={14} aria-hidden />;
}

type NameProps<Type> = { entry: Extract<DifferenceListEntry, { type: Type }>; name: LineName };

function FolderName({ entry: { folder, isOpen }, name }: NameProps<"folder">) {
  return (
    <>
      <Chevron isOpen={isOpen} />
      {folder.path === "" ? (
        <span className="med">{folder.title}</span>
      ) : (
        <Path name={name} whole={folder.path} />
      )}
    </>
  );
}

function RowName({ entry, name }: NameProps<"row">) {
  const { row, level } = entry;
  const Icon = row.kind === "kv" ? IconFile : IconFileSettings;
  const tag = findLineTag(entry);
  return (
    <>
      {row.closed === null ? (
        <Icon size={14} aria-hidden />
      ) : (
        <IconLock size={14} role="img" aria-label="Redacted" />
      )}
      <Path name={name} whole={row.label} isPlain={level > 2} /> {tag !== null && <Tag>{tag}</Tag>}
    </>
  );
}

type PathProps = { name: LineName; whole: string; isPlain?: boolean };

function Path({ name: { text, number }, whole, isPlain = false }: PathProps) {
  const nameStart = text.lastIndexOf("/", text.length - 2) + 1;
  return (
    <>
      <bdi className={`mono ${css.path}`} dir="ltr" title={formatKeyName(whole, 1_000)}>
        <span className="t3">
          <VisibleText text={text.slice(0, nameStart)} />
        </span>
        <span className={isPlain ? undefined : "med"}>
          <VisibleText text={text.slice(nameStart)} />
        </span>
      </bdi>
      {number !== null && <span className="t3 fs12 tn">({number})</span>}
    </>
  );
}

/** Loads the next rows of a folder as soon as their place is visible. */
function LoadMoreLine({
  entry: { folder, from },
  list,
}: {
  entry: Extract<DifferenceListEntry, { type: "more" }>;
  list: DifferenceEntriesState;
}) {
  useEffect(() => list.loadMore(folder, from));
  if (list.error !== null) {
    return (
      <>
        <IconRefresh size={14} aria-hidden />
        <span className="c-bad fs12 trunc">Retry: {getErrorMessage(list.error)}</span>
      </>
    );
  }
  return (
    <>
      <IconLoader2 size={14} className="spin" aria-hidden />
      <span className="t3 fs12">Loading more…</span>
    </>
  );
}
