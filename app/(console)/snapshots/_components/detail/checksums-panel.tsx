"use client";

import { IconCheck } from "@tabler/icons-react";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { type StateName, toSnapshotStateName } from "#app/_ui/status/states.ts";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import classes from "./detail.module.css";

/** The SHA-256 of both members and of the whole file, to compare with a copy elsewhere. */
export function ChecksumsPanel({ row }: { row: SnapshotDetail }) {
  const files = [
    { name: "meta.json", digest: row.metaSha256, inList: true },
    { name: "state.bin", digest: row.stateSha256, inList: true },
    { name: "archive", digest: row.archiveSha256, inList: false },
  ]
    .map((file) => (file.digest === null ? null : { ...file, digest: file.digest }))
    .filter((file) => file !== null);
  if (files.length === 0) return null;
  return (
    <Panel>
      <PanelHeader
        title="Checksums"
        sub="SHA-256"
        actions={
          row.verifiedAt !== null && (
            <StateText
              small
              state={row.state === "corrupt" ? toSnapshotStateName(row) : "verified"}
              word={
                <>
                  {row.checkedAt === null ? "verified" : "fully verified"}{" "}
                  <Time at={row.checkedAt ?? row.verifiedAt} />
                </>
              }
            />
          )
        }
      />
      <DataTable
        label="Checksums"
        density="compact"
        narrow
        columns={buildColumns(row.state === "corrupt" ? toSnapshotStateName(row) : null)}
        rows={files}
        rowKey={({ name }) => name}
      />
    </Panel>
  );
}

type File = { name: string; digest: string; inList: boolean };

const buildColumns = (fault: StateName | null): TableColumn<File>[] => [
  { head: "File", className: "mono", cell: ({ name }) => name },
  {
    head: "Digest",
    cell: ({ name, digest }) => (
      <span className={classes.digest}>
        <code className="t2" title={digest}>
          {abbreviateDigest(digest)}
        </code>
        <CopyButton text={digest} label={`Copy digest of ${name}`} />
      </span>
    ),
  },
  { head: "Match", numeric: true, cell: ({ inList }) => <ChecksumState inList={inList} fault={fault} /> },
];

/** SHA256SUMS lists only the two files inside, so the checksum of the archive itself can only be recorded. */
function ChecksumState({ inList, fault }: { inList: boolean; fault: StateName | null }) {
  if (!inList) return <span className="t3">recorded</span>;
  if (fault !== null) return <StateText state={fault} />;
  return (
    <span className={classes.match}>
      <IconCheck size={14} aria-hidden className="c-good" />
      yes
    </span>
  );
}

/** `4be1 90c7 … 21fa` */
function abbreviateDigest(digest: string): string {
  return `${digest.slice(0, 4)} ${digest.slice(4, 8)} … ${digest.slice(-4)}`;
}
