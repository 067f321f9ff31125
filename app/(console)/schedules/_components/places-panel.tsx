"use client";
import { keyOf } from "#core/kernel/permission.ts";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { placeName } from "#app/_client/place-name.ts";
import { useCan } from "#app/_client/use-viewer.ts";
import { ActionMenu } from "#app/_ui/action-menu.tsx";
import { formatBytes, formatCount, formatDuration } from "#app/_ui/format.ts";
import { Link } from "#app/_ui/link.tsx";
import { OutcomeStrip } from "#app/_ui/outcome-strip.tsx";
import { Panel } from "#app/_ui/panel.tsx";
import { StateText } from "#app/_ui/state-text.tsx";
import type { Column } from "#app/_ui/table/column.ts";
import { SortableTable } from "#app/_ui/table/sortable-table.tsx";
import { Until, Utc, useNow } from "#app/_ui/time.tsx";
import { repeatWords } from "#app/_ui/timetable/repeats.ts";
import { DrillScheduleCell } from "#app/(console)/drills/index.ts";
import type { Schedule, ScheduledPlace, ScheduleList } from "#core/schedules/contract.ts";
import { runCells, runState } from "../_lib/run-words.ts";
import { outlookQuery, recentQuery } from "../queries.ts";
import css from "./places.module.css";

type RowProps = { place: ScheduledPlace; schedule: Schedule | null };
/** A schedule without a place applies to no datacenter: none is known yet, or each has its own. */
type Row = RowProps | { place: null; schedule: Schedule };

const nameOf = ({ place, schedule }: Row): string =>
  place === null ? (schedule.datacenter ?? "all others") : placeName(place);
const clusterOf = ({ place, schedule }: Row): string => (place ?? schedule).clusterName;
const textOf = (row: Row): string => `${nameOf(row)} ${clusterOf(row)}`;

const ofPlace = (Cell: (props: RowProps) => ReactNode) => (row: Row) => row.place && <Cell {...row} />;

const columns: readonly Column<Row>[] = [
  {
    head: "Datacenter",
    rowHead: true,
    cell: (row) => (
      <>
        <b className="med">{nameOf(row)}</b>
        <small>{clusterOf(row)}</small>
      </>
    ),
    sortBy: textOf,
  },
  {
    head: "Schedule",
    cell: (row) => <Timing {...row} />,
    sortBy: ({ schedule }) => (schedule === null ? "" : repeatWords(schedule.cron, schedule.words)),
  },
  { head: "Last 30 runs", phone: "line", className: css.strip, cell: ofPlace(Strip) },
  {
    head: "Latest run",
    cell: ofPlace(Latest),
    sortBy: ({ place }) => place?.lastRun?.dueAt ?? null,
    sortFirst: "descending",
  },
  { head: "Next run", cell: ofPlace(Next), sortBy: ({ place }) => place?.nextAt ?? null },
  { head: "Retention keeps", cell: ofPlace(Kept) },
  { head: "Restore drills", cell: ({ place }) => place && <DrillScheduleCell place={place} /> },
];

/** The schedule and the latest runs of each datacenter. */
export function PlacesPanel({ list: { schedules, places } }: { list: ScheduleList }) {
  const rows: Row[] = [
    ...places.map((place) => ({
      place,
      schedule: schedules.find(({ id }) => id === place.scheduleId) ?? null,
    })),
    ...schedules
      .filter(({ id }) => !places.some(({ scheduleId }) => scheduleId === id))
      .map((schedule) => ({ place: null, schedule })),
  ];
  return (
    <Panel>
      <SortableTable
        label="Schedules"
        density="tall"
        columns={columns}
        rows={rows}
        rowKey={({ place, schedule }) =>
          place === null ? schedule.id : keyOf(place)
        }
        filter={{ label: "Filter datacenters", text: textOf }}
        actions={ofPlace(Menu)}
      />
    </Panel>
  );
}

type Somewhere = { clusterId: string; datacenter: string };
const isAt = (one: Somewhere, { clusterId, datacenter }: Somewhere): boolean =>
  one.clusterId === clusterId && one.datacenter === datacenter;

const newHref = ({ clusterId, datacenter }: Somewhere): string =>
  `/schedules/new?${new URLSearchParams({ clusterId, datacenter })}`;

const useRecent = (place: ScheduledPlace) =>
  useQuery(recentQuery).data?.places.find((one) => isAt(one, place));

function Timing({ place, schedule }: Row) {
  if (schedule === null) {
    return (
      <>
        <b className="c-warn med">No schedule</b>
        <small>only manually or by scripts</small>
      </>
    );
  }
  const whose = schedule.datacenter === null ? `schedule of ${place?.clusterName}` : "own schedule";
  const zone = schedule.timeZone === "UTC" ? "" : ` ${schedule.timeZone}`;
  return (
    <>
      <Link href={`/schedules/${schedule.id}`} prefetch={false}>
        {repeatWords(schedule.cron, schedule.words)}
        {zone}
      </Link>
      <small>{place === null ? "applies to no datacenter yet" : whose}</small>
    </>
  );
}

function Strip({ place }: RowProps) {
  const now = useNow(86_400_000);
  const cells = runCells(useRecent(place)?.runs ?? [], now);
  if (cells.length === 0) return null;
  return (
    <OutcomeStrip cells={cells} label={`${placeName(place)}, last ${formatCount(cells.length, "run")}`} />
  );
}

function Latest({ place }: RowProps) {
  const recent = useRecent(place);
  const { lastRun } = place;
  if (lastRun === null) return <span className="t3">none yet</span>;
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
            <Utc at={lastRun.dueAt} as="short" />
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

function Next({ place: { nextAt }, schedule }: RowProps) {
  if (nextAt === null) {
    const word = schedule === null ? "none" : schedule.enabled ? "never" : "disabled";
    return <span className={schedule === null ? "t3" : "c-warn med"}>{word}</span>;
  }
  return (
    <>
      <b className="med tn">
        <Utc at={nextAt} as="short" />
      </b>
      <small>
        <Until at={nextAt} />
      </small>
    </>
  );
}

function Kept({ place }: { place: ScheduledPlace }) {
  const outlook = useQuery(outlookQuery(false)).data;
  const kept = outlook?.places.find((one) => isAt(one, place));
  if (outlook === undefined) return null;
  if (kept === undefined || kept.kept === 0) return <span className="t3">nothing yet</span>;
  return (
    <>
      {formatCount(kept.kept, "snapshot")}
      <small>
        {kept.isOn ? (
          <>
            {formatBytes(kept.keptBytes)}, back to <Utc at={kept.oldestAt} as="short" />
          </>
        ) : (
          "all of them, no rules"
        )}
      </small>
    </>
  );
}

function Menu({ place, schedule }: RowProps) {
  const may = useCan("schedule.manage", place);
  const disabledReason = may.allowed ? null : may.reason;
  const { clusterId, datacenter } = place;
  const isOwn = schedule !== null && schedule.datacenter !== null;
  return (
    <ActionMenu
      label={`Actions for ${placeName(place)}`}
      actions={[
        ...(schedule === null ? [] : [{ label: "Open schedule", href: `/schedules/${schedule.id}` }]),
        ...(isOwn
          ? []
          : [
              {
                label: schedule === null ? "Add schedule" : "Add own schedule",
                href: newHref(place),
                disabledReason,
              },
            ]),
        {
          label: "Set retention",
          href: `/schedules/retention?${new URLSearchParams({ clusterId, datacenter })}`,
          disabledReason,
        },
        { label: "All runs", href: `/schedules/runs?${new URLSearchParams({ clusterId, datacenter })}` },
        { label: "Snapshots", href: `/snapshots?${new URLSearchParams({ clusterId, datacenter })}` },
      ]}
    />
  );
}
