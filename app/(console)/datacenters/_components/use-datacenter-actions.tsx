"use client";

import { type Icon, IconArrowBackUp, IconCamera, IconRestore } from "@tabler/icons-react";
import { withoutTokens } from "#app/_client/without-tokens.ts";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { createFailureToastHandler } from "#app/_ui/status/failure-toast.ts";
import { openTakeDialog } from "#app/(console)/snapshots/index.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DatacenterAction } from "#core/monitoring/datacenters/contract.ts";
import { useLeftOutTokens } from "../_lib/left-out-tokens.tsx";
import { usePlanAndOpenPartialRestore } from "../_lib/use-plan-partial-restore.ts";

const IntendedDeletionDialog = lazyDialog(
  () => import("./intended-deletion-dialog.tsx"),
  "IntendedDeletionDialog",
);
const DismissOfferDialog = lazyDialog(() => import("./dismiss-offer-dialog.tsx"), "DismissOfferDialog");

/** What an action needs and does, as a button or in a menu. */
export type DatacenterActionBehavior = {
  permission: Permission;
  icon?: Icon;
  run: { href: string } | { onClick: () => void };
};

export const withFailureToast = (title: string) => ({ onError: createFailureToastHandler(title) });

/** Runs the actions that the server offers. The caller renders `dialogs`, and its page needs a `TakeHost`. */
export function useDatacenterActions(dc: Datacenter) {
  const plan = usePlanAndOpenPartialRestore();
  const leftOutTokens = useLeftOutTokens().accessorIds;
  // The dialog keeps the losses or the snapshot that the user saw, even if the next check finds others.
  const dialog = useDialog<Extract<DatacenterAction, { kind: "intended" | "dismiss" }>>();

  function toActionBehavior(action: DatacenterAction): DatacenterActionBehavior {
    switch (action.kind) {
      case "link":
        return { permission: "snapshot.read", run: { href: action.href } };
      case "take": {
        const onClick = () => openTakeDialog({ ...dc, mode: action.mode });
        return { permission: "snapshot.take", icon: IconCamera, run: { onClick } };
      }
      case "restoreAll": {
        const href = `/restores/new?snapshot=${encodeURIComponent(action.snapshotId)}`;
        return { permission: "restore.run", icon: IconRestore, run: { href } };
      }
      case "restorePart": {
        const selections = withoutTokens(action.selections, leftOutTokens);
        const onClick = () =>
          plan.mutate(
            { ...dc, snapshotId: action.snapshotId, selections },
            withFailureToast("Could not create the plan"),
          );
        return { permission: "restore.run", icon: IconArrowBackUp, run: { onClick } };
      }
      case "intended":
        return { permission: "schedule.manage", run: { onClick: () => dialog.open(action) } };
      case "dismiss":
        return { permission: "restore.run", run: { onClick: () => dialog.open(action) } };
      default:
        return action satisfies never;
    }
  }

  const dialogs = (
    <DialogSlot dialog={dialog}>
      {(common, openedAction) =>
        openedAction.kind === "dismiss" ? (
          <DismissOfferDialog
            {...common}
            snapshotId={openedAction.snapshotId}
            isKept={openedAction.isKept}
            dc={dc}
          />
        ) : (
          <IntendedDeletionDialog {...common} action={openedAction} dc={dc} />
        )
      }
    </DialogSlot>
  );
  return { toActionBehavior, isPlanning: plan.isPending, dialogs };
}
