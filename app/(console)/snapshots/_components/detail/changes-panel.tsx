"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { snapshotChangeQuery, snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { isSnapshotRestorable } from "#app/_client/shared-data/snapshot-state.ts";
import { PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import { SnapshotDifferences } from "#app/(console)/comparisons/index.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isRemoteOnly } from "#core/backup/snapshots/names.ts";
import { getRecordKindLabels } from "#core/engine/archive/names.ts";
import type { PathChange, SnapshotChange } from "#core/inspect/changes/contract.ts";
import { formatChangeCounts } from "#core/kernel/text/change-text.ts";
import classes from "./detail.module.css";

/**
 * The differences from the previous snapshot. Opening the tab must not download an archive, so the user starts a
 * comparison that needs one.
 */
export function SnapshotChangesPanel({ row }: { row: SnapshotDetail }) {
  const { data, error } = useQuery(snapshotChangeQuery(row.id));
  const previousId = data?.change?.before?.snapshotId;
  const previous = useQuery({
    ...snapshotDetailQuery(previousId ?? ""),
    enabled: previousId !== undefined,
  }).data;
  const [isRequested, setRequested] = useState(false);
  if (data === undefined) {
    if (error === null) return <SkeletonList rows={2} height={32} />;
    return <ErrorNote title="Could not load the changes." error={error} />;
  }
  const { change } = data;
  if (change === null)
    return <p className={classes.message}>It hasn't been compared with the previous snapshot.</p>;
  if (change.before === null) return <p className={classes.message}>There is no earlier snapshot.</p>;
  const isComparable = previous !== undefined && isSnapshotRestorable(previous);
  const starts = isComparable && (isRequested || !(isRemoteOnly(row) || isRemoteOnly(previous)));
  const counts = (
    <div>
      <PanelHeader
        title="What changed"
        sub={
          <>
            since <Time at={change.before.takenAt} />
          </>
        }
        actions={
          isComparable &&
          !starts && (
            <Button size="xs" onClick={() => setRequested(true)}>
              Download and compare
            </Button>
          )
        }
      />
      <Changes change={change} />
    </div>
  );
  return (
    <section aria-label="What changed" className={classes.changes}>
      {starts ? (
        <SnapshotDifferences key={`${previous.id} ${row.id}`} a={previous.id} b={row.id}>
          {counts}
        </SnapshotDifferences>
      ) : (
        counts
      )}
    </section>
  );
}

const columns: readonly TableColumn<SnapshotChange["kinds"][number]>[] = [
  { head: "Records", cell: ({ kind }) => getRecordKindLabels(kind, kind).title },
  { head: "Added", numeric: true, cell: ({ added }) => formatNumber(added) },
  { head: "Changed", numeric: true, cell: ({ changed }) => formatNumber(changed) },
  {
    head: "Removed",
    numeric: true,
    cell: ({ removed }) => (
      <span className={removed > 0 ? "c-bad med" : undefined}>{formatNumber(removed)}</span>
    ),
  },
];

function Changes({ change }: { change: SnapshotChange }) {
  const kinds = change.kinds.filter(({ added, changed, removed }) => added + changed + removed > 0);
  if (kinds.length === 0)
    return <p className={classes.message}>No records changed since the previous snapshot.</p>;
  return (
    <>
      <DataTable
        label="Changes by record type"
        density="compact"
        narrow
        columns={columns}
        rows={kinds}
        rowKey={({ kind }) => kind}
      />
      {/* Otherwise the list below contains the same. */}
      {change.mostlyIn.some(({ added, changed }) => added + changed > 0) && (
        <Paths title="Most keys changed in" keyPaths={change.mostlyIn} />
      )}
      <Paths title="Keys removed from" keyPaths={change.removedFrom} />
    </>
  );
}

function Paths({ title, keyPaths }: { title: string; keyPaths: readonly PathChange[] }) {
  if (keyPaths.length === 0) return null;
  return (
    <div className={classes.keyPaths}>
      <h3 className="fs12 t3">{title}</h3>
      <ul>
        {keyPaths.map((keyPath) => (
          <li key={`${keyPath.keyId} ${keyPath.isFolder}`}>
            <span className="mono trunc" title={keyPath.text}>
              {keyPath.text === "" ? "all keys" : keyPath.text}
            </span>
            <span className="tn nowrap t2">{formatChangeCounts(keyPath)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}
