"use client";

import { Button } from "@mantine/core";
import { IconArrowBackUp, IconCamera, IconRestore } from "@tabler/icons-react";
import { lazy } from "react";
import { withoutTokens } from "#app/_client/without-tokens.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { sayFailed } from "#app/_ui/status/say-failed.ts";
import { openTake } from "#app/(console)/snapshots/index.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { DatacenterAction } from "#core/monitoring/datacenters/contract.ts";
import { useLeftOutTokens } from "../_lib/left-out-tokens.tsx";
import { usePlan } from "../_lib/use-plan.ts";

const IntendedDialog = lazy(() =>
  import("./intended-dialog.tsx").then((module) => ({ default: module.IntendedDialog })),
);
const DismissDialog = lazy(() =>
  import("./dismiss-dialog.tsx").then((module) => ({ default: module.DismissDialog })),
);

export const looks = {
  primary: { variant: "primary" },
  default: { variant: "default" },
  small: { variant: "default", size: "xs" },
  link: { variant: "link", size: "xs" },
} as const;

type Props<Kind = DatacenterAction["kind"]> = {
  action: Extract<DatacenterAction, { kind: Kind }>;
  dc: Datacenter;
  look: keyof typeof looks;
};

/** A button for an action that the server offers. It needs a `TakeHost` on its page. */
export function ActionButton({ action, ...rest }: Props) {
  const { dc, look } = rest;
  const common = { ...looks[look], scopes: [dc], children: action.label };
  switch (action.kind) {
    case "link":
      return (
        <Button {...looks[look]} component={Link} href={action.href}>
          {action.label}
        </Button>
      );
    case "take":
      return (
        <GuardedButton
          {...common}
          permission="snapshot.take"
          leftSection={look !== "link" && <IconCamera aria-hidden />}
          onClick={() => openTake({ ...dc, mode: action.mode })}
        />
      );
    case "restoreAll":
      return (
        <GuardedButton
          {...common}
          permission="restore.run"
          leftSection={look !== "link" && <IconRestore aria-hidden />}
          href={`/restores/new?snapshot=${encodeURIComponent(action.snapshotId)}`}
        />
      );
    case "restorePart":
      return <PartButton action={action} {...rest} />;
    case "intended":
    case "dismiss":
      return <ConfirmButton action={action} {...rest} />;
    default:
      return action satisfies never;
  }
}

export const failing = (title: string) => ({ onError: sayFailed(title) });

function PartButton({ action, dc, look }: Props<"restorePart">) {
  const { label, snapshotId } = action;
  const plan = usePlan();
  const selections = withoutTokens(action.selections, useLeftOutTokens().accessorIds);
  return (
    <GuardedButton
      {...looks[look]}
      permission="restore.run"
      scopes={[dc]}
      leftSection={look !== "link" && <IconArrowBackUp aria-hidden />}
      loading={plan.isPending}
      onClick={() => plan.mutate({ ...dc, snapshotId, selections }, failing("Could not create the plan"))}
    >
      {label}
    </GuardedButton>
  );
}

/** The dialog keeps the losses or the snapshot that the user saw, even if the next check finds others. */
function ConfirmButton({ action, dc, look }: Props<"intended" | "dismiss">) {
  const dialog = useDialog<typeof action>();
  return (
    <>
      <GuardedButton
        {...looks[look]}
        permission={action.kind === "dismiss" ? "restore.run" : "schedule.manage"}
        scopes={[dc]}
        onClick={() => dialog.open(action)}
      >
        {action.label}
      </GuardedButton>
      <DialogSlot dialog={dialog}>
        {(common, seen) =>
          seen.kind === "dismiss" ? (
            <DismissDialog {...common} snapshotId={seen.snapshotId} dc={dc} />
          ) : (
            <IntendedDialog {...common} action={seen} dc={dc} />
          )
        }
      </DialogSlot>
    </>
  );
}
