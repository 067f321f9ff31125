"use client";
import { useQuery } from "@tanstack/react-query";
import { copiesQuery } from "#app/_client/shared-data/copy-queries.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { EmptyJobList } from "#app/_ui/lists/empty-job-list.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { SnapshotFilterNote } from "#app/_ui/lists/snapshot-filter-note.tsx";
import { useListParams } from "#app/_ui/lists/use-list-params.ts";
import { CopiesPanel } from "./copies-panel.tsx";

export function CopiesView() {
  const { cursor, snapshot, input, toCursor } = useListParams();
  const copies = useQuery(copiesQuery(input));
  return (
    <>
      <Crumbs items={[{ label: "Destinations", href: "/destinations" }, { label: "Copies" }]} />
      <PageHead title="Copies" sub="newest first" />
      {snapshot !== null && (
        <SnapshotFilterNote what="copies" snapshotId={snapshot} href="/destinations/copies" />
      )}
      <ListFrame list={copies} failed="Could not load copies" goesOn="This doesn't affect copying.">
        {(page) =>
          page.rows.length === 0 && cursor === null ? (
            <EmptyJobList title="No copies yet">
              Add a destination to copy snapshots automatically.
            </EmptyJobList>
          ) : (
            <CopiesPanel page={page} cursor={cursor} onCursor={toCursor} />
          )
        }
      </ListFrame>
    </>
  );
}
