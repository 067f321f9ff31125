"use client";
import { lazy } from "react";
import { settingsHref } from "#app/_client/settings-url.ts";
import { useCan } from "#app/_client/use-viewer.ts";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { ActionMenu } from "#app/_ui/popups/action-menu.tsx";
import type { Schedule } from "#core/backup/schedules/contract.ts";
import type { Datacenter } from "#core/kernel/scope.ts";

const RemoveScheduleDialog = lazy(() =>
  import("./remove-schedule-dialog.tsx").then((module) => ({ default: module.RemoveScheduleDialog })),
);

type Props = { name: string; dc: Datacenter | null; schedule: Schedule | null };

/** The menu of a row of the schedules. */
export function ScheduleMenu({ name, dc, schedule }: Props) {
  const may = useCan("schedule.manage", schedule ?? undefined);
  const removing = useDialog<Schedule>();
  const remove = (saved: Schedule) => ({
    label: "Remove schedule…",
    danger: true,
    disabledReason: may.allowed ? saved.fixed : may.reason,
    onSelect: () => removing.open(saved),
  });
  return (
    <>
      <ActionMenu
        label={`Actions for ${name}`}
        actions={[
          ...(dc === null ? [] : linksOf(dc, schedule)),
          ...(schedule === null ? [] : [remove(schedule)]),
        ]}
      />
      <DialogSlot dialog={removing}>
        {(common, shown) => <RemoveScheduleDialog schedule={shown} {...common} />}
      </DialogSlot>
    </>
  );
}

function linksOf(dc: Datacenter, schedule: Schedule | null) {
  const query = new URLSearchParams({ clusterId: dc.clusterId, datacenter: dc.datacenter });
  return [
    { label: "Edit…", href: settingsHref("edit", "schedule", dc) },
    ...(schedule?.datacenter === null
      ? [{ label: "Add datacenter schedule…", href: settingsHref("add", "schedule", dc) }]
      : []),
    { label: "All runs", href: `/schedules/runs?${query}` },
    { label: "Snapshots", href: `/snapshots?${query}` },
  ];
}
