"use client";
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelFooter, PanelHeader } from "#app/_ui/layout/panel.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { KeptList } from "#core/backup/retention/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { keptSnapshotsQuery } from "../queries.ts";

const ReleaseDialog = lazyDialog(() => import("./release-dialog.tsx"), "ReleaseDialog");

const title = "Kept beyond the rules";
const firstRows = 4;
const columns: TableColumn<KeptList["rows"][number]>[] = [
  {
    head: "Snapshot",
    className: "tn",
    cell: ({ id, takenAt, isInHistory }) =>
      isInHistory ? (
        <Link href={`/snapshots/${id}`} prefetch={false} data-opens>
          <Time at={takenAt} as="short" />
        </Link>
      ) : (
        <span>
          <Time at={takenAt} as="short" /> <span className="t2">(copies only)</span>
        </span>
      ),
  },
  {
    head: "Datacenter",
    cell: formatSnapshotDatacenter,
  },
  { head: "Size", numeric: true, phone: "side", cell: ({ bytes }) => formatBytes(bytes) },
  { head: "Reason", className: "t2", wraps: true, phone: "line", cell: ({ reason }) => reason },
];

/** The snapshots that no rule deletes until an administrator releases them. */
export function KeptSnapshotsPanel() {
  const { data } = useQuery(keptSnapshotsQuery);
  const [isLong, setLong] = useState(false);
  const dialog = useDialog<KeptList>();
  return (
    <>
      {data !== undefined && data.count > 0 && (
        <Panel id="kept">
          <PanelHeader
            title={title}
            sub={`${formatCountWithNoun(data.count, "snapshot")}, ${formatBytes(data.bytes)}`}
            actions={
              <GuardedButton permission="destination.manage" size="xs" onClick={() => dialog.open(data)}>
                Release…
              </GuardedButton>
            }
          />
          <DataTable
            label={title}
            columns={columns}
            rows={isLong ? data.rows : data.rows.slice(0, firstRows)}
            rowKey={({ id }) => id}
          />
          {data.rows.length > firstRows && (
            <PanelFooter>
              <Button size="xs" variant="ghost" onClick={() => setLong(!isLong)}>
                {isLong ? "Show less" : "Show more"}
              </Button>
            </PanelFooter>
          )}
        </Panel>
      )}
      <DialogSlot dialog={dialog}>
        {(common, { count }) => <ReleaseDialog count={count} {...common} />}
      </DialogSlot>
    </>
  );
}
