"use client";
import { IconTrash } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { lazy } from "react";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import type { Schedule } from "#core/backup/schedules/contract.ts";
import { scheduledName } from "../_lib/run-words.ts";
import { ScheduleForm } from "./schedule-form.tsx";

const RemoveScheduleDialog = lazy(() =>
  import("./remove-schedule-dialog.tsx").then((module) => ({ default: module.RemoveScheduleDialog })),
);

export function EditSchedule({ id }: { id: string }) {
  const list = useQuery(schedulesQuery);
  return (
    <ListFrame
      list={list}
      failed="Could not load the schedule"
      goesOn="This doesn't affect scheduled snapshots."
      shape={[
        [4, 52],
        [2, 68],
      ]}
    >
      {({ schedules }) => {
        const schedule = schedules.find((one) => one.id === id);
        return schedule === undefined ? (
          <Panel>
            <Empty title="Schedule not found">It was deleted, or the link is wrong.</Empty>
          </Panel>
        ) : (
          <Form schedule={schedule} />
        );
      }}
    </ListFrame>
  );
}

function Form({ schedule }: { schedule: Schedule }) {
  const removing = useDialog<Schedule>();
  const { clusterId, datacenter } = schedule;
  return (
    <>
      <ScheduleForm
        // Resets the form after another user's change.
        key={schedule.updatedAt}
        title={scheduledName(schedule)}
        target={{ clusterId, datacenter }}
        saved={schedule}
        fixed={schedule.fixed}
        actions={
          <GuardedButton
            permission="schedule.manage"
            scopes={[{ clusterId, datacenter }]}
            reason={schedule.fixed}
            leftSection={<IconTrash size={16} aria-hidden />}
            onClick={() => removing.open(schedule)}
          >
            Remove…
          </GuardedButton>
        }
      />
      <DialogSlot dialog={removing}>
        {(common, shown) => <RemoveScheduleDialog schedule={shown} {...common} />}
      </DialogSlot>
    </>
  );
}
