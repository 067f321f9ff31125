import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { datacentersQuery } from "#app/_client/cluster-queries.ts";
import type { SettingsPart } from "#app/_client/settings-url.ts";
import type { Datacenter } from "#core/kernel/scope.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { applyPlan } from "./apply-plan.ts";
import { usePlanOffers } from "./use-plan-offers.ts";

export type Plan = ReturnType<typeof usePlan>;

/** The preselected plan for a new cluster. @param onApplied gets its first datacenter. */
export function usePlan(cluster: ClusterView, onApplied: (first: Datacenter | undefined) => void) {
  const health = useQuery({ ...datacentersQuery, refetchInterval: 1_000 });
  const datacenters = (health.data?.datacenters ?? []).filter(({ clusterId }) => clusterId === cluster.id);
  const names = datacenters.map(({ datacenter }) => datacenter);
  const { offers, error } = usePlanOffers(cluster, names);
  const [switched, setSwitched] = useState<Partial<Record<SettingsPart, boolean>>>({});
  const isChosen = (part: SettingsPart) =>
    offers?.[part].state !== "unavailable" && (switched[part] ?? offers?.[part].state === "preselected");
  const finish = useMutation({
    mutationFn: () => applyPlan(cluster, names, isChosen),
    onSuccess: () => onApplied(datacenters[0]),
  });
  const choose = (part: SettingsPart, isOn: boolean) => setSwitched({ ...switched, [part]: isOn });
  const isReady = offers !== null && !health.isPending;
  return { cluster, datacenters, offers, error, isReady, isChosen, choose, finish };
}
