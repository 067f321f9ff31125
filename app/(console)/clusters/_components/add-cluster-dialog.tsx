"use client";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { FormDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { ActionForm } from "#app/_ui/dialogs/action-form.tsx";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { BackupPlanFields, useBackupPlan } from "../../schedules/index.ts";
import { ConnectionForm } from "./connection-form.tsx";
import { useClusterForm } from "./use-cluster-form.ts";

type Closable = { onClose: () => void };

/** The second and third step of the setup: connect a cluster, and confirm its plan. */
export function AddClusterDialog({ opened, onClose }: Closable & { opened: boolean }) {
  const [cluster, setCluster] = useState<ClusterView | null>(null);
  const title = cluster === null ? "Add cluster" : `Set up backups for ${cluster.name}`;
  return (
    <FormDialog opened={opened} onClose={onClose} title={title} size={680}>
      {cluster === null ? (
        <Connect onSaved={setCluster} onClose={onClose} />
      ) : (
        <Plan cluster={cluster} onClose={onClose} />
      )}
    </FormDialog>
  );
}

function Connect({ onSaved, onClose }: Closable & { onSaved: (cluster: ClusterView) => void }) {
  const form = useClusterForm(null, onSaved);
  return <ConnectionForm form={form} hasNextStep onClose={onClose} />;
}

function Plan({ cluster, onClose }: Closable & { cluster: ClusterView }) {
  const client = useQueryClient();
  const plan = useBackupPlan(cluster, () => {
    onClose();
    void client.invalidateQueries();
  });
  return (
    <ActionForm
      act={plan.finish}
      verb="Finish"
      failed="Could not apply the whole plan."
      blocked={plan.isReady ? null : "Waiting for the plan"}
      hint="The cluster is already saved. Cancelling doesn't remove it."
      onAct={plan.finish.mutate}
      onClose={onClose}
    >
      <BackupPlanFields plan={plan} />
    </ActionForm>
  );
}
