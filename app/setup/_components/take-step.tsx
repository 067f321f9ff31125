"use client";
import { Button, Select } from "@mantine/core";
import { IconCamera } from "@tabler/icons-react";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { unwrapped } from "#app/_client/action-result.ts";
import { datacentersQuery } from "#app/_client/cluster-queries.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { takeSnapshot } from "#app/(console)/snapshots/index.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { SkipAll } from "./skip-all.tsx";
import { StepActions, StepBody } from "./step.tsx";

type Props = { cluster: ClusterView; onBack: () => void };

/** Starts the first snapshot and opens its page, which shows the progress. */
export function TakeStep({ cluster, onBack }: Props) {
  const health = useQuery(datacentersQuery);
  const names = (health.data?.datacenters ?? [])
    .filter((each) => each.clusterId === cluster.id)
    .map((each) => each.datacenter);
  const [picked, setPicked] = useState<string | null>(null);
  const datacenter = picked ?? names[0] ?? null;
  const take = useMutation({
    mutationFn: (name: string) => unwrapped(takeSnapshot({ clusterId: cluster.id, datacenter: name })),
    onSuccess: ({ id }) => window.location.assign(`/snapshots/${id}`),
  });
  return (
    <StepBody>
      {names.length > 1 && (
        <Select
          label="Datacenter"
          data={names}
          value={datacenter}
          onChange={setPicked}
          style={{ maxWidth: 280 }}
        />
      )}
      {datacenter === null ? (
        <Note tone="warn" title={`No datacenters found in ${cluster.name} yet.`}>
          Snapkeep checks every few seconds. You can also continue without a snapshot.
        </Note>
      ) : (
        <Note>
          Taking a snapshot doesn't change anything in {cluster.name}. It shows whether Snapkeep can back up{" "}
          {datacenter}.
        </Note>
      )}
      {take.error !== null && <ErrorNote title="Could not start the snapshot." error={take.error} />}
      <StepActions left={<SkipAll />}>
        <Button onClick={onBack}>Back</Button>
        <Button
          variant="primary"
          leftSection={<IconCamera aria-hidden />}
          disabled={datacenter === null}
          loading={take.isPending || take.isSuccess}
          onClick={() => datacenter !== null && take.mutate(datacenter)}
        >
          Take first snapshot
        </Button>
      </StepActions>
    </StepBody>
  );
}
