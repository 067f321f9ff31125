"use client";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { buildScheduleSettingsHref } from "#app/_client/url/settings-url.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Ago, Until } from "#app/_ui/text/time.tsx";
import { describeCronDays, describeScheduleWithZone } from "#app/_ui/timetable/repeats.ts";
import type { DrillSchedule } from "#core/restore/drills/contract.ts";
import { toDrillBadge } from "../_lib/drill-text.ts";

type Props = {
  dc: { clusterId: string; clusterName: string; datacenter: string };
  schedule: DrillSchedule | null;
};

/** The days of a datacenter's drills, with a link to change them, and the result of the last drill. */
export function DrillScheduleCell({ dc, schedule }: Props) {
  const canSchedule = useCan("drill.run", dc).allowed;
  if (schedule === null)
    return canSchedule ? (
      <Link
        className="link"
        prefetch={false}
        aria-label={`Schedule restore drills of ${formatDatacenterLabel(dc)}`}
        href={buildScheduleSettingsHref("add", "drill", dc)}
      >
        Schedule…
      </Link>
    ) : (
      <span className="t3">None</span>
    );
  return (
    <>
      <Link
        prefetch={false}
        title={describeScheduleWithZone(schedule)}
        href={buildScheduleSettingsHref("edit", "drill", dc)}
      >
        {schedule.nextAt === null ? "Disabled" : describeCronDays(schedule.cron)}
      </Link>
      <LastDrill schedule={schedule} />
    </>
  );
}

function LastDrill({ schedule: { lastDrill, lastSlotAt, nextAt } }: { schedule: DrillSchedule }) {
  if (lastDrill !== null) {
    const { word, tone } = toDrillBadge(lastDrill.state);
    return (
      <small className={tone === "bad" || tone === "warn" ? `c-${tone}` : undefined}>
        <Link href={`/drills/${lastDrill.id}`} prefetch={false}>
          {word.toLowerCase()} <Ago at={lastDrill.startedAt} suffix=" ago" />
        </Link>
      </small>
    );
  }
  if (nextAt === null) return null;
  if (lastSlotAt !== null) return <small>skipped: no verified snapshot</small>;
  return (
    <small>
      starts <Until at={nextAt} />
    </small>
  );
}
