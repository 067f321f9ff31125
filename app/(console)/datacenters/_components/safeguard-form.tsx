"use client";

import type { SettingsPart } from "#app/_client/url/settings-url.ts";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { ChannelDialog } from "#app/(console)/alerts/index.ts";
import { AddDestination } from "#app/(console)/destinations/index.ts";
import { SettingsDialog } from "#app/(console)/schedules/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { SafeguardFormName } from "#core/monitoring/protection/names.ts";

export type SafeguardFormRequest = { form: SafeguardFormName | SettingsPart; isGap: boolean };

type Props = SafeguardFormRequest &
  DialogProps & {
    dc: Datacenter;
    onDestination: (id: string) => void;
  };

/** Most folders are on the Snapkeep host, so they wouldn't provide the missing off-host copy. */
const offHost = { name: "Off-site", kind: "s3" } as const;

/** The form that sets up a safeguard. For a missing one, it is prefilled with values that provide it. */
export function SafeguardForm({ form, isGap, dc, onDestination, ...common }: Props) {
  if (form === "destination")
    return <AddDestination {...common} suggestion={offHost} onAdded={onDestination} />;
  if (form === "channel") return <ChannelDialog {...common} saved={null} />;
  return <SettingsDialog {...common} start={dc} part={form} turnsOn={isGap} />;
}
