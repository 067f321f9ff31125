"use client";

import { RemoveDialog } from "#app/_ui/dialogs/remove-dialog.tsx";
import type { DrillSchedule } from "#core/restore/drills/contract.ts";
import { removeDrillSchedule } from "../actions.ts";

type Props = { schedule: DrillSchedule; opened: boolean; onClose: () => void };

export function RemoveScheduleDialog({ schedule, ...common }: Props) {
  return (
    <RemoveDialog
      what={`drill schedule for ${schedule.datacenter}`}
      remove={() => removeDrillSchedule({ id: schedule.id })}
      {...common}
    >
      Automatic restore drills for {schedule.datacenter} stop. Past drills are kept.
    </RemoveDialog>
  );
}
