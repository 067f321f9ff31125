"use client";
import { useQuery } from "@tanstack/react-query";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { settingsHref } from "#app/_client/settings-url.ts";
import { useCan } from "#app/_client/use-viewer.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import { scheduleWords } from "#app/_ui/timetable/repeats.ts";
import type { DrillSchedule } from "#core/restore/drills/contract.ts";
import { drillState } from "../_lib/drill-words.ts";
import { drillSchedulesQuery } from "../queries.ts";

type Props = { dc: { clusterId: string; clusterName: string; datacenter: string } };

/** The drill schedule of a datacenter and the result of its last drill, with a link to change it. */
export function DrillScheduleCell({ dc }: Props) {
  const { data } = useQuery(drillSchedulesQuery);
  const may = useCan("drill.run", dc);
  const { clusterId, datacenter } = dc;
  const saved =
    data?.schedules.find(
      (schedule) => schedule.clusterId === clusterId && schedule.datacenter === datacenter,
    ) ?? null;
  const words = saved === null ? "None" : scheduleWords(saved);
  return (
    <>
      {may.allowed ? (
        <Link
          className="link"
          prefetch={false}
          aria-label={saved === null ? `Schedule restore drills of ${datacenterLabel(dc)}` : undefined}
          href={settingsHref(saved === null ? "add" : "edit", "drill", dc)}
        >
          {saved === null ? "Schedule…" : words}
        </Link>
      ) : (
        <span className={saved === null ? "t3" : undefined}>{words}</span>
      )}
      <LastDrill schedule={saved} />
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
            first run <Time at={nextAt} as="short" />
          </>
        )}
      </small>
    );
  const { word, tone } = drillState(lastDrill.state);
  return (
    <small className={tone === "bad" ? "c-bad" : undefined}>
      {nextAt === null && "disabled, "}
      {word.toLowerCase()} <Time at={lastDrill.startedAt} as="short" />
    </small>
  );
}
