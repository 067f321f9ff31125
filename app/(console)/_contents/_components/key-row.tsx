"use client";
import {
  IconChevronDown,
  IconChevronRight,
  IconFile,
  IconFolder,
  IconFolderOpen,
  IconLoader2,
  IconLock,
  IconRefresh,
} from "@tabler/icons-react";
import { useEffect } from "react";
import { getErrorMessage } from "#app/_ui/status/error-panel.tsx";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import type { KeyChild } from "#core/inspect/contents/contract.ts";
import { formatNamespace } from "#core/inspect/contents/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import css from "./keys.module.css";
import type { TreeRow } from "./tree-rows.ts";

type Props = {
  id: string;
  row: TreeRow;
  top: number;
  height: number;
  selected: boolean;
  current: boolean;
  onAct: () => void;
  onMore: (row: Extract<TreeRow, { type: "more" }>) => void;
};

/** With more levels, there would be no space for the names. */
const indentLevelsMax = 10;

/** Only handles the pointer. The tree has the focus and handles the keyboard. */
export function KeyRow({ id, row, top, height, selected, current, onAct, onMore }: Props) {
  useEffect(() => {
    if (row.type === "more") onMore(row);
  }, [row, onMore]);
  const isChild = row.type === "child";
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the tree has the focus and listens to the keys
    // biome-ignore lint/a11y/useFocusableInteractive: aria-activedescendant of the tree points here
    <div
      id={id}
      role="treeitem"
      aria-level={row.level}
      aria-selected={selected}
      {...(isChild ? { "aria-posinset": row.position, "aria-setsize": row.of ?? -1 } : {})}
      {...(isChild && row.child.isFolder ? { "aria-expanded": row.open } : {})}
      data-current={current || undefined}
      className={css.row}
      style={{
        height,
        transform: `translateY(${top}px)`,
        paddingLeft: 12 + 18 * (Math.min(row.level, indentLevelsMax) - 1),
      }}
      onClick={onAct}
    >
      {row.type === "child" && <Child row={row} />}
      {(row.type === "waiting" || row.type === "more") && (
        <span className={`t3 fs12 ${css.aside}`}>
          <IconLoader2 size={14} className="spin" aria-hidden />
          Loading more…
        </span>
      )}
      {row.type === "error" && (
        <span className={`c-bad fs12 trunc ${css.aside}`}>
          <IconRefresh size={14} aria-hidden />
          Retry: {getErrorMessage(row.error)}
        </span>
      )}
    </div>
  );
}

function Child({ row }: { row: Extract<TreeRow, { type: "child" }> }) {
  const { child } = row;
  const closed = child.entry?.closed ?? null;
  return (
    <>
      <span className={css.twist}>
        {child.isFolder && (row.open ? <IconChevronDown size={14} /> : <IconChevronRight size={14} />)}
      </span>
      <span className={css.icon}>
        <Icon child={child} open={row.open} />
      </span>
      <span className={`${css.name} grow`}>
        <KeyNameText text={getDisplayName(child)} isUtf8={child.path.isUtf8} />
      </span>
      {child.entry?.namespace !== undefined && (
        <span className="t3 fs12 nowrap">
          <span className="from-768">{formatNamespace(child.entry)}</span>
          <span className="below-768">{`${child.entry.partition}/${child.entry.namespace}`}</span>
        </span>
      )}
      {closed !== null && <Tag>redacted</Tag>}
      <span className={css.count}>
        {child.isFolder ? formatCountWithNoun(child.keys, "key") : formatBytes(child.valueBytes)}
      </span>
    </>
  );
}

/** A key with the same name as its folder has an empty name here. */
function getDisplayName(child: KeyChild): string {
  return child.name === "" ? child.path.text : child.name;
}

function Icon({ child, open }: { child: KeyChild; open: boolean }) {
  if (child.isFolder) return open ? <IconFolderOpen size={14} /> : <IconFolder size={14} />;
  return child.entry?.closed == null ? <IconFile size={14} /> : <IconLock size={14} />;
}
