"use client";

import { useQuery } from "@tanstack/react-query";
import { useRef } from "react";
import { useIsWideScreen } from "#app/_client/browser/use-is-wide-screen.ts";
import { useWidth } from "#app/_client/browser/use-width.ts";
import { latestSnapshotsQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { assumedWidth, listVisibleColumns } from "./columns.ts";
import classes from "./history-table.module.css";
import { toColumn } from "./to-column.ts";

/** The first rows of the history, for the overview. */
export function LatestSnapshots() {
  const list = useQuery(latestSnapshotsQuery);
  const times = useTimeFormatters();
  const ref = useRef<HTMLElement>(null);
  const width = useWidth(ref);
  const shownColumns = listVisibleColumns({ duration: false }, (useIsWideScreen() && width) || assumedWidth);
  return (
    <Panel ref={ref}>
      <PanelHeader
        title="Latest snapshots"
        actions={
          <Link className="link fs12" href="/snapshots">
            Show history
          </Link>
        }
      />
      <ListFrame
        list={list}
        failed="Could not load snapshots"
        goesOn="This doesn't affect scheduled snapshots."
        shape={[[5, 34]]}
      >
        {({ rows }) => (
          <DataTable
            label="Latest snapshots"
            className={classes.table}
            columns={shownColumns.map((column) => toColumn(column, shownColumns, times, false))}
            rows={rows}
            rowKey={({ id }) => id}
            empty={<PanelBody className="t2">No snapshots yet.</PanelBody>}
          />
        )}
      </ListFrame>
    </Panel>
  );
}
