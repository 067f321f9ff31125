"use client";
import { useQueryClient } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { clustersQuery } from "#app/_client/cluster-queries.ts";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import { settingsHref } from "#app/_client/settings-url.ts";

/** After adding a cluster, opens the form for its schedule, unless the cluster already has one. */
export function useFirstSchedule() {
  const client = useQueryClient();
  const router = useRouter();
  return async (clusterName: string, datacenter: string | undefined): Promise<void> => {
    const [{ clusters }, { schedules }] = await Promise.all([
      client.query({ ...clustersQuery, staleTime: 0 }),
      client.query({ ...schedulesQuery, staleTime: 0 }),
    ]);
    const clusterId = clusters.find(({ name }) => name === clusterName.trim())?.id;
    const isScheduled = schedules.some((one) => one.clusterId === clusterId);
    if (clusterId === undefined || datacenter === undefined || isScheduled) return;
    router.push(`${settingsHref("add", "schedule", { clusterId, datacenter })}&whole=1`);
  };
}
