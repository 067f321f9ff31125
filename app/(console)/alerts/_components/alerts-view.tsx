"use client";
import { Button } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { alertsQuery } from "#app/_client/shared-data/alert-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";
import { PendingApprovals } from "#app/(console)/schedules/index.ts";
import { TakeHost } from "#app/(console)/snapshots/index.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { AlertConditionsPanel } from "./alert-conditions-panel.tsx";
import { ChannelsPanel, type OpenChannelDialog } from "./channels-panel.tsx";
import { OpenAlertsPanel } from "./open-alerts-panel.tsx";
import { SilenceButton } from "./silence-button.tsx";
import { SilenceNotes } from "./silence-notes.tsx";

/** The current alerts, all conditions that can raise one, and the notification channels. */
export function AlertsView() {
  const alerts = useQuery(alertsQuery);
  const mayManage = useCan("alert.manage", everywhere).allowed;
  const dialog = useDialog<OpenChannelDialog>();
  return (
    <>
      <PageHead
        title="Alerts"
        actions={
          <>
            <SilenceButton />
            <Button component={Link} href="/alerts/history">
              Past alerts
            </Button>
            {mayManage && (
              <Button
                variant="primary"
                leftSection={<IconPlus aria-hidden />}
                onClick={() => dialog.open({ act: "add" })}
              >
                Add notification channel…
              </Button>
            )}
          </>
        }
      />
      <PendingApprovals />
      <SilenceNotes />
      <ListFrame
        list={alerts}
        failed="Could not load alerts"
        goesOn="This doesn't affect alert notifications."
        shape={[[1, 72]]}
      >
        {({ alarms: alerts }) => <OpenAlertsPanel alerts={alerts} />}
      </ListFrame>
      {mayManage && (
        <>
          <ChannelsPanel dialog={dialog} />
          <AlertConditionsPanel />
        </>
      )}
      <TakeHost />
    </>
  );
}
