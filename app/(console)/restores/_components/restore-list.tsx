"use client";

import { IconRestore } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { placeName } from "#app/_client/place-name.ts";
import { restoresQuery } from "#app/_client/restore-queries.ts";
import table from "#app/_ui/data-table.module.css";
import { formatCount, formatDuration } from "#app/_ui/format.ts";
import { GuardedButton } from "#app/_ui/guarded-button.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { NothingYet } from "#app/_ui/lists/list-panel.tsx";
import { type Column, placeOf, RowList } from "#app/_ui/lists/row-list.tsx";
import { useListPlace } from "#app/_ui/lists/use-list-place.ts";
import { Note } from "#app/_ui/note.tsx";
import { PageHead } from "#app/_ui/page-head.tsx";
import { RestoreTabs } from "#app/_ui/restores/restore-tabs.tsx";
import { restoreState } from "#app/_ui/restores/restore-words.ts";
import type { RestorePage, RestoreRow } from "#core/restore/contract.ts";
import { BackTo, RowState, WaitingAct } from "./restore-row-parts.tsx";
import classes from "./restores.module.css";

/** All restores and requests, newest first. */
export function RestoreList() {
  const { cursor, input, toCursor } = useListPlace();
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
  { head: "Datacenter", cell: placeOf },
  { head: "Snapshot", className: "tn", phone: "words", cell: (row) => <BackTo row={row} /> },
  {
    head: "Took",
    className: table.num,
    cell: ({ startedAt, finishedAt }) =>
      finishedAt === null ? null : formatDuration(Date.parse(finishedAt) - Date.parse(startedAt)),
  },
  {
    head: "Reason",
    className: classes.reasonCell,
    phone: "more",
    cell: ({ reason }) => (
      <span className={`t2 trunc ${classes.reason}`} title={reason}>
        {reason}
      </span>
    ),
  },
  { head: "Started by", className: "t2", phone: "side", cell: ({ byName }) => byName },
];

type PageProps = { page: RestorePage; cursor: string | null; onCursor: (cursor: string | null) => void };

function Page({ page, cursor, onCursor }: PageProps) {
  const waiting = page.rows.filter((row) => row.state === "waiting").length;
  if (page.rows.length === 0 && cursor === null) {
    return (
      <NothingYet title="No restores yet">
        To restore a datacenter, open a snapshot and choose Restore. To test a snapshot without touching a
        cluster, run a drill.
      </NothingYet>
    );
  }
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
      <RowList
        label="Restores"
        page={page}
        cursor={cursor}
        onCursor={onCursor}
        columns={columns}
        time={["Started", ({ startedAt }) => startedAt]}
        href={({ id }) => `/restores/${id}`}
        name={(row) => `restore of ${placeName(row)}`}
        shown={({ state }) => restoreState(state)}
        state={(row) => <RowState row={row} />}
        act={(row) => (row.state === "waiting" ? <WaitingAct row={row} /> : null)}
      />
    </>
  );
}
