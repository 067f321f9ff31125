"use client";

import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DatacenterAction } from "#core/monitoring/datacenters/contract.ts";
import { useDatacenterActions } from "./use-datacenter-actions.tsx";

export const actionButtonLooks = {
  primary: { variant: "primary" },
  default: { variant: "default" },
  small: { variant: "default", size: "xs" },
  link: { variant: "link", size: "xs" },
} as const;

type Props = { action: DatacenterAction; dc: Datacenter; look: keyof typeof actionButtonLooks };

/** A button for an action that the server offers. */
export function ActionButton({ action, dc, look }: Props) {
  const { toActionBehavior, isPlanning, dialogs } = useDatacenterActions(dc);
  const { permission, icon: Picture, run } = toActionBehavior(action);
  return (
    <>
      <GuardedButton
        {...actionButtonLooks[look]}
        {...run}
        permission={permission}
        scopes={[dc]}
        leftSection={look !== "link" && Picture !== undefined && <Picture aria-hidden />}
        loading={isPlanning}
      >
        {action.label}
      </GuardedButton>
      {dialogs}
    </>
  );
}
