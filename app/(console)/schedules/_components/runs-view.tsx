"use client";
import { useQuery } from "@tanstack/react-query";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { EmptyJobList } from "#app/_ui/lists/empty-job-list.tsx";
import { createStateColumn, datacenterColumn } from "#app/_ui/lists/job-columns.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { PagedTable } from "#app/_ui/lists/paged-table.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { formatBytes } from "#app/_ui/text/format.ts";
import { Ago, Time } from "#app/_ui/text/time.tsx";
import type { RetentionList } from "#core/backup/retention/contract.ts";
import type { ScheduleRun } from "#core/backup/schedules/contract.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { toRunBadge } from "../_lib/run-text.ts";
import { runsParams, toRunsInput } from "../_lib/runs-params.ts";
import { retentionsQuery, scheduleRunsQuery } from "../queries.ts";
import css from "./runs.module.css";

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
            <EmptyJobList title="No scheduled runs yet">
              A run appears here each time a schedule is due.
            </EmptyJobList>
          ) : (
            <PagedTable
              label="Run history"
              columns={columns}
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

/** Details of a run besides its state. */
function describeRunDetails({ attempts, times, text }: ScheduleRun): string {
  const tried = attempts === 0 ? "" : `${formatCountWithNoun(attempts + 1, "attempt")}.`;
  const missed = times === 1 ? "" : `${times} times in a row.`;
  return [tried, missed, text ?? ""].filter((part) => part !== "").join(" ");
}

const columns: readonly TableColumn<ScheduleRun>[] = [
  createStateColumn(({ state }) => toRunBadge(state)),
  {
    head: "Due",
    sorted: "descending",
    className: "tn",
    phone: "side",
    cell: ({ dueAt }) => (
      <>
        <Time at={dueAt} as="short" /> <Ago at={dueAt} className="t3" />
      </>
    ),
  },
  datacenterColumn,
  {
    head: "Snapshot",
    className: "mono",
    cell: ({ snapshotId }) =>
      snapshotId && (
        <Link href={`/snapshots/${snapshotId}`} prefetch={false} data-opens>
          {snapshotId}
        </Link>
      ),
  },
  { head: "Details", className: "t2", wraps: true, phone: "line", cell: describeRunDetails },
];

type Run = NonNullable<RetentionList["places"][number]["lastRun"]>;

/** The last retention run of each datacenter: what it deleted and kept, and why. */
function LastRetentionPanel() {
  const { data } = useQuery(retentionsQuery);
  const datacenters =
    data?.places.filter(({ retentionId, lastRun }) => retentionId !== null || lastRun !== null) ?? [];
  if (datacenters.length === 0) return null;
  return (
    <Panel>
      <PanelHeader title="Last retention run" />
      <ul className={`lines ${css.runs}`} aria-label="Deleted by retention">
        {datacenters.map(({ clusterId, clusterName, datacenter, lastRun }) => (
          <li key={toScopeKey({ clusterId, datacenter })}>
            <b className="med">{formatDatacenterLabel({ clusterId, clusterName, datacenter })}</b>
            {lastRun === null ? <span className="t3">no runs yet</span> : <Last run={lastRun} />}
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function Last({ run: { at, deleted, freedBytes, kept, text } }: { run: Run }) {
  return (
    <>
      <span className="tn">
        <Time at={at} as="short" />
      </span>
      <span>
        {deleted === 0
          ? "Nothing was deleted."
          : `Deleted ${formatCountWithNoun(deleted, "snapshot")} (${formatBytes(freedBytes)}).`}
      </span>
      <span className="t3">Kept {formatCountWithNoun(kept, "snapshot")}.</span>
      {text !== null && <span className="t2">{text}</span>}
    </>
  );
}
