"use client";

import { useQuery } from "@tanstack/react-query";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { explainFixedToken } from "#core/platform/clusters/names.ts";

/** The cluster whose token a restore can replace. `whyNot`: why this user's restore can't, or null. */
export function useClusterForTokenChange(clusterId: string | null) {
  const cluster = useQuery(clustersQuery).data?.clusters.find(({ id }) => id === clusterId);
  const can = useCan("cluster.manage", { clusterId, datacenter: null });
  const whyNotAllowed = can.allowed ? null : "Only an administrator of the cluster can change its token.";
  const whyNot = (cluster && explainFixedToken(cluster)) ?? whyNotAllowed;
  // Consul can't reject the token of a cluster that has none.
  return { cluster, whyNot, maySaveToken: whyNot === null && cluster?.hasToken === true };
}
