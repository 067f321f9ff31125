"use client";

import { Checkbox } from "@mantine/core";
import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { ReasonField, validateReason } from "#app/_ui/restores/reason-field.tsx";
import { showToast } from "#app/_ui/status/toast.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DatacenterAction, MarkChoice } from "#core/monitoring/datacenters/contract.ts";
import { markIntended } from "../actions.ts";
import css from "./intended-deletion-dialog.module.css";

type Props = DialogProps & {
  action: Extract<DatacenterAction, { kind: "intended" }>;
  dc: Datacenter;
};

const toChoiceValue = ({ kind, path, isLoose }: MarkChoice): string => `${kind} ${isLoose} ${path}`;

function toChosenInput(chosen: readonly MarkChoice[]) {
  const listPaths = (areLoose: boolean) =>
    chosen
      .filter(({ isLoose }) => isLoose === areLoose)
      .map(({ path }) => path)
      .filter((path) => path !== null);
  const paths = listPaths(false);
  const looseKeysIn = listPaths(true);
  const kinds = chosen.filter(({ path }) => path === null).map(({ kind }) => kind);
  return {
    ...(paths.length > 0 && { paths }),
    ...(looseKeysIn.length > 0 && { looseKeysIn }),
    ...(kinds.length > 0 && { kinds }),
  };
}

function ChoiceLabel({ path, isLoose, what }: MarkChoice) {
  if (path === null) return what;
  if (path === "") return `Outside of any folder (${what})`;
  return (
    <>
      {isLoose && "Directly in "}
      <span className="mono">{path}</span> ({what})
    </>
  );
}

/** Ends the warning about records that were removed on purpose. Nothing is preselected, because folders can have different owners. */
export function IntendedDeletionDialog({ action: { id, count, what, choices }, dc, ...common }: Props) {
  const [reason, setReason] = useState("");
  const [values, setValues] = useState<string[]>([]);
  const chosen = choices.filter((choice) => values.includes(toChoiceValue(choice)));
  const hasChoices = choices.length > 0;
  const isAllChosen = chosen.length === choices.length;
  const mark = useActionAndRefresh(markIntended, ({ waiting }) => {
    common.onClose();
    if (waiting) showToast({ tone: "warn", title: "Someone else must approve this first." });
  });
  return (
    <ActionDialog
      {...common}
      title={`Mark this deletion in ${formatDatacenterLabel(dc)} as intended`}
      act={mark}
      verb="Mark as intended"
      failed="Could not mark the loss as intended."
      blocked={
        hasChoices && chosen.length === 0 ? "Select what was deleted on purpose" : validateReason(reason)
      }
      onAct={() =>
        mark.mutate({
          id,
          reason: reason.trim(),
          ...(count === null ? {} : { count }),
          ...(!isAllChosen && toChosenInput(chosen)),
        })
      }
    >
      <p className="t2">
        Confirm that the deletion of {hasChoices ? "what you select" : what} was intended, and that any values
        written since are right. Snapkeep then stops alerting on it
        {hasChoices && ", and keeps reporting the rest"}. Nothing changes in Consul. The last snapshot with
        these records is kept for up to 30 more days.
      </p>
      {hasChoices && (
        <fieldset className={css.choices} aria-label="Deleted on purpose">
          {choices.length > 2 && (
            <Checkbox
              label="Everything below"
              checked={isAllChosen}
              indeterminate={chosen.length > 0 && !isAllChosen}
              onChange={() => setValues(isAllChosen ? [] : choices.map(toChoiceValue))}
            />
          )}
          {choices.map((choice) => {
            const value = toChoiceValue(choice);
            return (
              <Checkbox
                key={value}
                label={<ChoiceLabel {...choice} />}
                checked={values.includes(value)}
                onChange={({ currentTarget: { checked } }) =>
                  setValues(checked ? [...values, value] : values.filter((other) => other !== value))
                }
              />
            );
          })}
        </fieldset>
      )}
      <ReasonField value={reason} onChange={setReason} />
    </ActionDialog>
  );
}
