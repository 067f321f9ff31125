"use client";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { settingsHref } from "#app/_client/settings-url.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { OutcomeStrip } from "#app/_ui/status/outcome-strip.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { Column } from "#app/_ui/table/column.ts";
import { SortableTable } from "#app/_ui/table/sortable-table.tsx";
import { formatBytes, formatDuration } from "#app/_ui/text/format.ts";
import { Time, Until } from "#app/_ui/text/time.tsx";
import { scheduleWords } from "#app/_ui/timetable/repeats.ts";
import { DrillScheduleCell } from "#app/(console)/drills/index.ts";
import type { Outlook, Retention } from "#core/backup/retention/contract.ts";
import { keptWords } from "#core/backup/retention/names.ts";
import type {
  RecentRuns,
  Schedule,
  ScheduledDatacenter,
  ScheduleList,
} from "#core/backup/schedules/contract.ts";
import { keyOf } from "#core/kernel/scope.ts";
import { countOf } from "#core/kernel/words.ts";
import { holdsFor } from "#core/platform/clusters/names.ts";
import { runCells, runState, scheduledName } from "../_lib/run-words.ts";
import { recentQuery, retentionsQuery, storedQuery } from "../queries.ts";
import css from "./datacenters.module.css";
import { ScheduleMenu } from "./schedule-menu.tsx";

type RowProps = {
  dc: ScheduledDatacenter;
  schedule: Schedule | null;
  recent: RecentRuns["places"][number] | undefined;
  /** Of all datacenters, once it is loaded. */
  stored: Outlook["places"] | undefined;
  retentions: readonly Retention[] | undefined;
};
/** `dc` is null if the schedule applies to no datacenter: none is known yet, or each has its own. */
type Row = RowProps | { dc: null; schedule: Schedule };

function nameOf({ dc, schedule }: Row): string {
  if (dc !== null) return datacenterLabel(dc);
  return schedule.datacenter === null
    ? `Other datacenters in ${schedule.clusterName}`
    : scheduledName(schedule);
}

const textOf = (row: Row): string => `${nameOf(row)} ${(row.dc ?? row.schedule).clusterName}`;

const ofDatacenter = (Cell: (props: RowProps) => ReactNode) => (row: Row) => row.dc && <Cell {...row} />;

const columns: readonly Column<Row>[] = [
  {
    head: "Datacenter",
    rowHead: true,
    cell: (row) => <b className="med">{nameOf(row)}</b>,
    sortBy: nameOf,
  },
  {
    head: "Schedule",
    cell: (row) => <Timing {...row} />,
    sortBy: ({ schedule }) => (schedule === null ? "" : scheduleWords(schedule)),
  },
  { head: "Last 30 runs", phone: "line", className: css.strip, cell: ofDatacenter(Strip) },
  {
    head: "Latest run",
    cell: ofDatacenter(Latest),
    sortBy: ({ dc }) => dc?.lastRun?.dueAt ?? null,
    sortFirst: "descending",
  },
  { head: "Next run", cell: ofDatacenter(Next), sortBy: ({ dc }) => dc?.nextAt ?? null },
  { head: "Retention", cell: ofDatacenter(Kept) },
  { head: "Restore drills", cell: ({ dc }) => dc && <DrillScheduleCell dc={dc} /> },
];

const columnsBeforeFirstRun = columns.filter(({ head }) => head !== "Last 30 runs");

/** The schedule and the latest runs of each datacenter. */
export function DatacentersPanel({ list: { schedules, places: datacenters } }: { list: ScheduleList }) {
  const recentRuns = useQuery(recentQuery).data?.places;
  const stored = useQuery(storedQuery).data?.datacenters;
  const retentions = useQuery(retentionsQuery).data?.retentions;
  const rows: Row[] = [
    ...datacenters.map((dc) => ({
      dc,
      recent: recentRuns?.find((runs) => isAt(runs, dc)),
      stored,
      retentions,
      schedule: schedules.find(({ id }) => id === dc.scheduleId) ?? null,
    })),
    ...schedules
      .filter(({ id }) => !datacenters.some(({ scheduleId }) => scheduleId === id))
      .map((schedule) => ({ dc: null, schedule })),
  ];
  return (
    <Panel>
      <SortableTable
        label="Schedules"
        density="tall"
        columns={datacenters.some(({ lastRun }) => lastRun !== null) ? columns : columnsBeforeFirstRun}
        rows={rows}
        rowKey={({ dc, schedule }) => (dc === null ? schedule.id : keyOf(dc))}
        filter={{ label: "Filter datacenters", text: textOf }}
        actions={(row) => <ScheduleMenu {...row} name={nameOf(row)} />}
      />
    </Panel>
  );
}

type Somewhere = { clusterId: string; datacenter: string };
const isAt = (one: Somewhere, { clusterId, datacenter }: Somewhere): boolean =>
  one.clusterId === clusterId && one.datacenter === datacenter;

function Timing({ dc, schedule }: Row) {
  if (schedule === null) {
    return (
      <>
        <b className="c-warn med">No schedule</b>
        <small>
          <Link className="link" href={settingsHref("add", "schedule", dc ?? undefined)} prefetch={false}>
            Add schedule
          </Link>
        </small>
      </>
    );
  }
  const scope = schedule.datacenter === null ? "cluster schedule" : "datacenter schedule";
  return (
    <>
      <Link
        href={
          dc === null
            ? `${settingsHref("edit", "schedule")}&id=${schedule.id}`
            : settingsHref("edit", "schedule", dc)
        }
        prefetch={false}
      >
        {scheduleWords(schedule)}
      </Link>
      <small>{dc === null ? "not used by any datacenter" : scope}</small>
    </>
  );
}

function Strip({ dc, recent }: RowProps) {
  const cells = runCells(recent?.runs ?? []);
  if (cells.length === 0) return null;
  return (
    <OutcomeStrip cells={cells} label={`${datacenterLabel(dc)}, last ${countOf(cells.length, "run")}`} />
  );
}

function Latest({ dc, recent }: RowProps) {
  const { lastRun } = dc;
  if (lastRun === null) return <span className="t3">no runs yet</span>;
  const { name, word, tone } = runState(lastRun.state);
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
      <small className={isBad ? `c-${tone}` : undefined}>
        {lastRun.state === "verified" ? size : (lastRun.text ?? word.toLowerCase())}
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
  const rules = holdsFor(retentions, dc);
  const kept = stored?.find((one) => isAt(one, dc));
  return (
    <>
      <Link href={settingsHref("edit", "retention", dc)} prefetch={false}>
        {rules?.enabled ? ruleText(rules) : "Off, keeps everything"}
      </Link>
      {kept !== undefined && kept.kept > 0 && (
        <small>
          {formatBytes(kept.keptBytes)} since <Time at={kept.oldestAt} as="day" />
        </small>
      )}
    </>
  );
}

function ruleText(rules: Retention): string {
  const byAge = rules.leastDays > 0 ? [`all for ${countOf(rules.leastDays, "day")}`] : [];
  // A line must not break between a number and its period.
  const parts = [...byAge, ...keptWords(rules)].map((part) => part.replaceAll(" ", "\u00a0"));
  return `Keeps ${parts.join(", ")}`;
}
