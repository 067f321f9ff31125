"use client";
import { lazy } from "react";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import type { DialogController } from "#app/_ui/dialogs/use-dialog.ts";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { AddDestination } from "./later.ts";

const DestinationDialog = lazy(() =>
  import("./destination-dialog.tsx").then((module) => ({ default: module.DestinationDialog })),
);
const ConfirmLocationDialog = lazy(() =>
  import("./confirm-location-dialog.tsx").then((module) => ({ default: module.ConfirmLocationDialog })),
);
const CopyOlderDialog = lazy(() =>
  import("./copy-older-dialog.tsx").then((module) => ({ default: module.CopyOlderDialog })),
);
const DatabaseDialog = lazy(() =>
  import("./database-dialog.tsx").then((module) => ({ default: module.DatabaseDialog })),
);
const EncryptDialog = lazy(() =>
  import("./encrypt-dialog.tsx").then((module) => ({ default: module.EncryptDialog })),
);
const RemoveDestinationDialog = lazy(() =>
  import("./remove-destination-dialog.tsx").then((module) => ({ default: module.RemoveDestinationDialog })),
);

export type DestinationDialogName = "confirm" | "database" | "edit" | "encrypt" | "older" | "remove";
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
          case "remove":
            return <RemoveDestinationDialog destination={request.destination} {...common} />;
          default:
            return request satisfies never;
        }
      }}
    </DialogSlot>
  );
}
