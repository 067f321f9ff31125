"use client";

import { useState } from "react";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { SecretInput } from "#app/_ui/controls/secret-input.tsx";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import type { TokenCheck } from "#core/restore/full/contract.ts";
import { checkToken } from "../../actions.ts";

type Props = DialogProps & {
  preflightId: string;
  onFound: ((token: string) => void) | undefined;
};

/** Checks in the archive whether a token will work after the restore. If so, the form gets it. */
export function TokenCheckDialog({ preflightId, onFound, ...common }: Props) {
  const [token, setToken] = useState("");
  // The check changes nothing, so the page's data isn't reloaded.
  const check = useAction({
    gcTime: 0,
    mutationFn: (secret: string) => awaitActionData(checkToken({ id: preflightId, token: secret })),
    onSuccess: ({ inSnapshot, isManagement }, secret) => {
      if (inSnapshot) onFound?.(secret);
      // Any other answer is a warning, which the user has to read.
      if (isManagement) common.onClose();
    },
  });
  return (
    <ActionDialog
      {...common}
      title="Check token"
      act={check}
      onAct={() => check.mutate(token.trim())}
      verb="Check"
      failed="Could not check the token."
      blocked={token.trim() === "" ? "Enter a token" : null}
    >
      <SecretInput
        label="ACL token"
        description="Snapkeep checks whether the snapshot contains this SecretID. If so, Snapkeep uses it to verify the result of the restore."
        data-autofocus
        value={token}
        visibilityToggleButtonProps={{ "aria-label": "Show ACL token", tabIndex: 0 }}
        onChange={(event) => {
          check.reset();
          setToken(event.currentTarget.value);
        }}
      />
      {check.data !== undefined && <Answer check={check.data} />}
    </ActionDialog>
  );
}

function Answer({ check }: { check: TokenCheck }) {
  return (
    <Note tone={check.inSnapshot && check.isManagement ? "good" : "warn"} role="status" title={check.text}>
      {check.accessorId !== null && (
        <>
          AccessorID <span className="mono">{check.accessorId}</span>
        </>
      )}
    </Note>
  );
}
