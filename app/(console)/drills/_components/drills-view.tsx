"use client";

import { useQuery } from "@tanstack/react-query";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { OnlyOfSnapshot } from "#app/_ui/lists/only-of-snapshot.tsx";
import { useListParams } from "#app/_ui/lists/use-list-params.ts";
import { RestoreTabs } from "#app/_ui/restores/restore-tabs.tsx";
import { drillListQuery } from "../queries.ts";
import { DrillsPanel } from "./drills-panel.tsx";
import { SchedulesPanel } from "./schedules-panel.tsx";

/** Every drill, newest first, and the schedules. */
export function DrillsView() {
  const { cursor, snapshot, input, toCursor } = useListParams();
  const list = useQuery(drillListQuery(input));
  return (
    <>
      <Crumbs items={[{ label: "Restores", href: "/restores" }, { label: "Drills" }]} />
      <PageHead title="Drills" sub="A drill restores a snapshot into a temporary Consul server." />
      <RestoreTabs tab="drills" />
      {snapshot !== null && <OnlyOfSnapshot what="drills" snapshotId={snapshot} href="/drills" />}
      <ListFrame list={list} failed="Could not load drills" goesOn="This doesn't affect a running drill.">
        {(page) => <DrillsPanel page={page} cursor={cursor} onCursor={toCursor} />}
      </ListFrame>
      {snapshot === null && <SchedulesPanel />}
    </>
  );
}
