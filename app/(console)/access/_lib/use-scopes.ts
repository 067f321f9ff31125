"use client";
import { useQuery } from "@tanstack/react-query";
import { clustersQuery, datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";

export type ClusterScopes = { id: string; name: string; datacenters: readonly string[] };

/** The user's accessible clusters with their datacenters. */
export function useClustersWithDatacenters(): readonly ClusterScopes[] {
  const clusters = useQuery(clustersQuery);
  const { data } = useQuery(datacentersQuery);
  return (clusters.data?.clusters ?? []).map(({ id, name }) => ({
    id,
    name,
    datacenters: (data?.datacenters ?? [])
      .filter((health) => health.clusterId === id)
      .map((health) => health.datacenter),
  }));
}
