"use client";

import { useState } from "react";
import { TokenField } from "#app/_ui/controls/token-field.tsx";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";

type Props = { opened: boolean; onClose: () => void; onUse: (token: string) => void };

/** The token stays in the page until the plan is created. */
export function PlanTokenDialog({ opened, onClose, onUse }: Props) {
  const [token, setToken] = useState("");
  return (
    <ActionDialog
      opened={opened}
      onClose={onClose}
      title="Use a different ACL token"
      verb="Use token"
      failed="Could not use the token."
      act={{ isPending: false, error: null }}
      onAct={() => {
        onUse(token.trim());
        onClose();
      }}
    >
      <TokenField value={token} onChange={setToken} purpose="this plan" />
    </ActionDialog>
  );
}
