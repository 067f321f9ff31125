"use client";

import { type ComponentProps, lazy } from "react";
import { LoadWhenVisible } from "#app/_ui/layout/load-when-visible.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";

const ActivityPanel = lazy(() =>
  import("./activity-panel.tsx").then((module) => ({ default: module.ActivityPanel })),
);

/** Who used a snapshot. Loaded when visible, because it is rarely the reason for opening the page. */
export function Activity(props: ComponentProps<typeof ActivityPanel>) {
  return (
    <LoadWhenVisible
      waiting={
        <Panel aria-label="Activity">
          <PanelHeader title="Activity" />
          <SkeletonList rows={3} height={32} />
        </Panel>
      }
    >
      <ActivityPanel {...props} />
    </LoadWhenVisible>
  );
}
