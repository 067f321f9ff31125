"use client";
import { FormDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { ApprovalField } from "./approval-field.tsx";
import { ConnectionForm } from "./connection-form.tsx";
import { EnvironmentClusterForm } from "./environment-cluster-form.tsx";
import { ObjectiveField } from "./objective-field.tsx";
import { RemovalFields } from "./removal-fields.tsx";
import { useClusterForm } from "./use-cluster-form.ts";

type Props = { saved: ClusterView; opened: boolean; onClose: () => void };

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
      <ObjectiveField
        clusterId={saved.id}
        draft={form.draft}
        onChange={form.setDraft}
        error={form.fieldErrors.objectiveMinutes}
      />
      <RemovalFields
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
