"use client";
import { Button } from "@mantine/core";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { BackupPlanFields, useBackupPlan } from "#app/(console)/schedules/index.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import { SkipSetupLink } from "./skip-setup-link.tsx";
import { StepActions, StepBody } from "./step.tsx";

/** One preselected plan. It ends on the page of the first datacenter, which shows the safeguards that are still missing. */
export function PlanStep({ cluster, onBack }: { cluster: ClusterView; onBack: () => void }) {
  const plan = useBackupPlan(cluster, (first) =>
    window.location.assign(first === undefined ? "/" : buildDatacenterHref(first)),
  );
  const { finish } = plan;
  return (
    <StepBody>
      <BackupPlanFields plan={plan} />
      <ErrorNote title="Could not finish the setup." error={finish.error} />
      <StepActions left={<SkipSetupLink />}>
        <Button onClick={onBack}>Back</Button>
        <Button
          variant="primary"
          disabled={!plan.isReady}
          loading={finish.isPending || finish.isSuccess}
          onClick={() => finish.mutate()}
        >
          Finish setup
        </Button>
      </StepActions>
    </StepBody>
  );
}
