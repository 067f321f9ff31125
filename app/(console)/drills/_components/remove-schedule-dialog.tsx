"use client";

import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { RemoveDialog } from "#app/_ui/dialogs/remove-dialog.tsx";
import type { DrillSchedule } from "#core/restore/drills/contract.ts";
import { removeDrillSchedule } from "../actions.ts";

type Props = DialogProps & { schedule: DrillSchedule };

export function RemoveDrillScheduleDialog({ schedule, ...common }: Props) {
  return (
    <RemoveDialog
      what={`drill schedule for ${formatDatacenterLabel(schedule)}`}
      remove={() => removeDrillSchedule({ id: schedule.id })}
      {...common}
    >
      Snapkeep stops running scheduled drills for {formatDatacenterLabel(schedule)}. Past drills are kept.
    </RemoveDialog>
  );
}
