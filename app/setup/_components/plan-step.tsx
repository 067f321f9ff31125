"use client";
import { Button, Switch } from "@mantine/core";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { datacentersQuery } from "#app/_client/cluster-queries.ts";
import type { SettingsPart } from "#app/_client/settings-url.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { someOf } from "#core/kernel/words.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { datacenterHref } from "#core/platform/clusters/names.ts";
import { applyPlan } from "../_lib/apply-plan.ts";
import { usePlanOffers } from "../_lib/use-plan-offers.ts";
import { SkipAll } from "./skip-all.tsx";
import { StepActions, StepBody } from "./step.tsx";

const parts = [
  ["schedule", "Take a snapshot every hour"],
  ["retention", "Delete old snapshots automatically"],
  ["drill", "Run a restore drill every week"],
] as const;

/** One preselected plan. It ends on the page of the first datacenter, which shows the gaps that are left. */
export function PlanStep({ cluster, onBack }: { cluster: ClusterView; onBack: () => void }) {
  const health = useQuery({ ...datacentersQuery, refetchInterval: 1_000 });
  const datacenters = (health.data?.datacenters ?? []).filter(({ clusterId }) => clusterId === cluster.id);
  const names = datacenters.map(({ datacenter }) => datacenter);
  const [first] = datacenters;
  const { offers, error } = usePlanOffers(cluster, names);
  const [switched, setSwitched] = useState<Partial<Record<SettingsPart, boolean>>>({});
  const isChosen = (part: SettingsPart) =>
    offers?.[part].state !== "unavailable" && (switched[part] ?? offers?.[part].state === "preselected");
  const finish = useMutation({
    mutationFn: () => applyPlan(cluster, names, isChosen),
    onSuccess: () => window.location.assign(first === undefined ? "/" : datacenterHref(first)),
  });
  return (
    <StepBody>
      {offers === null && error === null && <SkeletonList rows={3} />}
      {offers !== null &&
        parts.map(([part, label]) => (
          <Switch
            key={part}
            label={<b className="med">{label}</b>}
            description={offers[part].text}
            checked={isChosen(part)}
            disabled={offers[part].state === "unavailable"}
            onChange={(event) => setSwitched({ ...switched, [part]: event.currentTarget.checked })}
          />
        ))}
      {first !== undefined && (
        <Note>When you finish, Snapkeep takes a first snapshot of {someOf(names)}.</Note>
      )}
      {first === undefined && !health.isPending && (
        <Note tone="warn" title={`Snapkeep has found no datacenter in ${cluster.name} yet.`}>
          It keeps checking. You can also finish without a first snapshot.
        </Note>
      )}
      {error !== null && <ErrorNote title="Could not load the plan." error={error} />}
      {finish.error !== null && <ErrorNote title="Could not finish the setup." error={finish.error} />}
      <StepActions left={<SkipAll />}>
        <Button onClick={onBack}>Back</Button>
        <Button
          variant="primary"
          disabled={offers === null || health.isPending}
          loading={finish.isPending || finish.isSuccess}
          onClick={() => finish.mutate()}
        >
          Finish setup
        </Button>
      </StepActions>
    </StepBody>
  );
}
