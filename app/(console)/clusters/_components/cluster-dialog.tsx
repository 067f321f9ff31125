"use client";
import { FormDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { ActionForm } from "#app/_ui/dialogs/action-form.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { ApprovalField } from "./approval-field.tsx";
import { ClusterFields } from "./cluster-fields.tsx";
import { ConnectionTest } from "./connection-test.tsx";
import { EnvironmentClusterForm } from "./environment-cluster-form.tsx";
import { ObjectiveField } from "./objective-field.tsx";
import { RemovalFields } from "./removal-fields.tsx";
import { useClusterForm } from "./use-cluster-form.ts";
import { useFirstSchedule } from "./use-first-schedule.ts";

type Props = { saved: ClusterView | null; opened: boolean; onClose: () => void };

/** Adds or edits a cluster. Renaming is safe, because snapshots refer to the cluster's ID. */
export function ClusterDialog({ saved, opened, onClose }: Props) {
  return (
    <FormDialog
      opened={opened}
      onClose={onClose}
      title={saved === null ? "Add cluster" : `Edit ${saved.name}`}
      size={680}
    >
      {saved?.source === "environment" ? (
        <EnvironmentClusterForm saved={saved} onClose={onClose} />
      ) : (
        <ClusterForm saved={saved} onClose={onClose} />
      )}
    </FormDialog>
  );
}

function ClusterForm({ saved, onClose }: { saved: ClusterView | null; onClose: () => void }) {
  const toFirstSchedule = useFirstSchedule();
  const form = useClusterForm(saved, () => {
    onClose();
    if (saved === null) void toFirstSchedule(form.draft.name, form.testing.report?.datacenters[0]);
  });
  return (
    <ActionForm
      act={{ isPending: form.saving || form.testing.pending, error: form.saveError }}
      verb={form.failed ? "Save anyway" : saved === null ? "Add cluster" : "Save"}
      failed="Could not save the cluster."
      hint="The connection is tested before saving."
      onAct={() => void form.submit()}
      onClose={onClose}
    >
      <ClusterFields draft={form.draft} onChange={form.setDraft} saved={saved} errors={form.fieldErrors} />
      <ObjectiveField
        value={form.draft.objectiveMinutes}
        error={form.fieldErrors.objectiveMinutes}
        onChange={(objectiveMinutes) => form.setDraft({ ...form.draft, objectiveMinutes })}
      />
      <RemovalFields
        clusterId={saved?.id}
        draft={form.draft}
        onChange={form.setDraft}
        errors={form.fieldErrors}
      />
      <ApprovalField
        value={form.draft.restoreApproval}
        onChange={(restoreApproval) => form.setDraft({ ...form.draft, restoreApproval })}
      />
      <ConnectionTest
        report={form.testing.report}
        pending={form.testing.pending}
        error={form.testing.error}
        outdated={form.outdated}
        onTest={() => void form.test()}
      />
      {form.failed && (
        <Note tone="warn" title="The connection test found a problem.">
          You can save the cluster anyway and test it again later.
        </Note>
      )}
    </ActionForm>
  );
}
