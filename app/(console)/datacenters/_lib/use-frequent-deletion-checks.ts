"use client";

import { useQueryClient } from "@tanstack/react-query";
import { useEffect } from "react";
import { datacenterPageQuery } from "#app/_client/shared-data/status-queries.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DatacenterPage } from "#core/monitoring/datacenters/contract.ts";
import { backgroundHeader } from "#core/platform/access/names.ts";

const everyMs = 15_000;

/**
 * Tells the server that the page is visible, so that it checks the live state more often. This is no server action:
 * those run one after the other, and a button must not wait for servers that don't respond.
 */
export function useFrequentDeletionChecks({ clusterId, datacenter }: Datacenter, isWanted: boolean): void {
  const client = useQueryClient();
  useEffect(() => {
    if (!isWanted) return;
    const { queryKey } = datacenterPageQuery({ clusterId, datacenter });
    const runDeletionCheckAndUpdatePage = async () => {
      const response = await fetch(`/api/v1${queryKey[1]}/check`, {
        method: "POST",
        headers: { "content-type": "application/json", [backgroundHeader]: "1" },
        body: "{}",
      });
      if (!response.ok) throw new Error(response.statusText);
      client.setQueryData(queryKey, (await response.json()) as DatacenterPage);
    };
    // After a failure, the page's own query finds the reason and shows it.
    const checkIfVisible = () =>
      document.hidden ||
      void runDeletionCheckAndUpdatePage().catch(() => client.invalidateQueries({ queryKey }));
    checkIfVisible();
    const timer = setInterval(checkIfVisible, everyMs);
    document.addEventListener("visibilitychange", checkIfVisible);
    return () => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", checkIfVisible);
    };
  }, [client, clusterId, datacenter, isWanted]);
}
