"use client";

import { Button } from "@mantine/core";
import type { MouseEvent, ReactNode } from "react";
import { pickFormError } from "#app/_client/forms/field-errors.ts";
import { ErrorNote } from "../status/error-panel.tsx";
import { ModalFooter } from "./modal-footer.tsx";

export type ActionFormProps = {
  /** The result of `useActionAndRefresh`. */
  act: { isPending: boolean; error: unknown };
  onAct: () => void;
  onClose: () => void;
  /** The label of the button. */
  verb: string;
  /** The title of an error: "Could not save the schedule." */
  failed: string;
  hint?: ReactNode;
  /** The reason why the button is disabled, shown in the footer. */
  blocked?: string | null;
  /** Fields that show their own error (`fieldErrors`). */
  fields?: readonly string[];
  /** For actions that can't be undone: Enter doesn't trigger them, and the focus starts on Cancel. */
  danger?: boolean;
  children: ReactNode;
};

const firstField =
  ":is(input, textarea, select, button[aria-haspopup]):not(:disabled, [hidden], [type=radio]:not(:checked))";

/** A Mantine dialog gives the focus to the element with this attribute, otherwise to its close button. */
const markFirstFieldForAutofocus = (fields: HTMLElement | null): void =>
  fields?.querySelector(firstField)?.setAttribute("data-autofocus", "");

/** The form can be longer than its dialog, so an error could be out of view. */
const scrollIntoView = (note: HTMLElement | null): void => note?.scrollIntoView({ block: "nearest" });

/** Moves the focus to a field whose input the form doesn't have, such as an empty number. @returns whether there is one. */
function focusIncompleteField(form: HTMLFormElement | null): boolean {
  const field = form?.querySelector<HTMLElement>("[data-incomplete]:not(:disabled)");
  field?.closest("details")?.setAttribute("open", "");
  field?.focus();
  return field != null;
}

/**
 * The content of a dialog: a question or fields, the error, and the buttons. For a dialog with one step, use
 * `ActionDialog`.
 */
export function ActionForm(props: ActionFormProps) {
  const { act, onAct, onClose, verb, failed, hint, children } = props;
  const { blocked = null, fields = [], danger = false } = props;
  const error = pickFormError(act.error, fields);
  const isSafeFirst = danger || blocked !== null;
  const actIfComplete = (form: HTMLFormElement | null): void => {
    if (!focusIncompleteField(form)) onAct();
  };
  return (
    <form
      noValidate
      data-pending={act.isPending || undefined}
      onSubmit={(event) => {
        event.preventDefault();
        if (!danger && blocked === null) actIfComplete(event.currentTarget);
      }}
    >
      <div className="stack gap16" ref={danger ? undefined : markFirstFieldForAutofocus}>
        {children}
        {error !== null && (
          <div ref={scrollIntoView}>
            <ErrorNote title={failed} error={error} />
          </div>
        )}
      </div>
      <ModalFooter hint={blocked ?? hint}>
        {/* A request that was sent can't be taken back. */}
        <Button onClick={onClose} disabled={act.isPending} data-autofocus={isSafeFirst || undefined}>
          Cancel
        </Button>
        <Button
          {...(danger
            ? {
                variant: "danger",
                onClick: (event: MouseEvent<HTMLButtonElement>) => actIfComplete(event.currentTarget.form),
              }
            : { variant: "primary", type: "submit" })}
          loading={act.isPending}
          disabled={blocked !== null}
          data-autofocus={!isSafeFirst || undefined}
        >
          {verb}
        </Button>
      </ModalFooter>
    </form>
  );
}
