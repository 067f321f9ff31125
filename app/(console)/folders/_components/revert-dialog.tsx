"use client";

import { Button, Checkbox } from "@mantine/core";
import { keepPreviousData, useQuery, useQueryClient } from "@tanstack/react-query";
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
import { useKeyChoice, useReplan } from "../_lib/use-key-choice.ts";
import { applyRevert } from "../actions.ts";
import { revertQuery } from "../queries.ts";
import { RevertPlan } from "./revert-plan.tsx";
import { RevertResult } from "./revert-result.tsx";

type Props = { id: string; onPlan: (id: string) => void; onClose: () => void };

/** The plan arrives after the dialog has chosen what to focus. */
const focusReason = (field: HTMLElement | null): void => field?.querySelector("textarea")?.focus();

const isOpen = ({ state, requestState }: FolderRevert): boolean =>
  state === "planned" && requestState !== "waiting";

/** A revert from its plan to its result. The address has its ID, so a reload shows a waiting request again. */
export function RevertDialog({ id, onPlan, onClose }: Props) {
  const client = useQueryClient();
  const { data: revert, error } = useQuery({ ...revertQuery(id), placeholderData: keepPreviousData });
  const [firstPlan, setFirstPlan] = useState<FolderRevert | null>(null);
  if (firstPlan === null && revert !== undefined && isOpen(revert) && countWrites(revert.counts) > 0)
    setFirstPlan(revert);
  const hasWritten = revert !== undefined && ["applied", "partial", "interrupted"].includes(revert.state);
  useEffect(() => {
    if (hasWritten) void client.invalidateQueries({ queryKey: ["snapshots"] });
  }, [client, hasWritten]);
  const replan = useReplan(onPlan);
  const isAllLeftOut = revert !== undefined && isOpen(revert) && revert.leftOut.count > 0;
  return (
    <FormDialog
      opened
      onClose={onClose}
      size={640}
      title={revert?.change ? "Undo only this change" : "Revert this folder"}
    >
      {firstPlan !== null && revert !== undefined && (isOpen(revert) || revert.state === "planning") ? (
        <RevertForm {...{ id, firstPlan, revert, onPlan, onClose }} />
      ) : (
        <>
          <div className="stack gap16">
            <ErrorNote title="Could not load the revert." error={error} />
            {revert === undefined ? (
              error === null && <Note tone="run">Loading…</Note>
            ) : (
              <RevertResult revert={revert} offeredRows={firstPlan?.rows ?? []} />
            )}
            <ErrorNote title="Could not create the plan." error={replan.error} />
          </div>
          <ModalFooter>
            <Button onClick={onClose}>Close</Button>
            {isAllLeftOut && (
              <Button
                loading={replan.isPending}
                onClick={() => replan.create({ ...revert, only: null, change: null })}
              >
                Revert the folder to before this change…
              </Button>
            )}
          </ModalFooter>
        </>
      )}
    </FormDialog>
  );
}

function RevertForm({
  id,
  firstPlan,
  revert,
  onPlan,
  onClose,
}: Props & Record<"firstPlan" | "revert", FolderRevert>) {
  const [reason, setReason] = useState("");
  const [isAllAccepted, setIsAllAccepted] = useState(false);
  const apply = useActionAndRefresh(applyRevert);
  const choice = useKeyChoice(firstPlan, revert, id, onPlan);
  const { counts, approvalText, refusalText, requestState, restoredSince, decline } = choice.plan;
  const hasAcceptBox =
    restoredSince !== null &&
    (choice.onTick === null || (refusalText !== null && restoredSince.writeCount === 0));
  const isAccepted = hasAcceptBox
    ? isAllAccepted
    : choice.rows.some((row) => row.isRestoredSince && choice.isTicked(row));
  const writeCount = countWrites(counts) - (isAccepted ? 0 : (restoredSince?.writeCount ?? 0));
  const restoredSinceText = (restoredSince ?? firstPlan.restoredSince)?.text;
  const obstacles = [
    choice.obstacle,
    refusalText !== null && !isAccepted && "Confirm the warning first",
    writeCount === 0 && "There is nothing to write",
  ];
  return (
    <ActionForm
      act={apply}
      onAct={() => apply.mutate({ id: choice.plan.id, reason, accepted: isAccepted ? ["reverted"] : [] })}
      onClose={onClose}
      danger={approvalText === null}
      verb={approvalText === null ? `Revert ${formatCountWithNoun(writeCount, "key")}` : "Request approval"}
      failed={approvalText === null ? "Could not start the revert." : "Could not request approval."}
      blocked={obstacles.find(Boolean) || validateReason(reason)}
    >
      {(requestState === "declined" || requestState === "expired") && (
        <Note
          tone="warn"
          role="status"
          title={decline ? `${decline.byName} declined your request.` : revertRequestEndTexts[requestState]}
        >
          {decline?.reason && `“${decline.reason}” `}Nothing was written.
        </Note>
      )}
      <RevertPlan revert={choice.plan} writeCount={writeCount} choice={choice} />
      <ErrorNote title="Could not create the plan." error={choice.error} />
      {restoredSinceText !== undefined && (
        <Note tone="warn" title="Someone has gone back past this snapshot.">
          {restoredSinceText} These keys are only written if you select them.
        </Note>
      )}
      {hasAcceptBox && (
        <Checkbox
          label="Also write the keys that were restored since"
          checked={isAllAccepted}
          onChange={(event) => setIsAllAccepted(event.currentTarget.checked)}
        />
      )}
      {approvalText !== null && <Note>{approvalText}</Note>}
      <div ref={focusReason}>
        <ReasonField value={reason} onChange={setReason} />
      </div>
    </ActionForm>
  );
}
