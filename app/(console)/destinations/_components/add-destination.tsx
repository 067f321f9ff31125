"use client";
import { useState } from "react";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { createFailureToastHandler } from "#app/_ui/status/failure-toast.ts";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { copyOlder } from "../actions.ts";
import { DestinationDialog, type DestinationSuggestion } from "./destination-dialog.tsx";
import { type EnableDestinationAction, EncryptDialog } from "./encrypt-dialog.tsx";

type Props = {
  suggestion?: DestinationSuggestion;
  opened: boolean;
  onClose: () => void;
  /** The caller should test it: the form's own test was without encryption, and the user may have skipped it. */
  onAdded: (id: string) => void;
};

/** Adds a destination: its form, its recovery kit if it is encrypted, and a copy of the latest snapshots. */
export function AddDestination({ suggestion, onAdded, ...common }: Props) {
  const [unencrypted, setUnencrypted] = useState<{
    destination: Destination;
    enable: EnableDestinationAction;
  } | null>(null);
  const closeAndCopyLatestSnapshot = ({ id }: Destination) => {
    common.onClose();
    awaitActionData(copyOlder({ id, onlyLatest: true })).catch(
      createFailureToastHandler("Could not copy the latest snapshot"),
    );
    onAdded(id);
  };
  if (unencrypted !== null) {
    const { destination, enable } = unencrypted;
    return (
      <EncryptDialog
        {...common}
        destination={destination}
        first={{ enable, onDone: () => closeAndCopyLatestSnapshot(destination) }}
      />
    );
  }
  return (
    <DestinationDialog
      {...common}
      saved={null}
      suggestion={suggestion}
      onAdded={(destination, enable) =>
        enable === null ? closeAndCopyLatestSnapshot(destination) : setUnencrypted({ destination, enable })
      }
    />
  );
}
