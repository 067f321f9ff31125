"use client";

import { useQuery } from "@tanstack/react-query";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { snapshotChangeQuery } from "#app/_client/snapshot-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import type { Column } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import { kindWords } from "#core/engine/archive/names.ts";
import type { PathChange, SnapshotChange } from "#core/inspect/changes/contract.ts";
import { changeWords } from "#core/kernel/change-words.ts";
import classes from "./detail.module.css";

/** Changes since the previous snapshot by record type, with the folders of removed keys. */
export function ChangesPanel({ id }: { id: string }) {
  const query = useQuery(snapshotChangeQuery(id));
  const change = query.data?.change;
  const before = change?.before ?? null;
  return (
    <section aria-label="What changed" aria-busy={query.isPending}>
      <PanelHeader
        title="What changed"
        {...(before === null
          ? {}
          : {
              sub: (
                <>
                  since <Time at={before.takenAt} />
                </>
              ),
              actions: (
                <Link
                  className="link"
                  href={`/comparisons?${new URLSearchParams({ a: before.snapshotId, b: id })}`}
                  prefetch={false}
                >
                  Compare
                </Link>
              ),
            })}
      />
      {query.isPending && <SkeletonList rows={2} height={32} />}
      {query.data === undefined && query.error !== null && (
        <ErrorNote title="Could not load the changes." error={query.error} />
      )}
      {change === null && (
        <p className={classes.message}>It hasn't been compared with the previous snapshot.</p>
      )}
      {change && <Changes change={change} />}
    </section>
  );
}

const columns: readonly Column<SnapshotChange["kinds"][number]>[] = [
  { head: "Records", cell: ({ kind }) => kindWords(kind, kind).title },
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
  if (change.before === null)
    return <p className={classes.message}>This is the first snapshot of {datacenterLabel(change)}.</p>;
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
            <span className="tn nowrap t2">{changeWords(keyPath)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}
