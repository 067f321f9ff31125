"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import type { Timetable } from "#app/_client/timetable-query.ts";
import type { DatacenterChoice } from "#app/_ui/clusters/datacenter-select.tsx";
import { Link } from "#app/_ui/link.tsx";
import { Note } from "#app/_ui/note.tsx";
import { placeWithoutSchedule } from "../_lib/place-without-schedule.ts";
import { ScheduleForm } from "./schedule-form.tsx";
import { ScheduleTargetPanel } from "./schedule-target-panel.tsx";

type Props = { place: DatacenterChoice | null; isWhole: boolean; table: Timetable };

/** A schedule for one datacenter, or for all datacenters of a cluster. */
export function NewSchedule(asked: Props) {
  const { data } = useQuery(schedulesQuery);
  const [chosen, setPlace] = useState(asked.place);
  const [isWhole, setWhole] = useState(asked.isWhole);
  const place = chosen ?? placeWithoutSchedule(data);
  const datacenter = isWhole ? null : (place?.datacenter ?? null);
  const there = data?.schedules.find(
    (one) => one.clusterId === place?.clusterId && one.datacenter === datacenter,
  );
  const target = place === null ? null : { clusterId: place.clusterId, datacenter };
  return (
    <ScheduleForm title="New schedule" target={target} saved={{ ...asked.table, enabled: true }} isNew>
      <ScheduleTargetPanel
        place={place}
        isWhole={isWhole}
        others="Those with their own schedule keep it."
        onChange={(next, whole) => {
          setPlace(next);
          setWhole(whole);
        }}
      />
      {there !== undefined && (
        <Note
          tone="warn"
          title="This schedule already exists."
          action={<Link href={`/schedules/${there.id}`}>Open schedule</Link>}
        >
          Saving will replace it.
        </Note>
      )}
    </ScheduleForm>
  );
}
