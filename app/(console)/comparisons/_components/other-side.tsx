"use client";

import { Button } from "@mantine/core";
import { IconBroadcast } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { isSnapshotRestorable } from "#app/_client/shared-data/snapshot-state.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { Ago, useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { liveSideParam } from "../_lib/params.ts";
import {
  type DisplayedSide,
  describeSideDetails,
  formatSideName,
  toDisplayedSide,
} from "../_lib/side-text.ts";
import { otherSideSnapshotsQuery } from "../queries.ts";

type Props = {
  a: string | null;
  b: string | null;
  selectedSide: DisplayedSide | null;
  onPick: (a: string | null, b: string | null) => void;
};

const shownRows = 8;

/** One side is selected. Suggests the latest other snapshots of its datacenter. The earlier one becomes A. */
export function OtherSideSuggestions({ a, b, selectedSide, onPick }: Props) {
  const times = useTimeFormatters();
  const chosen = a ?? b;
  const list = useQuery({
    ...otherSideSnapshotsQuery(selectedSide),
    enabled: selectedSide !== null,
  });
  const rows = (list.data?.rows ?? []).filter((row) => row.id !== chosen && isSnapshotRestorable(row));
  const pickOtherSide = (row: SnapshotRow) => {
    const isEarlier =
      selectedSide !== null && selectedSide.takenAt !== null && row.takenAt < selectedSide.takenAt;
    if (isEarlier) onPick(row.id, chosen);
    else onPick(chosen, row.id);
  };
  return (
    <Panel>
      <PanelHeader
        title="Compare with"
        {...(selectedSide === null ? {} : { sub: `${formatSideName(selectedSide, times)} is selected` })}
        actions={
          a !== null && <LiveButton selectedSide={selectedSide} onClick={() => onPick(a, liveSideParam)} />
        }
      />
      {list.data === undefined && <SkeletonList />}
      {list.data !== undefined && rows.length === 0 && (
        <Empty title="No other snapshots of this datacenter">
          {a === null
            ? "Choose another snapshot above."
            : "Compare with the live cluster, or choose a snapshot above."}
        </Empty>
      )}
      {rows.length > 0 && (
        <DataTable
          label="Snapshots to compare with"
          columns={buildColumns(times)}
          rows={rows.slice(0, shownRows)}
          rowKey={({ id }) => id}
          narrow
          actions={(row) => (
            <Button size="xs" variant="ghost" onClick={() => pickOtherSide(row)}>
              Choose
            </Button>
          )}
        />
      )}
    </Panel>
  );
}

function LiveButton({ selectedSide, onClick }: { selectedSide: DisplayedSide | null; onClick: () => void }) {
  return (
    <GuardedButton
      permission="snapshot.take"
      {...(selectedSide?.clusterId == null ? {} : { scopes: [selectedSide] })}
      size="xs"
      leftSection={<IconBroadcast size={14} aria-hidden />}
      onClick={onClick}
    >
      Live cluster
    </GuardedButton>
  );
}

const buildColumns = (times: Times): TableColumn<SnapshotRow>[] => [
  { head: "State", phone: "hidden", cell: ({ state }) => <StateText state={state} /> },
  {
    head: "Snapshot",
    sorted: "descending",
    className: "tn",
    cell: (row) => (
      <>
        <b className="med">{formatSideName(toDisplayedSide(row), times)}</b>{" "}
        <Ago at={row.takenAt} className="t3" suffix=" ago" />
      </>
    ),
  },
  { head: "Raft index", numeric: true, phone: "hidden", cell: ({ raftIndex }) => formatNumber(raftIndex) },
  {
    head: "Details",
    className: "t3 fs12",
    phone: "hidden",
    cell: (row) => describeSideDetails(toDisplayedSide(row)),
  },
];
