"use client";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { RemoveDialog } from "#app/_ui/dialogs/remove-dialog.tsx";
import type { ChannelView } from "#core/monitoring/alerts/contract.ts";
import { removeChannel } from "../actions.ts";

type Props = DialogProps & { channel: ChannelView };

export function RemoveChannelDialog({ channel, ...common }: Props) {
  return (
    <RemoveDialog what={channel.name} remove={() => removeChannel({ id: channel.id })} {...common}>
      It stops receiving alerts, and its settings are deleted.
    </RemoveDialog>
  );
}
