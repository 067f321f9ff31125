"use client";
import { useQuery } from "@tanstack/react-query";
import { lazy } from "react";
import { useCan } from "#app/_client/use-viewer.ts";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Utc } from "#app/_ui/text/time.tsx";
import { repeatWords } from "#app/_ui/timetable/repeats.ts";
import type { DrillSchedule } from "#core/restore/drills/contract.ts";
import { drillState } from "../_lib/drill-words.ts";
import { drillSchedulesQuery } from "../queries.ts";

const ScheduleDialog = lazy(() =>
  import("./schedule-dialog.tsx").then((module) => ({ default: module.ScheduleDialog })),
);

type Props = { dc: { clusterId: string; clusterName: string; datacenter: string } };

/** The drill schedule of a datacenter and the result of its last drill, with a button to change it. */
export function DrillScheduleCell({ dc }: Props) {
  const { data } = useQuery(drillSchedulesQuery);
  const dialog = useDialog<DrillSchedule | null>();
  const may = useCan("drill.run", dc);
  const { clusterId, datacenter } = dc;
  const saved =
    data?.schedules.find((one) => one.clusterId === clusterId && one.datacenter === datacenter) ?? null;
  const words = saved === null ? "None" : repeatWords(saved.cron, saved.words);
  return (
    <>
      {may.allowed ? (
        <button
          type="button"
          className="link"
          style={{ border: 0, background: "none", padding: 0, cursor: "pointer", textAlign: "left" }}
          aria-label={saved === null ? `Schedule restore drills of ${datacenter}` : undefined}
          onClick={() => dialog.open(saved)}
        >
          {saved === null ? "Schedule…" : words}
        </button>
      ) : (
        <span className={saved === null ? "t3" : undefined}>{words}</span>
      )}
      <LastDrill schedule={saved} />
      <DialogSlot dialog={dialog}>
        {(common, shown) => <ScheduleDialog saved={shown} dc={dc} {...common} />}
      </DialogSlot>
    </>
  );
}

function LastDrill({ schedule }: { schedule: DrillSchedule | null }) {
  if (schedule === null) return <small>none scheduled</small>;
  const { lastDrill, nextAt } = schedule;
  if (lastDrill === null)
    return (
      <small>
        {nextAt === null ? (
          "disabled"
        ) : (
          <>
            first <Utc at={nextAt} as="short" />
          </>
        )}
      </small>
    );
  const { word, tone } = drillState(lastDrill.state);
  return (
    <small className={tone === "bad" ? "c-bad" : undefined}>
      {nextAt === null && "disabled, "}
      {word.toLowerCase()} <Utc at={lastDrill.startedAt} as="short" />
    </small>
  );
}
