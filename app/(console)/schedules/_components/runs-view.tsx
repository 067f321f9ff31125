"use client";
import { useQuery } from "@tanstack/react-query";
import { formatDatacenterLabel } from "#app/_client/datacenter-label.ts";
import { useUrlState } from "#app/_client/use-url-state.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { NothingYet } from "#app/_ui/lists/nothing-yet.tsx";
import { runsParams, toRunsInput } from "../_lib/runs-params.ts";
import { scheduleRunsQuery } from "../queries.ts";
import { LastRetentionPanel } from "./last-retention-panel.tsx";
import { RunsPanel } from "./runs-panel.tsx";

export function RunsView() {
  const [params, setParams] = useUrlState(runsParams);
  const runs = useQuery(scheduleRunsQuery(toRunsInput(params)));
  return (
    <>
      <Crumbs items={[{ label: "Schedules", href: "/schedules" }, { label: "Runs" }]} />
      <PageHead
        title="Scheduled runs"
        sub={
          params.datacenter === null
            ? "newest first"
            : `${formatDatacenterLabel({ ...params, datacenter: params.datacenter })} · newest first`
        }
        {...(params.datacenter === null
          ? {}
          : {
              actions: (
                <Link className="link" href="/schedules/runs">
                  Show all datacenters
                </Link>
              ),
            })}
      />
      <ListFrame
        list={runs}
        failed="Could not load the run history"
        goesOn="This doesn't affect scheduled snapshots."
      >
        {(page) =>
          page.rows.length === 0 && params.cursor === null ? (
            <NothingYet title="No scheduled runs yet">
              A run appears here each time a schedule is due.
            </NothingYet>
          ) : (
            <RunsPanel
              page={page}
              cursor={params.cursor}
              onCursor={(cursor) => setParams({ cursor }, "push")}
            />
          )
        }
      </ListFrame>
      <LastRetentionPanel />
    </>
  );
}
