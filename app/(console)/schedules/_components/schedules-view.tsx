"use client";
import { Button } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import { buildScheduleSettingsHref } from "#app/_client/url/settings-url.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import { UnmetRpoNotes } from "#app/(console)/_cluster-settings/index.ts";
import { TakeHost } from "#app/(console)/snapshots/index.ts";

import { hasFewDatacenters } from "../queries.ts";
import { BadRunsPanel } from "./bad-runs-panel.tsx";
import { DatacentersPanel } from "./datacenters-panel.tsx";
import { KeptSnapshotsPanel } from "./kept-snapshots-panel.tsx";
import { NextDeletionsPanel } from "./next-deletions-panel.tsx";
import { PendingApprovals } from "./pending-approvals.tsx";
import { LinkedSettings } from "./settings/linked-settings.tsx";
import css from "./watch.module.css";

/** The schedule of each datacenter, the next deletions, and the runs that left no good snapshot. */
export function SchedulesView() {
  const schedules = useQuery(schedulesQuery);
  return (
    <>
      <PageHead
        title="Schedules"
        actions={
          <>
            <Button component={Link} href="/schedules/runs">
              All runs
            </Button>
            <GuardedButton
              permission="schedule.manage"
              variant="primary"
              leftSection={<IconPlus aria-hidden />}
              href={buildScheduleSettingsHref("add", "schedule")}
            >
              Add schedule
            </GuardedButton>
          </>
        }
      />
      <PendingApprovals />
      <ListFrame
        list={schedules}
        failed="Could not load schedules"
        goesOn="This doesn't affect scheduled snapshots."
        shape={[[3, 52]]}
      >
        {(list) =>
          list.places.length + list.schedules.length === 0 ? (
            <Panel>
              <Empty title="No datacenters yet">Schedules appear here once a cluster is connected.</Empty>
            </Panel>
          ) : (
            <>
              <LinkedSettings list={list} />

              <UnmetRpoNotes />
              <DatacentersPanel list={list} />
            </>
          )
        }
      </ListFrame>
      <KeptSnapshotsPanel />
      <div className={css.pair}>
        {!schedules.isPending && <NextDeletionsPanel isInView={hasFewDatacenters(schedules.data)} />}
        <BadRunsPanel />
      </div>
      <TakeHost />
    </>
  );
}
