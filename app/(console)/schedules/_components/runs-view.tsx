"use client";
import { useQuery } from "@tanstack/react-query";
import { useUrlState } from "#app/_client/use-url-state.ts";
import { Crumbs } from "#app/_ui/crumbs.tsx";
import { Link } from "#app/_ui/link.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { NothingYet } from "#app/_ui/lists/nothing-yet.tsx";
import { PageHead } from "#app/_ui/page-head.tsx";
import { runsPlace, toRunsInput } from "../_lib/runs-place.ts";
import { runsQuery } from "../queries.ts";
import { LastRetentionPanel } from "./last-retention-panel.tsx";
import { RunsPanel } from "./runs-panel.tsx";

export function RunsView() {
  const [place, setPlace] = useUrlState(runsPlace);
  const runs = useQuery(runsQuery(toRunsInput(place)));
  return (
    <>
      <Crumbs items={[{ label: "Schedules", href: "/schedules" }, { label: "Runs" }]} />
      <PageHead
        title="Scheduled runs"
        sub={place.datacenter === null ? "newest first" : `of ${place.datacenter}, newest first`}
        {...(place.datacenter === null
          ? {}
          : {
              actions: (
                <Link className="link" href="/schedules/runs">
                  Runs of all datacenters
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
          page.rows.length === 0 && place.cursor === null ? (
            <NothingYet title="No scheduled runs yet">
              Add a schedule to take snapshots automatically.
            </NothingYet>
          ) : (
            <RunsPanel
              page={page}
              cursor={place.cursor}
              onCursor={(cursor) => setPlace({ cursor }, "push")}
            />
          )
        }
      </ListFrame>
      <LastRetentionPanel />
    </>
  );
}
