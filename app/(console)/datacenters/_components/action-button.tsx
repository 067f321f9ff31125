"use client";

import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import type { Datacenter } from "#core/kernel/scope.ts";
import type { DatacenterAction } from "#core/monitoring/datacenters/contract.ts";
import { useActions } from "./use-actions.tsx";

export const looks = {
  primary: { variant: "primary" },
  default: { variant: "default" },
  small: { variant: "default", size: "xs" },
  link: { variant: "link", size: "xs" },
} as const;

type Props = { action: DatacenterAction; dc: Datacenter; look: keyof typeof looks };

/** A button for an action that the server offers. */
export function ActionButton({ action, dc, look }: Props) {
  const { resolveEffect, isPlanning, dialogs } = useActions(dc);
  const { permission, icon: Picture, run } = resolveEffect(action);
  return (
    <>
      <GuardedButton
        {...looks[look]}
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
