"use client";
import { useQuery } from "@tanstack/react-query";
import { placeName } from "#app/_client/place-name.ts";
import { useCan } from "#app/_client/use-viewer.ts";
import { ActionMenu } from "#app/_ui/action-menu.tsx";
import table from "#app/_ui/fact-table.module.css";
import { formatBytes, formatCount, formatDuration } from "#app/_ui/format.ts";
import { Link } from "#app/_ui/link.tsx";
import { OutcomeStrip } from "#app/_ui/outcome-strip.tsx";
import { Panel } from "#app/_ui/panel.tsx";
import { StateText } from "#app/_ui/state-text.tsx";
import { Until, Utc, useNow } from "#app/_ui/time.tsx";
import { repeatWords } from "#app/_ui/timetable/repeats.ts";
import { DrillScheduleCell } from "#app/(console)/drills/index.ts";
import type { RecentRuns, Schedule, ScheduledPlace, ScheduleList } from "#core/schedules/contract.ts";
import { runCells, runState } from "../_lib/run-words.ts";
import { outlookQuery, recentQuery } from "../queries.ts";
import css from "./places.module.css";

/** The schedule and the latest runs of each datacenter. */
export function PlacesPanel({ list: { schedules, places } }: { list: ScheduleList }) {
  return (
    <Panel>
      <table className={table.table} aria-label="Schedules">
        <thead>
          <tr>
            <th>Datacenter</th>
            <th>Schedule</th>
            <th>Last 30 runs</th>
            <th>Latest run</th>
            <th>Next run</th>
            <th>Retention keeps</th>
            <th>Restore drills</th>
            <th>
              <span className="sr-only">Actions</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {places.map((place) => (
            <Row
              key={`${place.clusterId}/${place.datacenter}`}
              place={place}
              schedule={schedules.find(({ id }) => id === place.scheduleId) ?? null}
            />
          ))}
          {schedules
            .filter(({ id }) => !places.some(({ scheduleId }) => scheduleId === id))
            .map((schedule) => (
              <Unused key={schedule.id} schedule={schedule} />
            ))}
        </tbody>
      </table>
    </Panel>
  );
}

/** A schedule that applies to no datacenter: none is known yet, or each has its own. */
function Unused({ schedule }: { schedule: Schedule }) {
  return (
    <tr>
      <th scope="row">
        <b className="med">{schedule.datacenter ?? "all others"}</b>
        <small>{schedule.clusterName}</small>
      </th>
      <td data-label="Schedule">
        <Link href={`/schedules/${schedule.id}`} prefetch={false}>
          {repeatWords(schedule.cron, schedule.words)}
        </Link>
        <small>applies to no datacenter yet</small>
      </td>
      <td colSpan={6} className={`${table.whole} ${css.strip}`} />
    </tr>
  );
}

type RowProps = { place: ScheduledPlace; schedule: Schedule | null };

function Row({ place, schedule }: RowProps) {
  const recent = useQuery(recentQuery).data?.places.find((one) => isAt(one, place));
  return (
    <tr>
      <th scope="row">
        <b className="med">{placeName(place)}</b>
        <small>{place.clusterName}</small>
      </th>
      <td data-label="Schedule">
        <Timing place={place} schedule={schedule} />
      </td>
      <td className={`${table.whole} ${css.strip}`}>
        {recent !== undefined && recent.runs.length > 0 && <Strip place={place} recent={recent} />}
      </td>
      <td data-label="Latest run">
        <Latest place={place} recent={recent} />
      </td>
      <td data-label="Next run">
        <Next place={place} schedule={schedule} />
      </td>
      <td data-label="Retention keeps">
        <Kept place={place} />
      </td>
      <td data-label="Restore drills">
        <DrillScheduleCell place={place} />
      </td>
      <td className={table.menu}>
        <Menu place={place} schedule={schedule} />
      </td>
    </tr>
  );
}

type Somewhere = { clusterId: string; datacenter: string };
const isAt = (one: Somewhere, { clusterId, datacenter }: Somewhere): boolean =>
  one.clusterId === clusterId && one.datacenter === datacenter;

const newHref = ({ clusterId, datacenter }: Somewhere): string =>
  `/schedules/new?${new URLSearchParams({ clusterId, datacenter })}`;

function Timing({ place, schedule }: RowProps) {
  if (schedule === null) {
    return (
      <>
        <b className="c-warn med">No schedule</b>
        <small>only manually or by scripts</small>
      </>
    );
  }
  const zone = schedule.timeZone === "UTC" ? "" : ` ${schedule.timeZone}`;
  return (
    <>
      <Link href={`/schedules/${schedule.id}`} prefetch={false}>
        {repeatWords(schedule.cron, schedule.words)}
        {zone}
      </Link>
      <small>{schedule.datacenter === null ? `schedule of ${place.clusterName}` : "own schedule"}</small>
    </>
  );
}

function Strip({ place, recent }: { place: ScheduledPlace; recent: RecentRuns["places"][number] }) {
  const now = useNow(86_400_000);
  const cells = runCells(recent.runs, now);
  return (
    <OutcomeStrip cells={cells} label={`${placeName(place)}, last ${formatCount(cells.length, "run")}`} />
  );
}

function Latest({
  place,
  recent,
}: {
  place: ScheduledPlace;
  recent: RecentRuns["places"][number] | undefined;
}) {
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
