"use client";

import { useMutation, useQueryClient } from "@tanstack/react-query";
import { unwrapAsync } from "#app/_client/action-result.ts";
import { datacentersQuery } from "#app/_client/cluster-queries.ts";
import {
  fetchCluster,
  testConnection,
  toClusterDraft,
  toInput,
  updateCluster,
} from "#app/(console)/clusters/index.ts";
import type { ClusterInput, ClusterView } from "#core/platform/clusters/contract.ts";
import { findMoveObstacle, type MoveObstacle } from "../_lib/move-obstacle.ts";

const approval: MoveObstacle = {
  title: "Someone else must approve the new addresses",
  detail: "Check the servers again once they are approved.",
};

/** Saves new addresses, but only if they work: saving also replaces the cluster's token. Its data is the obstacle, if any. */
export function useMoveCluster(cluster: ClusterView, datacenter: string, onMoved: () => void) {
  const client = useQueryClient();
  return useMutation({
    // The input contains a token.
    gcTime: 0,
    async mutationFn(changes: Partial<ClusterInput>): Promise<MoveObstacle | null> {
      const input = { ...toInput(toClusterDraft(await fetchCluster(cluster))), ...changes, id: cluster.id };
      const { checks, datacenters } = await unwrapAsync(testConnection(input));
      const blocker = checks.find(({ result }) => result === "block");
      if (blocker !== undefined) return blocker;
      const saved = await client.fetchQuery({ ...datacentersQuery, networkMode: "always" });
      const obstacle = findMoveObstacle({ clusterId: input.id, datacenter }, datacenters, saved.datacenters);
      if (obstacle !== null) return obstacle;
      return (await unwrapAsync(updateCluster(input))).waiting ? approval : null;
    },
    onSuccess(obstacle) {
      if (obstacle === null) onMoved();
      return client.invalidateQueries();
    },
  });
}
