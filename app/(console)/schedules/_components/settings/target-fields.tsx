"use client";
import { Radio } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { schedulesQuery } from "#app/_client/shared-data/schedule-queries.ts";
import { DatacenterSelect } from "#app/_ui/clusters/datacenter-select.tsx";
import type { ScheduleList } from "#core/backup/schedules/contract.ts";
import type { ScheduleSettingsTarget } from "../../_lib/settings-draft.ts";

type Props = {
  dc: ScheduleSettingsTarget;
  isWhole: boolean;
  onWhole: (isWhole: boolean) => void;
  /** null: the datacenter is given. */
  onChoose: ((dc: ScheduleSettingsTarget) => void) | null;
};

/** Asks which datacenters the schedule and the retention rules apply to. */
export function TargetFields({ dc: { clusterId, datacenter }, isWhole, onWhole, onChoose }: Props) {
  const { data } = useQuery(schedulesQuery);
  const { data: clusterList } = useQuery(clustersQuery);
  const clusterName = clusterList?.clusters.find(({ id }) => id === clusterId)?.name;
  return (
    <>
      {onChoose !== null && datacenter !== null && (
        <DatacenterSelect
          label="Datacenter"
          value={{ clusterId, datacenter }}
          onChange={(chosen) => chosen !== null && onChoose(chosen)}
        />
      )}
      <Radio.Group
        label="Schedule and retention apply to"
        value={isWhole || datacenter === null ? "cluster" : "datacenter"}
        onChange={(value) => onWhole(value === "cluster")}
      >
        <div className="stack" style={{ gap: 8, marginTop: 4 }}>
          {datacenter !== null && (
            <Radio value="datacenter" label={`Only ${formatDatacenterLabel({ clusterId, datacenter })}`} />
          )}
          <Radio
            value="cluster"
            label={`All datacenters in ${clusterName ?? "the cluster"}`}
            description={`${describeCoveredDatacenters(data, clusterId)} Datacenters with their own settings keep them.`}
          />
        </div>
      </Radio.Group>
    </>
  );
}

const namesMost = 4;

/** `Covers dc1, dc2, 3 more, and future datacenters.` */
function describeCoveredDatacenters(list: ScheduleList | undefined, clusterId: string): string {
  const names = (list?.places ?? []).filter((dc) => dc.clusterId === clusterId).map((dc) => dc.datacenter);
  const hiddenCount = names.length - namesMost;
  if (names.length === 0) return "Covers future datacenters.";
  const firstNames = names.slice(0, namesMost).join(", ");
  return `Covers ${firstNames}${hiddenCount > 0 ? `, ${hiddenCount} more,` : ""} and future datacenters.`;
}
