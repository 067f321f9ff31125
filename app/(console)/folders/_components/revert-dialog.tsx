"use client";

import { Button, Checkbox } from "@mantine/core";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { FormDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { ActionForm } from "#app/_ui/dialogs/action-form.tsx";
import { ModalFooter } from "#app/_ui/dialogs/modal-footer.tsx";
import { ReasonField, validateReason } from "#app/_ui/restores/reason-field.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { FolderRevert } from "#core/restore/folders/contract.ts";
import { revertRequestEndTexts } from "#core/restore/folders/names.ts";
import { countWrites } from "#core/restore/partial/names.ts";
import { applyRevert } from "../actions.ts";
import { revertQuery } from "../queries.ts";
import { RevertPlan } from "./revert-plan.tsx";
import { RevertResult } from "./revert-result.tsx";

type Props = { id: string; onClose: () => void };

/** The plan arrives after the dialog has chosen what to focus. */
const focusReason = (field: HTMLElement | null): void => field?.querySelector("textarea")?.focus();

/** A revert from its plan to its result. The address has its ID, so a reload shows a waiting request again. */
export function RevertDialog({ id, onClose }: Props) {
  const client = useQueryClient();
  const { data: revert, error } = useQuery(revertQuery(id));
  const hasWritten = revert !== undefined && ["applied", "partial", "interrupted"].includes(revert.state);
  useEffect(() => {
    if (hasWritten) void client.invalidateQueries({ queryKey: ["snapshots"] });
  }, [client, hasWritten]);
  const canApply =
    revert?.state === "planned" && revert.requestState !== "waiting" && countWrites(revert.counts) > 0;
  return (
    <FormDialog
      opened
      onClose={onClose}
      size={600}
      title={revert?.change ? "Undo only this change" : "Put this folder back"}
    >
      {canApply ? (
        <RevertForm revert={revert} onClose={onClose} />
      ) : (
        <>
          <div className="stack">
            {error !== null && <ErrorNote title="Could not load the revert." error={error} />}
            {revert === undefined ? (
              error === null && <Note tone="run">Loading…</Note>
            ) : (
              <RevertResult revert={revert} />
            )}
          </div>
          <ModalFooter>
            <Button onClick={onClose}>Close</Button>
          </ModalFooter>
        </>
      )}
    </FormDialog>
  );
}

function RevertForm({ revert, onClose }: { revert: FolderRevert; onClose: () => void }) {
  const { id, counts, approvalText, refusalText, requestState } = revert;
  const [reason, setReason] = useState("");
  const [isAccepted, setIsAccepted] = useState(false);
  const apply = useActionAndRefresh(applyRevert);
  return (
    <ActionForm
      act={apply}
      onAct={() => apply.mutate({ id, reason, accepted: isAccepted ? ["reverted"] : [] })}
      onClose={onClose}
      danger={approvalText === null}
      verb={
        approvalText === null
          ? `Revert ${formatCountWithNoun(countWrites(counts), "key")}`
          : "Request approval"
      }
      failed={approvalText === null ? "Could not start the revert." : "Could not request approval."}
      blocked={refusalText !== null && !isAccepted ? "Confirm the warning first." : validateReason(reason)}
    >
      {(requestState === "declined" || requestState === "expired") && (
        <Note tone="warn" role="status" title={revertRequestEndTexts[requestState]}>
          Nothing was written.
        </Note>
      )}
      <RevertPlan revert={revert} />
      {refusalText !== null && (
        <>
          <Note tone="warn" title="This can bring back changes that were already reverted.">
            They were reverted after this snapshot was taken. To leave them out, put the folder back to an
            earlier step, or undo only one change.
          </Note>
          <Checkbox
            label="I want to bring the reverted changes back"
            checked={isAccepted}
            onChange={(event) => setIsAccepted(event.currentTarget.checked)}
          />
        </>
      )}
      {approvalText !== null && <Note>{approvalText}</Note>}
      <div ref={focusReason}>
        <ReasonField value={reason} onChange={setReason} />
      </div>
    </ActionForm>
  );
}
