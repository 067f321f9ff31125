"use client";

import { useQuery } from "@tanstack/react-query";
import { clustersQuery } from "#app/_client/cluster-queries.ts";
import type { DatacenterChoice } from "#app/_ui/clusters/datacenter-select.tsx";
import { CliTabs } from "#app/_ui/layout/cli-tabs.tsx";
import { buildConsulSaveCommand, buildCurlSaveCommand } from "../../_lib/commands.ts";

/** Commands that take the same snapshot with Consul's own tools, from the first address that Snapkeep would use. */
export function TakeCommands({ target, stale }: { target: DatacenterChoice; stale: boolean }) {
  const { data } = useQuery(clustersQuery);
  const cluster = data?.clusters.find((candidate) => candidate.id === target.clusterId);
  const input = {
    address: cluster?.addresses[0] ?? null,
    datacenter: target.datacenter,
    stale,
    ownCa: cluster !== undefined && cluster.caPem !== "",
  };
  const commands = [
    { name: "consul", command: buildConsulSaveCommand(input) },
    { name: "curl", command: buildCurlSaveCommand(input) },
  ];
  return <CliTabs commands={commands} />;
}
