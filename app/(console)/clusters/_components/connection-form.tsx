"use client";
import type { ReactNode } from "react";
import { ActionForm } from "#app/_ui/dialogs/action-form.tsx";
import { ConnectionFields } from "./connection-fields.tsx";
import type { useClusterForm } from "./use-cluster-form.ts";

type Props = {
  form: ReturnType<typeof useClusterForm>;
  hasNextStep?: boolean;
  onClose: () => void;
  /** Further settings of the cluster. */
  children?: ReactNode;
};

/** Tests and saves a cluster in a dialog. */
export function ConnectionForm({ form, hasNextStep = false, onClose, children }: Props) {
  const [verb, verbAfterFailure] = hasNextStep
    ? ["Save and continue", "Save anyway and continue"]
    : ["Save", "Save anyway"];
  return (
    <ActionForm
      act={{ isPending: form.saving || form.testing.pending, error: form.saveError }}
      verb={form.failed ? verbAfterFailure : verb}
      failed="Could not save the cluster."
      hint="The connection is tested before saving."
      onAct={() => void form.testConnectionThenSave()}
      onClose={onClose}
    >
      <ConnectionFields form={form}>{children}</ConnectionFields>
    </ActionForm>
  );
}
