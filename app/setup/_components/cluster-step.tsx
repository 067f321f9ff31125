"use client";
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { FactList } from "#app/_ui/layout/facts.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { toSavedClusterTestInput } from "#app/(console)/_cluster-settings/index.ts";
import {
  ConnectionFields,
  ConnectionTest,
  useClusterForm,
  useConnectionTest,
} from "#app/(console)/clusters/index.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { SkipSetupLink } from "./skip-setup-link.tsx";
import { StepActions, StepBody } from "./step.tsx";

type Props = { onDone: (cluster: ClusterView) => void };

/** Tests an existing cluster, from the environment or saved before. Otherwise shows a form. */
export function ClusterStep({ onDone }: Props) {
  const clusters = useQuery(clustersQuery);
  const [another, setAnother] = useState(false);
  if (clusters.error !== null && clusters.data === undefined) {
    return (
      <StepBody>
        <ErrorNote title="Could not load clusters." error={clusters.error} />
        <StepActions>
          <Button onClick={() => void clusters.refetch()}>Try again</Button>
        </StepActions>
      </StepBody>
    );
  }
  if (clusters.data === undefined) return <SkeletonList rows={3} />;
  const [first] = clusters.data.clusters;
  if (first !== undefined && !another) {
    return <KnownCluster cluster={first} onDone={onDone} onAnother={() => setAnother(true)} />;
  }
  return <NewCluster onDone={onDone} />;
}

function KnownCluster({
  cluster,
  onDone,
  onAnother,
}: Props & { cluster: ClusterView; onAnother: () => void }) {
  const { run, report, pending, error } = useConnectionTest();
  useEffect(() => {
    run(toSavedClusterTestInput(cluster)).catch(() => undefined);
  }, [run, cluster]);
  const origin =
    cluster.source === "environment"
      ? "from CONSUL_HTTP_ADDR and related environment variables"
      : "saved in this console";
  return (
    <StepBody>
      <FactList
        align="left"
        facts={[
          { label: "Cluster", value: <span className="med">{cluster.name}</span> },
          { label: "Addresses", value: <span className="mono">{cluster.addresses.join(", ")}</span> },
          { label: "Settings", value: origin },
        ]}
      />
      <ConnectionTest
        report={report}
        pending={pending}
        error={error}
        onTest={() => void run(toSavedClusterTestInput(cluster)).catch(() => undefined)}
      />
      <StepActions left={<SkipSetupLink />}>
        <Button onClick={onAnother}>Connect another cluster</Button>
        <Button variant="primary" onClick={() => onDone(cluster)} disabled={pending}>
          Continue
        </Button>
      </StepActions>
    </StepBody>
  );
}

function NewCluster({ onDone }: Props) {
  const form = useClusterForm(null, onDone);
  return (
    <form
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        void form.testConnectionThenSave();
      }}
    >
      <StepBody>
        <ConnectionFields form={form} />
        <ErrorNote title="Could not save the cluster." error={form.saveError} />
        <StepActions left={<SkipSetupLink />}>
          <Button type="submit" variant="primary" loading={form.saving || form.testing.pending}>
            {form.failed ? "Save anyway and continue" : "Save and continue"}
          </Button>
        </StepActions>
      </StepBody>
    </form>
  );
}
