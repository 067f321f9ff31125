"use client";
import { useMediaQuery } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import { DatacenterSelect, useOnlyDatacenter } from "#app/_ui/clusters/datacenter-select.tsx";
import { FormDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { drillSchedulesQuery } from "#app/(console)/drills/index.ts";
import type { ScheduleSettingsTarget } from "../../_lib/settings-draft.ts";
import { retentionsQuery } from "../../queries.ts";
import css from "./settings.module.css";
import { SettingsForm, type SettingsRequest } from "./settings-form.tsx";

type Props = SettingsRequest & {
  start: ScheduleSettingsTarget;
  /** Whether the user can select another datacenter. */
  canChoose?: boolean;
  opened: boolean;
};

/** The form waits for the saved settings. It would otherwise show them as off, and could save that. */
export function SettingsDialog({ start, canChoose = false, opened, ...request }: Props) {
  const [dc, setDc] = useState({ clusterId: start.clusterId, datacenter: start.datacenter });
  const isPhone = useMediaQuery("(width < 768px)", false, { getInitialValueInEffect: false });
  const isOnlyDatacenter = useOnlyDatacenter() !== null;
  const schedules = useQuery(schedulesQuery);
  const rules = useQuery(retentionsQuery);
  const drills = useQuery(drillSchedulesQuery);
  const error = schedules.error ?? rules.error ?? drills.error;
  const fallback =
    error === null ? <SkeletonList /> : <ErrorNote title="Could not load the settings." error={error} />;
  const title = (
    <div className={css.title}>
      Schedule, retention and drills
      {canChoose && !isOnlyDatacenter && dc.datacenter !== null && (
        <div className={css.datacenter}>
          <DatacenterSelect
            label="Datacenter"
            value={{ ...dc, datacenter: dc.datacenter }}
            onChange={(chosen) => chosen !== null && setDc(chosen)}
          />
        </div>
      )}
    </div>
  );
  return (
    <FormDialog
      opened={opened}
      onClose={request.onClose}
      title={title}
      size={760}
      yOffset={44}
      fullScreen={isPhone}
    >
      {schedules.data && rules.data && drills.data ? (
        <SettingsForm
          {...request}
          dc={dc}
          schedules={schedules.data.schedules}
          retentions={rules.data.retentions}
          drills={drills.data.schedules}
        />
      ) : (
        fallback
      )}
    </FormDialog>
  );
}
