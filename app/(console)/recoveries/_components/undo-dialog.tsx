"use client";

import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { OneOffTokenField } from "#app/_ui/controls/one-off-token-field.tsx";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { ReasonField, validateReason } from "#app/_ui/restores/reason-field.tsx";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import { formatUndoSentence } from "../_lib/partial-restore-text.ts";
import { undoPartialRestore } from "../actions.ts";

type Props = DialogProps & { row: PartialRestore };

export function UndoDialog({ row, ...common }: Props) {
  const [reason, setReason] = useState("");
  const [token, setToken] = useState("");
  const undo = useActionAndRefresh(undoPartialRestore, common.onClose);
  return (
    <ActionDialog
      {...common}
      danger
      title={formatUndoSentence(row)}
      act={undo}
      verb={formatUndoSentence(row)}
      failed="Could not undo the restore."
      blocked={validateReason(reason)}
      onAct={() => undo.mutate({ id: row.id, reason: reason.trim(), token: token || undefined })}
    >
      <p>
        Snapkeep deletes the keys and records that the restore created, and brings back what it overwrote or
        deleted. Anything changed since the restore is skipped and listed.
      </p>
      <ReasonField value={reason} onChange={setReason} />
      <OneOffTokenField dc={row} value={token} onChange={setToken} purpose="this action" />
    </ActionDialog>
  );
}
