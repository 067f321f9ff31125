"use client";

import { useQuery } from "@tanstack/react-query";
import { clustersQuery } from "#app/_client/cluster-queries.ts";
import { useCan } from "#app/_client/use-viewer.ts";
import { PlainCheckbox } from "#app/_ui/controls/plain-checkbox.tsx";

type Props = { clusterId: string | null; isOn: boolean; onChange: (isOn: boolean) => void };

/** The choice to keep a typed token. Only users who can change the cluster's token in the console get it. */
export function SaveToken({ clusterId, isOn, onChange }: Props) {
  const cluster = useQuery(clustersQuery).data?.clusters.find(({ id }) => id === clusterId);
  const can = useCan("cluster.manage", { clusterId, datacenter: null });
  if (!can.allowed || !cluster?.hasToken || cluster.source === "environment" || cluster.fixed) return null;
  return (
    <PlainCheckbox checked={isOn} onToggle={(event) => onChange(event.currentTarget.checked)}>
      Save it as the token of {cluster.name} if Consul rejects the current token
    </PlainCheckbox>
  );
}
