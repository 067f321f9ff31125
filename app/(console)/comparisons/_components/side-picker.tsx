"use client";

import { Menu } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconBroadcast } from "@tabler/icons-react";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { snapshotListQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { isArchiveExpected, isSnapshotRestorable } from "#app/_client/shared-data/snapshot-state.ts";
import { ChoiceItem } from "#app/_ui/popups/choice-item.tsx";
import popup from "#app/_ui/popups/popup.module.css";
import { StateIcon } from "#app/_ui/status/state-text.tsx";
import { getStateSpec, toSnapshotStateName } from "#app/_ui/status/states.ts";
import { formatNumber } from "#app/_ui/text/format.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { liveSideParam as liveChoice } from "../_lib/params.ts";
import {
  type DisplayedSide,
  describeSideDetails,
  formatSideName,
  toDisplayedSide,
} from "../_lib/side-text.ts";
import { toSameDatacenterFilter } from "../queries.ts";
import classes from "./side-picker.module.css";

type Props = {
  name: "A" | "B";
  chosen: string | null;
  /** The other side. Its datacenter is suggested first. */
  other: DisplayedSide | null;
  /** null: the user chooses the datacenter afterwards. */
  liveDc: Datacenter | null;
  onPick: (id: string) => void;
};

const pauseMs = 250;

/** All snapshots with a search, newest first, and the live cluster. */
export function SidePicker({ name, chosen, other, liveDc, onPick }: Props) {
  const [text, setText] = useState("");
  const [showsEveryDatacenter, setShowsEveryDatacenter] = useState(false);
  const [q] = useDebouncedValue(text.trim(), pauseMs);
  const datacenterFilter = toSameDatacenterFilter(showsEveryDatacenter ? null : other);
  // Times are searched among the latest snapshots, because the server only searches notes, IDs and indexes.
  const isTime = /^\d{1,2}:\d{0,2}|^\d{1,2} [A-Za-z]{3}/.test(q);
  const list = useQuery({
    ...snapshotListQuery({
      ...(q === "" || isTime ? {} : { q }),
      ...datacenterFilter,
      limit: isTime ? 200 : 50,
    }),
    placeholderData: keepPreviousData,
  });
  const times = useTimeFormatters();
  const rows = (list.data?.rows ?? []).filter(
    (row) =>
      isArchiveExpected(row) &&
      (!isTime || formatSideName(toDisplayedSide(row), times).toLowerCase().includes(q.toLowerCase())),
  );
  const label = "Search snapshots";
  return (
    <>
      <input
        className={popup.search}
        value={text}
        placeholder="Note, time, index, ID…"
        aria-label={label}
        data-autofocus
        autoComplete="off"
        spellCheck={false}
        onChange={(event) => setText(event.currentTarget.value)}
      />
      <div className={popup.list} role="menu" aria-label="Snapshots">
        {name === "B" && other?.snapshotId != null && q === "" && (
          <LiveChoice dc={liveDc} checked={chosen === liveChoice} onPick={() => onPick(liveChoice)} />
        )}
        {list.data !== undefined && rows.length === 0 && <Menu.Label>No matching snapshots</Menu.Label>}
        {rows.map((row) => (
          <Choice
            key={row.id}
            row={row}
            checked={row.id === chosen}
            taken={row.id === other?.snapshotId}
            onPick={onPick}
          />
        ))}
        {datacenterFilter.datacenter !== undefined && (
          <Menu.Item closeMenuOnClick={false} onClick={() => setShowsEveryDatacenter(true)}>
            <span className="t2">Show other datacenters</span>
          </Menu.Item>
        )}
      </div>
    </>
  );
}

type ChoiceProps = { row: SnapshotRow; checked: boolean; taken: boolean; onPick: (id: string) => void };

function Choice({ row, checked, taken, onPick }: ChoiceProps) {
  const times = useTimeFormatters();
  const side = toDisplayedSide(row);
  const disabledReason = taken
    ? "already selected"
    : isSnapshotRestorable(row)
      ? null
      : getStateSpec(toSnapshotStateName(row)).word.toLowerCase();
  return (
    <ChoiceItem
      checked={checked}
      disabled={disabledReason !== null}
      className={classes.choice}
      onClick={() => onPick(row.id)}
    >
      <StateIcon state={toSnapshotStateName(row)} label={getStateSpec(toSnapshotStateName(row)).word} />
      <span className="stack grow">
        <span className={classes.first}>
          <span className="med trunc">{formatSideName(side, times)}</span>
          <span className="t3 fs12 tn nowrap">
            {disabledReason ?? (row.raftIndex === null ? "" : `index ${formatNumber(row.raftIndex)}`)}
          </span>
        </span>
        <span className="fs12 t3 trunc">{describeSideDetails(side)}</span>
      </span>
    </ChoiceItem>
  );
}

type LiveProps = {
  dc: Datacenter | null;
  checked: boolean;
  onPick: () => void;
};

function LiveChoice(props: LiveProps) {
  const take = useCan("snapshot.take", props.dc ?? undefined);
  return (
    <ChoiceItem
      checked={props.checked}
      disabled={!take.allowed}
      className={classes.choice}
      onClick={props.onPick}
    >
      <IconBroadcast aria-hidden />
      <span className="stack grow">
        <span className="med">
          {props.dc === null ? "Live cluster…" : `Live cluster ${formatDatacenterLabel(props.dc)}, now`}
        </span>
        <span className="fs12 t3">
          {take.allowed ? "Takes a temporary snapshot for this comparison" : take.reason}
        </span>
      </span>
    </ChoiceItem>
  );
}
