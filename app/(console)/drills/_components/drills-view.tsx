"use client";

import { useQuery } from "@tanstack/react-query";
import { buildScheduleSettingsHref } from "#app/_client/url/settings-url.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { SnapshotFilterNote } from "#app/_ui/lists/snapshot-filter-note.tsx";
import { useListParams } from "#app/_ui/lists/use-list-params.ts";
import { RestoreTabs } from "#app/_ui/restores/restore-tabs.tsx";
import { drillListQuery } from "../queries.ts";
import { DrillsPanel } from "./drills-panel.tsx";

/** Every drill, newest first. Their schedules are on the Schedules page. */
export function DrillsView() {
  const { cursor, snapshot, input, toCursor } = useListParams();
  const list = useQuery(drillListQuery(input));
  return (
    <>
      <Crumbs items={[{ label: "Restores", href: "/restores" }, { label: "Drills" }]} />
      <PageHead
        title="Drills"
        sub="A drill restores a snapshot into a temporary Consul server."
        actions={
          <GuardedButton permission="drill.run" href={buildScheduleSettingsHref("add", "drill")}>
            Schedule drills…
          </GuardedButton>
        }
      />
      <RestoreTabs tab="drills" />
      {snapshot !== null && <SnapshotFilterNote what="drills" snapshotId={snapshot} href="/drills" />}
      <ListFrame list={list} failed="Could not load drills" goesOn="This doesn't affect a running drill.">
        {(page) => <DrillsPanel page={page} cursor={cursor} onCursor={toCursor} />}
      </ListFrame>
    </>
  );
}
