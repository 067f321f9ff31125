"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import type { Timetable } from "#app/_client/timetable-query.ts";
import type { DatacenterChoice } from "#app/_ui/clusters/datacenter-select.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { firstWithoutSchedule } from "../_lib/first-without-schedule.ts";
import { ScheduleForm } from "./schedule-form.tsx";
import { ScheduleTargetPanel } from "./schedule-target-panel.tsx";

type Props = { dc: DatacenterChoice | null; isWhole: boolean; table: Timetable };

/** A schedule for one datacenter, or for all datacenters of a cluster. */
export function NewSchedule(asked: Props) {
  const { data } = useQuery(schedulesQuery);
  const [chosen, setChosen] = useState(asked.dc);
  const [isWhole, setWhole] = useState(asked.isWhole);
  const dc = chosen ?? firstWithoutSchedule(data);
  const datacenter = isWhole ? null : (dc?.datacenter ?? null);
  const there = data?.schedules.find(
    (one) => one.clusterId === dc?.clusterId && one.datacenter === datacenter,
  );
  const target = dc === null ? null : { clusterId: dc.clusterId, datacenter };
  return (
    <ScheduleForm title="New schedule" target={target} saved={{ ...asked.table, enabled: true }} isNew>
      <ScheduleTargetPanel
        dc={dc}
        isWhole={isWhole}
        others="Those with their own schedule keep it."
        onChange={(next, whole) => {
          setChosen(next);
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
