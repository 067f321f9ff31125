"use client";
import { Button, Modal } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { endReauthentication } from "#app/_client/session/confirmation.ts";
import { ModalFooter } from "#app/_ui/dialogs/modal-footer.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { getConfirmation } from "./actions.ts";
import { ConfirmationMethods } from "./confirmation-methods.tsx";

export function ConfirmDialog({ onClose }: { onClose: () => void }) {
  // Read once for each opening, so that it stays the user who began the action.
  const { data, error } = useQuery({
    queryKey: ["confirmation"],
    queryFn: () => awaitActionData(getConfirmation({})),
    staleTime: "static",
    gcTime: 0,
  });
  // The dialog gives the focus to a field only if it has one from the start.
  if (data === undefined && error === null) return null;
  return (
    <Modal
      opened
      onClose={onClose}
      title="Confirm your identity"
      size={420}
      zIndex={350}
      closeOnClickOutside={false}
    >
      <div className="stack gap16">
        <p className="t2">
          This action requires a recent sign-in. It continues after you confirm your identity.
        </p>
        {data === undefined ? (
          <ErrorNote title="Could not load your sign-in methods." error={error} />
        ) : (
          <ConfirmationMethods ways={data} onConfirmed={() => endReauthentication(true)} />
        )}
      </div>
      <ModalFooter hint="Your input is kept.">
        <Button onClick={onClose}>Cancel</Button>
      </ModalFooter>
    </Modal>
  );
}
