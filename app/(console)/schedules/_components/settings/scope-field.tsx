"use client";
import { Select } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import { useOnlyDatacenter } from "#app/_ui/clusters/datacenter-select.tsx";
import type { ScheduleList } from "#core/backup/schedules/contract.ts";
import type { ScheduleSettingsTarget } from "../../_lib/settings-draft.ts";

type Props = {
  dc: ScheduleSettingsTarget;
  isForDrills: boolean;
  isWhole: boolean;
  onWhole: (isWhole: boolean) => void;
};

/** Asks which datacenters the schedule and the retention rules apply to. Drills leave no choice. */
export function ScopeField({ dc: { clusterId, datacenter }, isForDrills, isWhole, onWhole }: Props) {
  const { data } = useQuery(schedulesQuery);
  const { data: clusterList } = useQuery(clustersQuery);
  const clusterName = clusterList?.clusters.find(({ id }) => id === clusterId)?.name;
  const options = [{ value: "cluster", label: `All datacenters in ${clusterName ?? "the cluster"}` }];
  if (datacenter !== null)
    options.push({ value: "datacenter", label: `Only ${formatDatacenterLabel({ clusterId, datacenter })}` });
  const [wasNarrower] = useState(!isWhole && datacenter !== null);
  if (useOnlyDatacenter() !== null && (isForDrills || !wasNarrower)) return null;
  if (isForDrills)
    return (
      <Select
        label="Drills apply to"
        description="Each datacenter has its own drills."
        data={options}
        value="datacenter"
        disabled
      />
    );
  const isCluster = isWhole || datacenter === null;
  return (
    <Select
      label="Schedule and retention apply to"
      description={
        isCluster ? describeCoveredDatacenters(data, clusterId) : "Other datacenters keep their settings."
      }
      data={options}
      value={isCluster ? "cluster" : "datacenter"}
      allowDeselect={false}
      onChange={(value) => onWhole(value === "cluster")}
    />
  );
}

const namesMost = 4;

/** `dc1, dc2, 3 more and future ones, unless they have their own settings.` */
function describeCoveredDatacenters(list: ScheduleList | undefined, clusterId: string): string {
  const names = (list?.places ?? []).filter((dc) => dc.clusterId === clusterId).map((dc) => dc.datacenter);
  const hiddenCount = names.length - namesMost;
  if (names.length === 0) return "Covers future datacenters.";
  const firstNames = names.slice(0, namesMost).join(", ");
  return `${firstNames}${hiddenCount > 0 ? `, ${hiddenCount} more` : ""} and future ones, unless they have their own settings.`;
}
