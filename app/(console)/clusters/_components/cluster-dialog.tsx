"use client";
import { TextInput } from "@mantine/core";
import { type DialogProps, FormDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { ActionForm } from "#app/_ui/dialogs/action-form.tsx";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { ApprovalField } from "./approval-field.tsx";
import { ConnectionForm } from "./connection-form.tsx";
import { LossAlertFields } from "./loss-alert-fields.tsx";
import { RpoField } from "./rpo-field.tsx";
import { useClusterForm } from "./use-cluster-form.ts";

type Props = DialogProps & { saved: ClusterView };

/** Edits a cluster. Renaming is safe, because snapshots refer to the cluster's ID. */
export function ClusterDialog({ saved, opened, onClose }: Props) {
  return (
    <FormDialog opened={opened} onClose={onClose} title={`Edit ${saved.name}`} size={680}>
      {saved.source === "environment" ? (
        <EnvironmentClusterForm saved={saved} onClose={onClose} />
      ) : (
        <ClusterForm saved={saved} onClose={onClose} />
      )}
    </FormDialog>
  );
}

function ClusterForm({ saved, onClose }: { saved: ClusterView; onClose: () => void }) {
  const form = useClusterForm(saved, onClose);
  return (
    <ConnectionForm form={form} onClose={onClose}>
      <RpoField
        clusterId={saved.id}
        draft={form.draft}
        onChange={form.setDraft}
        error={form.fieldErrors.objectiveMinutes}
      />
      <LossAlertFields
        clusterId={saved.id}
        draft={form.draft}
        onChange={form.setDraft}
        errors={form.fieldErrors}
      />
      <ApprovalField
        value={form.draft.restoreApproval}
        onChange={(restoreApproval) => form.setDraft({ ...form.draft, restoreApproval })}
      />
    </ConnectionForm>
  );
}

/** The settings of the environment's cluster that aren't a part of its connection. */
function EnvironmentClusterForm({ saved, onClose }: { saved: ClusterView; onClose: () => void }) {
  const { draft, setDraft, fieldErrors, save, saving, saveError } = useClusterForm(saved, onClose);
  return (
    <ActionForm
      act={{ isPending: saving, error: saveError }}
      verb="Save"
      failed="Could not save the cluster."
      hint="The connection is configured through CONSUL_HTTP_ADDR."
      onAct={save}
      onClose={onClose}
    >
      <TextInput
        label="Cluster name"
        value={draft.name}
        error={fieldErrors.name}
        required
        autoComplete="off"
        onChange={(event) => setDraft({ ...draft, name: event.currentTarget.value })}
      />
      <RpoField clusterId={saved.id} draft={draft} onChange={setDraft} error={fieldErrors.objectiveMinutes} />
      <LossAlertFields clusterId={saved.id} draft={draft} onChange={setDraft} errors={fieldErrors} />
    </ActionForm>
  );
}
