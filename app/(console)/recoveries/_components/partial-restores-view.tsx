"use client";

import { useQuery } from "@tanstack/react-query";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { OnlyOfSnapshot } from "#app/_ui/lists/only-of-snapshot.tsx";
import { useListParams } from "#app/_ui/lists/use-list-params.ts";
import { RestoreTabs } from "#app/_ui/restores/restore-tabs.tsx";
import { partialRestoreListQuery } from "../queries.ts";
import { PartialRestoresPanel } from "./partial-restores-panel.tsx";

/** All partial restores, newest first. */
export function PartialRestoresView() {
  const { cursor, snapshot, input, toCursor } = useListParams();
  const list = useQuery(partialRestoreListQuery(input));
  return (
    <>
      <Crumbs items={[{ label: "Restores", href: "/restores" }, { label: "Partial restores" }]} />
      <PageHead title="Partial restores" sub="single keys and records restored from a snapshot" />
      <RestoreTabs tab="recoveries" />
      {snapshot !== null && <OnlyOfSnapshot what="recoveries" snapshotId={snapshot} href="/recoveries" />}
      <ListFrame
        list={list}
        failed="Could not load partial restores"
        goesOn="This doesn't affect a running partial restore."
      >
        {(page) => <PartialRestoresPanel page={page} cursor={cursor} onCursor={toCursor} />}
      </ListFrame>
    </>
  );
}
