"use client";

import { type ReactNode, useState } from "react";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { SecretInput } from "#app/_ui/controls/secret-input.tsx";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { SaveTokenCheckbox } from "./save-token-checkbox.tsx";
import { useClusterForTokenChange } from "./use-token-cluster.ts";

type Props = DialogProps & {
  id: string;
  act: (input: { id: string; token?: string; saveToken?: boolean }) => Promise<ActionResult<unknown>>;
  /** The cluster whose token the action can replace with the typed one. */
  savesFor?: string | null;
  title: string;
  verb: string;
  failed: string;
  /** The explanation of the action. */
  children: ReactNode;
  note?: ReactNode;
};

/** The restore may have removed the cluster's token, so the user can give another one for this action. */
export function TokenActionDialog({ id, act, savesFor, children, note, ...common }: Props) {
  const [token, setToken] = useState("");
  const [isSaveChosen, setSaveChosen] = useState(false);
  const { maySaveToken } = useClusterForTokenChange(savesFor ?? null);
  const saveToken = isSaveChosen && maySaveToken;
  const run = useActionAndRefresh(act, common.onClose);
  return (
    <ActionDialog
      {...common}
      act={run}
      onAct={() =>
        run.mutate({
          id,
          ...(token.trim() === "" ? {} : { token: token.trim(), ...(saveToken && { saveToken }) }),
        })
      }
    >
      <p className="t2">{children}</p>
      {note}
      <OneTimeToken
        description={`Only needed if the cluster's saved token no longer works.${saveToken ? "" : " It isn't stored."}`}
        value={token}
        onChange={setToken}
      />
      {savesFor && <SaveTokenCheckbox clusterId={savesFor} isOn={saveToken} onChange={setSaveChosen} />}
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
