"use client";

import { IconRestore } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { restoresQuery } from "#app/_client/restore-queries.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { datacenterColumn, startColumn } from "#app/_ui/lists/job-columns.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { NothingYet } from "#app/_ui/lists/nothing-yet.tsx";
import { PagedTable } from "#app/_ui/lists/paged-table.tsx";
import { useListParams } from "#app/_ui/lists/use-list-params.ts";
import { RestoreTabs } from "#app/_ui/restores/restore-tabs.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import type { Column } from "#app/_ui/table/column.ts";
import { formatCount, formatDuration } from "#app/_ui/text/format.ts";
import type { RestorePage, RestoreRow } from "#core/restore/full/contract.ts";
import { BackTo, RowState, WaitingAct } from "./restore-row-parts.tsx";
import classes from "./restores.module.css";

/** All restores and requests, newest first. */
export function RestoreList() {
  const { cursor, input, toCursor } = useListParams();
  const list = useQuery(restoresQuery(input));
  return (
    <>
      <PageHead
        title="Restores"
        actions={
          <GuardedButton permission="restore.run" leftSection={<IconRestore aria-hidden />} href="/">
            New restore…
          </GuardedButton>
        }
      />
      <RestoreTabs tab="restores" />
      <ListFrame list={list} failed="Could not load restores" goesOn="This doesn't affect a running restore.">
        {(page) => <Page page={page} cursor={cursor} onCursor={toCursor} />}
      </ListFrame>
    </>
  );
}

const columns: readonly Column<RestoreRow>[] = [
  { head: "State", phone: "value", cell: (row) => <RowState row={row} /> },
  startColumn("Started", (row) => ({
    at: row.startedAt,
    href: `/restores/${row.id}`,
    name: `restore of ${datacenterLabel(row)}`,
  })),
  datacenterColumn,
  { head: "Snapshot", className: "tn", cell: (row) => <BackTo row={row} /> },
  {
    head: "Took",
    numeric: true,
    cell: ({ startedAt, finishedAt }) =>
      finishedAt === null ? null : formatDuration(Date.parse(finishedAt) - Date.parse(startedAt)),
  },
  {
    head: "Reason",
    className: classes.reasonCell,
    phone: "line",
    cell: ({ reason }) => (
      <span className={`t2 trunc ${classes.reason}`} title={reason}>
        {reason}
      </span>
    ),
  },
  { head: "Started by", className: "t2", cell: ({ byName }) => byName },
];

type PageProps = { page: RestorePage; cursor: string | null; onCursor: (cursor: string | null) => void };

function Page({ page, cursor, onCursor }: PageProps) {
  const waiting = page.rows.filter((row) => row.state === "waiting").length;
  return (
    <>
      {waiting > 0 && (
        <Note
          tone="warn"
          title={`${formatCount(waiting, "restore is", "restores are")} waiting for approval.`}
        >
          Nothing is sent to Consul until someone else approves.
        </Note>
      )}
      <PagedTable
        label="Restores"
        page={page}
        cursor={cursor}
        onCursor={onCursor}
        columns={columns}
        actions={waiting === 0 ? undefined : (row) => <WaitingAct row={row} />}
        look={({ state }) => ({ tone: state === "waiting" ? "waiting" : undefined })}
        empty={
          <NothingYet title="No restores yet">
            To restore a datacenter, open a snapshot and choose Restore. To test a snapshot without touching a
            cluster, run a drill.
          </NothingYet>
        }
      />
    </>
  );
}
