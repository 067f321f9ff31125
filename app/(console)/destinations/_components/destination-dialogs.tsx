"use client";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import type { DialogController } from "#app/_ui/dialogs/use-dialog.ts";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { AddDestination } from "./later.ts";

const DestinationDialog = lazyDialog(() => import("./destination-dialog.tsx"), "DestinationDialog");
const ConfirmLocationDialog = lazyDialog(
  () => import("./confirm-location-dialog.tsx"),
  "ConfirmLocationDialog",
);
const CopyOlderDialog = lazyDialog(() => import("./copy-older-dialog.tsx"), "CopyOlderDialog");
const DatabaseDialog = lazyDialog(() => import("./database-dialog.tsx"), "DatabaseDialog");
const EncryptDialog = lazyDialog(() => import("./encrypt-dialog.tsx"), "EncryptDialog");
const LeaveUnencryptedDialog = lazyDialog(
  () => import("./leave-unencrypted-dialog.tsx"),
  "LeaveUnencryptedDialog",
);
const RemoveDestinationDialog = lazyDialog(
  () => import("./remove-destination-dialog.tsx"),
  "RemoveDestinationDialog",
);

export type DestinationDialogName =
  "confirm" | "database" | "edit" | "encrypt" | "older" | "remove" | "unencrypted";
export type OpenDestinationDialog = { act: "add" } | { act: DestinationDialogName; destination: Destination };

/** The dialogs of the page, each loaded when opened. */
export function DestinationDialogs({
  dialog,
  onAdded,
}: {
  dialog: DialogController<OpenDestinationDialog>;
  onAdded: (id: string) => void;
}) {
  return (
    <DialogSlot dialog={dialog}>
      {(common, request) => {
        switch (request.act) {
          case "add":
            return <AddDestination onAdded={onAdded} {...common} />;
          case "database":
            return <DatabaseDialog destination={request.destination} {...common} />;
          case "edit":
            return <DestinationDialog saved={request.destination} {...common} />;
          case "older":
            return <CopyOlderDialog destination={request.destination} {...common} />;
          case "confirm":
            return <ConfirmLocationDialog destination={request.destination} {...common} />;
          case "encrypt":
            return <EncryptDialog destination={request.destination} {...common} />;
          case "unencrypted":
            return <LeaveUnencryptedDialog destination={request.destination} {...common} />;
          case "remove":
            return <RemoveDestinationDialog destination={request.destination} {...common} />;
          default:
            return request satisfies never;
        }
      }}
    </DialogSlot>
  );
}
