"use client";

import { Button } from "@mantine/core";
import { IconCalendarTime, IconPencil, IconPlus, IconTrash } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { lazy } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { settingsHref } from "#app/_client/settings-url.ts";
import { useCan } from "#app/_client/use-viewer.ts";
import { DatacenterLabel } from "#app/_ui/clusters/datacenter-label.tsx";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ActionMenu } from "#app/_ui/popups/action-menu.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { DrillSchedule } from "#core/restore/drills/contract.ts";
import { drillState } from "../_lib/drill-words.ts";
import { drillSchedulesQuery } from "../queries.ts";
import classes from "./drills.module.css";

const RemoveScheduleDialog = lazy(() =>
  import("./remove-schedule-dialog.tsx").then((module) => ({ default: module.RemoveScheduleDialog })),
);

/** The schedules that drill the latest verified snapshot of each datacenter. */
export function SchedulesPanel() {
  const query = useQuery(drillSchedulesQuery);
  const dialog = useDialog<DrillSchedule>();
  const schedules = query.data?.schedules ?? [];
  return (
    <Panel aria-label="Schedules" aria-busy={query.isPending}>
      <PanelHeader
        title="Schedules"
        sub="each run tests the latest verified snapshot"
        actions={
          <GuardedButton
            permission="drill.run"
            size="xs"
            leftSection={<IconPlus size={14} aria-hidden />}
            href={settingsHref("add", "drill")}
          >
            Add schedule…
          </GuardedButton>
        }
      />
      {query.isPending && <SkeletonList rows={2} height={44} />}
      {query.data === undefined && query.isError && (
        <div className={classes.examples}>
          <ErrorNote title="Could not load schedules." error={query.error}>
            <Button size="xs" onClick={() => void query.refetch()}>
              Try again
            </Button>
          </ErrorNote>
        </div>
      )}
      {query.data !== undefined && schedules.length === 0 && (
        <p className={`t3 ${classes.examples}`}>No scheduled drills.</p>
      )}
      {schedules.length > 0 && (
        <ul aria-label="Drill schedules">
          {schedules.map((schedule) => (
            <Schedule key={schedule.id} schedule={schedule} onRemove={() => dialog.open(schedule)} />
          ))}
        </ul>
      )}
      <DialogSlot dialog={dialog}>
        {(common, schedule) => <RemoveScheduleDialog schedule={schedule} {...common} />}
      </DialogSlot>
    </Panel>
  );
}

type ScheduleProps = { schedule: DrillSchedule; onRemove: () => void };

function Schedule({ schedule, onRemove }: ScheduleProps) {
  const may = useCan("drill.run", schedule);
  const disabledReason = may.allowed ? null : may.reason;
  return (
    <li className={classes.schedule}>
      <span className="row">
        <IconCalendarTime size={16} className="t3" aria-hidden style={{ flex: "none" }} />
        <DatacenterLabel dc={schedule} className="med" />
      </span>
      <span>
        {schedule.words} <span className="mono t3 nowrap">{schedule.cron}</span>
        <span className="t3"> {schedule.timeZone}</span>
      </span>
      <span className="tn">
        {schedule.nextAt === null ? (
          <span className="t3">disabled</span>
        ) : (
          <>
            <span className="t3">next run </span>
            <Time at={schedule.nextAt} as="short" />
          </>
        )}
      </span>
      <span>
        <LastResult schedule={schedule} />
      </span>
      <ActionMenu
        label={`Actions for the schedule of ${datacenterLabel(schedule)}`}
        actions={[
          { label: "Edit…", icon: IconPencil, disabledReason, href: settingsHref("edit", "drill", schedule) },
          {
            label: "Remove…",
            icon: IconTrash,
            danger: true,
            rule: true,
            disabledReason,
            onSelect: onRemove,
          },
        ]}
      />
    </li>
  );
}

function LastResult({ schedule: { lastDrill, lastSlotAt } }: { schedule: DrillSchedule }) {
  if (lastDrill !== null) {
    const shown = drillState(lastDrill.state);
    return (
      <Link
        href={`/drills/${lastDrill.id}`}
        prefetch={false}
        aria-label={`Open the last drill, ${shown.word.toLowerCase()}`}
      >
        <StateText
          state={shown.name}
          word={shown.word}
          detail={<Time at={lastDrill.startedAt} as="short" />}
        />
      </Link>
    );
  }
  if (lastSlotAt === null) return <span className="t3">no runs yet</span>;
  return <span className="t3">skipped: no verified snapshot</span>;
}
