"use client";

import { useMutation, useQueryClient } from "@tanstack/react-query";
import { unwrapped } from "#app/_client/action-result.ts";
import { testConnection, updateCluster } from "#app/(console)/clusters/index.ts";
import type { ClusterInput } from "#core/platform/clusters/contract.ts";

/** Why the cluster still has its old addresses. */
type Obstacle = { title: string; detail: string };

const approval: Obstacle = {
  title: "Someone else must approve the new addresses",
  detail: "Check the servers again once they are approved.",
};

/** Saves new addresses, but only if they work: saving also replaces the cluster's token. Its data is the obstacle, if any. */
export function useMoveCluster(datacenter: string, onMoved: () => void) {
  const client = useQueryClient();
  return useMutation({
    // The input contains a token.
    gcTime: 0,
    async mutationFn(input: ClusterInput & { id: string }): Promise<Obstacle | null> {
      const { checks, datacenters } = await unwrapped(testConnection(input));
      const blocker = checks.find(({ result }) => result === "block");
      if (blocker !== undefined) return blocker;
      if (!datacenters.includes(datacenter))
        return {
          title: `These servers don't know ${datacenter}`,
          detail: `They list ${datacenters.join(", ")}.`,
        };
      return (await unwrapped(updateCluster(input))).waiting ? approval : null;
    },
    onSuccess(obstacle) {
      if (obstacle === null) onMoved();
      return client.invalidateQueries();
    },
  });
}
