"use client";
import { TextInput } from "@mantine/core";
import { ActionForm } from "#app/_ui/dialogs/action-form.tsx";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { ObjectiveField } from "./objective-field.tsx";
import { RemovalFields } from "./removal-fields.tsx";
import { useClusterForm } from "./use-cluster-form.ts";

/** The settings of the environment's cluster that aren't a part of its connection. */
export function EnvironmentClusterForm({ saved, onClose }: { saved: ClusterView; onClose: () => void }) {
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
      <ObjectiveField
        clusterId={saved.id}
        draft={draft}
        onChange={setDraft}
        error={fieldErrors.objectiveMinutes}
      />
      <RemovalFields clusterId={saved.id} draft={draft} onChange={setDraft} errors={fieldErrors} />
    </ActionForm>
  );
}
