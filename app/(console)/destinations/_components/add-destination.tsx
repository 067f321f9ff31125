"use client";
import { Checkbox } from "@mantine/core";
import { useState } from "react";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { createFailureToastHandler } from "#app/_ui/status/failure-toast.ts";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { copyOlder } from "../actions.ts";
import { DestinationDialog, type DestinationSuggestion } from "./destination-dialog.tsx";
import { type EnableDestinationAction, EncryptDialog } from "./encrypt-dialog.tsx";

type Props = DialogProps & {
  suggestion?: DestinationSuggestion;
  /** The caller should test it: the form's own test was without encryption, and the user may have skipped it. */
  onAdded: (id: string) => void;
};

/** Adds a destination: its form, its recovery kit if it is encrypted, and copies of the existing snapshots or only the latest ones. */
export function AddDestination({ suggestion, onAdded, ...common }: Props) {
  const [unencrypted, setUnencrypted] = useState<{
    destination: Destination;
    enable: EnableDestinationAction;
  } | null>(null);
  const [copiesExisting, setCopiesExisting] = useState(true);
  const closeAndCopy = ({ id }: Destination) => {
    common.onClose();
    awaitActionData(copyOlder({ id, onlyLatest: !copiesExisting })).catch(
      createFailureToastHandler("Could not copy the existing snapshots"),
    );
    onAdded(id);
  };
  if (unencrypted !== null) {
    const { destination, enable } = unencrypted;
    return (
      <EncryptDialog
        {...common}
        destination={destination}
        first={{ enable, onDone: () => closeAndCopy(destination) }}
      />
    );
  }
  return (
    <DestinationDialog
      {...common}
      saved={null}
      suggestion={suggestion}
      onAdded={(destination, enable) =>
        enable === null ? closeAndCopy(destination) : setUnencrypted({ destination, enable })
      }
    >
      <Checkbox
        label="Also copy the existing snapshots"
        checked={copiesExisting}
        onChange={(event) => setCopiesExisting(event.currentTarget.checked)}
      />
    </DestinationDialog>
  );
}
