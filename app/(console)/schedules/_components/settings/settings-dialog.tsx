"use client";
import { useQuery } from "@tanstack/react-query";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import { FormDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { drillSchedulesQuery } from "#app/(console)/drills/index.ts";
import { retentionsQuery } from "../../queries.ts";
import { SettingsForm, type SettingsRequest } from "./settings-form.tsx";

/** The form waits for the saved settings. It would otherwise show them as off, and could save that. */
export function SettingsDialog({ opened, ...request }: SettingsRequest & { opened: boolean }) {
  const schedules = useQuery(schedulesQuery);
  const rules = useQuery(retentionsQuery);
  const drills = useQuery(drillSchedulesQuery);
  const error = schedules.error ?? rules.error ?? drills.error;
  const fallback =
    error === null ? (
      <SkeletonList rows={6} />
    ) : (
      <ErrorNote title="Could not load the settings." error={error} />
    );
  return (
    <FormDialog opened={opened} onClose={request.onClose} title="Schedule, retention and drills" size={720}>
      {schedules.data && rules.data && drills.data ? (
        <SettingsForm
          {...request}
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
