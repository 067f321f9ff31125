"use client";

import { type ReactNode, useState } from "react";
import type { ActionResult } from "#app/_client/action-result.ts";
import { useAction } from "#app/_client/use-action.ts";
import { SecretInput } from "#app/_ui/controls/secret-input.tsx";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";

type Props = {
  id: string;
  act: (input: { id: string; token?: string }) => Promise<ActionResult<unknown>>;
  title: string;
  verb: string;
  failed: string;
  opened: boolean;
  onClose: () => void;
  /** The explanation of the action. */
  children: ReactNode;
};

/** The restore may have removed the cluster's token, so the user can give another one for this action. */
export function TokenActionDialog({ id, act, children, ...common }: Props) {
  const [token, setToken] = useState("");
  const run = useAction(act, common.onClose);
  return (
    <ActionDialog
      {...common}
      act={run}
      onAct={() => run.mutate({ id, ...(token.trim() === "" ? {} : { token: token.trim() }) })}
    >
      <p className="t2">{children}</p>
      <OneTimeToken
        description="Only needed if the cluster's saved token no longer works. Never stored."
        value={token}
        onChange={setToken}
      />
    </ActionDialog>
  );
}

type TokenProps = { description: string; value: string; onChange: (value: string) => void };

export function OneTimeToken({ onChange, ...field }: TokenProps) {
  return (
    <SecretInput
      {...field}
      label="ACL token"
      visibilityToggleButtonProps={{ "aria-label": "Show ACL token", tabIndex: 0 }}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  );
}
