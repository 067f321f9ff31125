"use client";
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { buildScheduleSettingsHref } from "#app/_client/url/settings-url.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { ActionMenu } from "#app/_ui/popups/action-menu.tsx";
import { RemoveDrillScheduleDialog } from "#app/(console)/drills/index.ts";
import type { Retention } from "#core/backup/retention/contract.ts";
import type { Schedule } from "#core/backup/schedules/contract.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DrillSchedule } from "#core/restore/drills/contract.ts";
import { findEffectiveSetting } from "../_lib/settings-draft.ts";
import { retentionsQuery } from "../queries.ts";
import css from "./datacenters.module.css";

const RemoveScheduleDialog = lazyDialog(() => import("./remove-schedule-dialog.tsx"), "RemoveScheduleDialog");
const RemoveRetentionDialog = lazyDialog(
  () => import("./remove-retention-dialog.tsx"),
  "RemoveRetentionDialog",
);

type Props = { name: string; dc: Datacenter | null; schedule: Schedule | null; drill: DrillSchedule | null };

/** The Edit button and the menu of a row of the schedules. */
export function ScheduleActions({ name, dc, schedule, drill }: Props) {
  const may = useCan("schedule.manage", schedule ?? undefined);
  const removing = useDialog<Schedule>();
  const createRemoveScheduleItem = (saved: Schedule) => ({
    label: "Remove schedule…",
    danger: true,
    disabledReason: may.allowed ? saved.fixed : may.reason,
    onSelect: () => removing.open(saved),
  });
  const retentions = useQuery(retentionsQuery).data?.retentions ?? [];
  const rules = dc && findEffectiveSetting(retentions, dc);
  const mayRemoveRules = useCan("schedule.manage", rules ?? undefined);
  const removingRules = useDialog<Retention>();
  const createRemoveRulesItem = (saved: Retention) => ({
    label: "Remove retention rules…",
    danger: true,
    disabledReason: mayRemoveRules.allowed ? saved.fixed : mayRemoveRules.reason,
    onSelect: () => removingRules.open(saved),
  });
  const mayRemoveDrill = useCan("drill.run", drill ?? undefined);
  const removingDrill = useDialog<DrillSchedule>();
  const createRemoveDrillItem = (saved: DrillSchedule) => ({
    label: "Remove drill schedule…",
    danger: true,
    disabledReason: mayRemoveDrill.allowed ? null : mayRemoveDrill.reason,
    onSelect: () => removingDrill.open(saved),
  });
  return (
    <div className={css.actions}>
      <Button
        size="xs"
        component={Link}
        prefetch={false}
        href={buildEditHref({ dc, schedule, drill })}
        aria-label={`Edit ${name}`}
      >
        Edit
      </Button>
      <ActionMenu
        label={`Actions for ${name}`}
        actions={[
          ...(dc === null ? [] : buildMenuLinks(dc, schedule)),
          ...(schedule === null ? [] : [createRemoveScheduleItem(schedule)]),
          ...(rules === null ? [] : [createRemoveRulesItem(rules)]),
          ...(drill === null ? [] : [createRemoveDrillItem(drill)]),
        ]}
      />
      <DialogSlot dialog={removing}>
        {(common, scheduleToRemove) => <RemoveScheduleDialog schedule={scheduleToRemove} {...common} />}
      </DialogSlot>
      <DialogSlot dialog={removingRules}>
        {(common, rulesToRemove) => <RemoveRetentionDialog rules={rulesToRemove} {...common} />}
      </DialogSlot>
      <DialogSlot dialog={removingDrill}>
        {(common, scheduleToRemove) => <RemoveDrillScheduleDialog schedule={scheduleToRemove} {...common} />}
      </DialogSlot>
    </div>
  );
}

function buildEditHref({ dc, schedule, drill }: Omit<Props, "name">): string {
  if (dc !== null) return buildScheduleSettingsHref("edit", "schedule", dc);
  if (schedule !== null) return `${buildScheduleSettingsHref("edit", "schedule")}&id=${schedule.id}`;
  return buildScheduleSettingsHref("edit", "drill", drill ?? undefined);
}

function buildMenuLinks(dc: Datacenter, schedule: Schedule | null) {
  const query = new URLSearchParams({ clusterId: dc.clusterId, datacenter: dc.datacenter });
  return [
    ...(schedule?.datacenter === null
      ? [{ label: "Add datacenter schedule…", href: buildScheduleSettingsHref("add", "schedule", dc) }]
      : []),
    { label: "All runs", href: `/schedules/runs?${query}` },
    { label: "Snapshots", href: `/snapshots?${query}` },
  ];
}
