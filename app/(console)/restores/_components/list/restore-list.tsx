"use client";

import { IconRestore } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { restoresQuery } from "#app/_client/shared-data/restore-queries.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { EmptyJobList } from "#app/_ui/lists/empty-job-list.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { OlderFooter } from "#app/_ui/lists/older-footer.tsx";
import { SnapshotFilterNote } from "#app/_ui/lists/snapshot-filter-note.tsx";
import { useListParams } from "#app/_ui/lists/use-list-params.ts";
import { RestoreTabs } from "#app/_ui/restores/restore-tabs.tsx";
import { partialRestoreListQuery } from "#app/(console)/recoveries/index.ts";
import { mergePagesNewestFirst } from "../../_lib/merge-pages.ts";
import { isPartialRestoreRow, type ListedRestore, RestoreRows } from "./restore-rows.tsx";

const failure = { failed: "Could not load restores", goesOn: "This doesn't affect a running restore." };

/** All full and partial restores, newest first. */
export function RestoreList() {
  const { cursor, snapshot, input, toCursor } = useListParams();
  const full = useQuery(restoresQuery(input));
  const partial = useQuery(partialRestoreListQuery(input));
  return (
    <>
      <PageHead
        title="Restores"
        actions={
          <GuardedButton permission="restore.run" leftSection={<IconRestore aria-hidden />} href="/snapshots">
            Choose a snapshot…
          </GuardedButton>
        }
      />
      <RestoreTabs tab="restores" />
      {snapshot !== null && <SnapshotFilterNote what="restores" snapshotId={snapshot} href="/restores" />}
      <ListFrame list={full} {...failure}>
        {(fullPage) => (
          <ListFrame list={partial} {...failure}>
            {(partialPage) => <Page lists={[fullPage, partialPage]} cursor={cursor} onCursor={toCursor} />}
          </ListFrame>
        )}
      </ListFrame>
    </>
  );
}

type PageProps = {
  lists: readonly { rows: readonly ListedRestore[]; nextCursor: string | null }[];
  cursor: string | null;
  onCursor: (cursor: string | null) => void;
};

/** The time by which the server sorts its lists. */
const getCreationTime = (row: ListedRestore): string =>
  isPartialRestoreRow(row) ? row.plannedAt : row.startedAt;

function Page({ lists, cursor, onCursor }: PageProps) {
  const { rows, nextCursor } = mergePagesNewestFirst(lists, getCreationTime);
  if (rows.length === 0 && cursor === null)
    return (
      <EmptyJobList title="No restores yet">
        To restore a datacenter or single keys, open a snapshot. To test a snapshot without touching a
        cluster, run a drill.
      </EmptyJobList>
    );
  return (
    <RestoreRows
      rows={rows}
      footer={<OlderFooter what="restores" nextCursor={nextCursor} cursor={cursor} onCursor={onCursor} />}
    />
  );
}
