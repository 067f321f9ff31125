"use client";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { buildScheduleSettingsHref } from "#app/_client/url/settings-url.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { OutcomeStrip } from "#app/_ui/status/outcome-strip.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { SortableTable } from "#app/_ui/table/sortable-table.tsx";
import { formatBytes, formatDuration } from "#app/_ui/text/format.ts";
import { Ago, Time, Until } from "#app/_ui/text/time.tsx";
import { describeCronRepeat, describeScheduleWithZone } from "#app/_ui/timetable/repeats.ts";
import { DrillScheduleCell, drillSchedulesQuery } from "#app/(console)/drills/index.ts";
import type { Retention, RetentionOutlookView } from "#core/backup/retention/contract.ts";
import type {
  RecentRuns,
  Schedule,
  ScheduledDatacenter,
  ScheduleList,
} from "#core/backup/schedules/contract.ts";
import { isSameScope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { findApplicableSetting } from "#core/platform/clusters/names.ts";
import type { DrillSchedule } from "#core/restore/drills/contract.ts";
import { summarizeRetention } from "../_lib/retention-summary.ts";
import { describeScheduleScope, toRunBadge, toRunStripCells } from "../_lib/run-text.ts";
import { recentRunsQuery, retentionsQuery, storedSnapshotsQuery } from "../queries.ts";
import css from "./datacenters.module.css";
import { ScheduleActions } from "./schedule-actions.tsx";

type RowProps = {
  dc: ScheduledDatacenter;
  schedule: Schedule | null;
  recent: RecentRuns["places"][number] | undefined;
  /** The stored snapshots of all datacenters. Undefined while loading. */
  stored: RetentionOutlookView["places"] | undefined;
  retentions: readonly Retention[] | undefined;
};
/**
 * `dc` is null if the schedule applies to no datacenter: none is known yet, or each has its own. A drill schedule can
 * outlast its datacenter, and then has a row of its own, so that it can be removed.
 */
type Row =
  | (RowProps & { drill: DrillSchedule | null })
  | { dc: null; schedule: Schedule; drill: null }
  | { dc: null; schedule: null; drill: DrillSchedule };

function formatRowName({ dc, schedule, drill }: Row): string {
  if (dc !== null) return formatDatacenterLabel(dc);
  if (schedule === null) return formatDatacenterLabel(drill);
  return schedule.datacenter === null
    ? `Other datacenters in ${schedule.clusterName}`
    : describeScheduleScope(schedule);
}

const toSearchText = (row: Row): string =>
  `${formatRowName(row)} ${(row.dc ?? row.schedule ?? row.drill)?.clusterName}`;

const createDatacenterCell = (Cell: (props: RowProps) => ReactNode) => (row: Row) =>
  row.dc && <Cell {...row} />;

const columns: readonly TableColumn<Row>[] = [
  {
    head: "Datacenter",
    rowHead: true,
    cell: (row) => <b className="med">{formatRowName(row)}</b>,
    sortBy: formatRowName,
  },
  {
    head: "Schedule",
    cell: (row) => <Timing {...row} />,
    sortBy: ({ schedule }) => (schedule === null ? "" : describeScheduleWithZone(schedule)),
  },
  { head: "Last 30 runs", phone: "line", className: css.strip, cell: createDatacenterCell(Strip) },
  {
    head: "Latest run",
    cell: createDatacenterCell(Latest),
    sortBy: ({ dc }) => dc?.lastRun?.dueAt ?? null,
    sortFirst: "descending",
  },
  { head: "Next run", cell: createDatacenterCell(Next), sortBy: ({ dc }) => dc?.nextAt ?? null },
  { head: "Retention", cell: createDatacenterCell(Kept) },
  {
    head: "Restore drills",
    className: css.drills,
    cell: ({ dc, drill }) => {
      const target = dc ?? drill;
      return target && <DrillScheduleCell dc={target} schedule={drill} />;
    },
  },
];

const columnsBeforeFirstRun = columns.filter(({ head }) => head !== "Last 30 runs");

/** The schedule and the latest runs of each datacenter. */
export function DatacentersPanel({ list: { schedules, places: datacenters } }: { list: ScheduleList }) {
  const recentRuns = useQuery(recentRunsQuery).data?.places;
  const stored = useQuery(storedSnapshotsQuery).data?.datacenters;
  const retentions = useQuery(retentionsQuery).data?.retentions;
  const drills = useQuery(drillSchedulesQuery).data?.schedules ?? [];
  const rows: Row[] = [
    ...datacenters.map((dc) => ({
      dc,
      recent: recentRuns?.find((runs) => isSameScope(runs, dc)),
      stored,
      retentions,
      drill: drills.find((drill) => isSameScope(drill, dc)) ?? null,
      schedule: schedules.find(({ id }) => id === dc.scheduleId) ?? null,
    })),
    ...schedules
      .filter(({ id }) => !datacenters.some(({ scheduleId }) => scheduleId === id))
      .map((schedule) => ({ dc: null, schedule, drill: null })),
    ...drills
      .filter((drill) => !datacenters.some((dc) => isSameScope(drill, dc)))
      .map((drill) => ({ dc: null, schedule: null, drill })),
  ];
  return (
    <Panel>
      <SortableTable
        label="Schedules"
        density="tall"
        columns={datacenters.some(({ lastRun }) => lastRun !== null) ? columns : columnsBeforeFirstRun}
        rows={rows}
        rowKey={({ dc, schedule, drill }) => (dc === null ? ((schedule ?? drill)?.id ?? "") : toScopeKey(dc))}
        filter={{ label: "Filter datacenters", text: toSearchText }}
        actions={(row) => <ScheduleActions {...row} name={formatRowName(row)} />}
      />
    </Panel>
  );
}

/** With a longer text, the time zone moves to the second line, and a custom schedule shows its cron expression. */
const scheduleCharsMax = 30;

function Timing({ dc, schedule }: Row) {
  if (schedule === null && dc === null) return <span className="t3">Not connected</span>;
  if (schedule === null) {
    return (
      <>
        <b className="c-warn med">No schedule</b>
        <small>
          <Link
            className="link"
            href={buildScheduleSettingsHref("add", "schedule", dc ?? undefined)}
            prefetch={false}
          >
            Add schedule
          </Link>
        </small>
      </>
    );
  }
  const scope = schedule.datacenter === null ? "cluster" : "datacenter";
  const words = describeScheduleWithZone(schedule);
  const isLong = words.length > scheduleCharsMax;
  const detail = isLong ? `${schedule.timeZone}, ${scope}` : `${scope} schedule`;
  return (
    <>
      <span title={words}>{isLong ? describeCronRepeat(schedule.cron, schedule.cron) : words}</span>
      <small>{dc === null ? "not used by any datacenter" : detail}</small>
    </>
  );
}

function Strip({ dc, recent }: RowProps) {
  const cells = toRunStripCells(recent?.runs ?? []);
  if (cells.length === 0) return null;
  return (
    <OutcomeStrip
      cells={cells}
      label={`${formatDatacenterLabel(dc)}, last ${formatCountWithNoun(cells.length, "run")}`}
    />
  );
}

function Latest({ dc, recent }: RowProps) {
  const { lastRun } = dc;
  if (lastRun === null) return <span className="t3">no runs yet</span>;
  const { name, word, tone } = toRunBadge(lastRun.state);
  const size = [
    ...(recent?.durationMs == null ? [] : [formatDuration(recent.durationMs)]),
    ...(recent?.archiveBytes == null ? [] : [formatBytes(recent.archiveBytes)]),
  ].join(", ");
  const isBad = tone === "bad" || tone === "warn";
  const state = (
    <StateText
      state={name}
      word={
        <>
          <span className="sr-only">{word} </span>
          <span className="tn">
            <Time at={lastRun.dueAt} as="short" />
          </span>
        </>
      }
    />
  );
  return (
    <>
      {lastRun.snapshotId === null ? (
        state
      ) : (
        <Link href={`/snapshots/${lastRun.snapshotId}`} prefetch={false}>
          {state}
        </Link>
      )}
      <small className={isBad ? `c-${tone}` : undefined} title={lastRun.text ?? undefined}>
        {lastRun.state === "verified" ? size : word.toLowerCase()}
      </small>
    </>
  );
}

function Next({ dc: { nextAt }, schedule }: RowProps) {
  if (nextAt === null) {
    const word = schedule === null ? "none" : schedule.enabled ? "never" : "disabled";
    return <span className={schedule === null ? "t3" : "c-warn med"}>{word}</span>;
  }
  return (
    <>
      <b className="med tn">
        <Time at={nextAt} as="short" />
      </b>
      <small>
        <Until at={nextAt} />
      </small>
    </>
  );
}

function Kept({ dc, stored, retentions }: RowProps) {
  if (retentions === undefined) return null;
  const rules = findApplicableSetting(retentions, dc);
  const summary = rules?.enabled ? summarizeRetention(rules) : null;
  const storedSummary = stored?.find((entry) => isSameScope(entry, dc));
  return (
    <>
      <Link
        href={buildScheduleSettingsHref("edit", "retention", dc)}
        prefetch={false}
        title={summary?.allRules}
      >
        {summary?.longestRule ?? "Off, keeps everything"}
        {summary?.otherRules && (
          <>
            {" "}
            <span className="t3 nowrap">{summary.otherRules}</span>
          </>
        )}
      </Link>
      {storedSummary !== undefined && storedSummary.kept > 0 && (
        <small>
          {formatBytes(storedSummary.keptBytes)}, oldest <Ago at={storedSummary.oldestAt} suffix=" ago" />
        </small>
      )}
    </>
  );
}
