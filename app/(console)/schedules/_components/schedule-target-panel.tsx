"use client";
import { Radio } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { clustersQuery } from "#app/_client/cluster-queries.ts";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import { type DatacenterChoice, DatacenterSelect } from "#app/_ui/clusters/datacenter-select.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import type { ScheduleList } from "#core/backup/schedules/contract.ts";

type Props = {
  dc: DatacenterChoice | null;
  isWhole: boolean;
  /** What happens to datacenters that have their own. */
  others: string;
  onChange: (dc: DatacenterChoice | null, isWhole: boolean) => void;
};

/** Asks first which datacenters a new schedule or retention rules apply to. */
export function ScheduleTargetPanel({ dc, isWhole, others, onChange }: Props) {
  const { data } = useQuery(schedulesQuery);
  const { data: known } = useQuery(clustersQuery);
  const clusterName = known?.clusters.find(({ id }) => id === dc?.clusterId)?.name;
  return (
    <Panel>
      <PanelHeader title="What does it apply to?" />
      <PanelBody className="stack" style={{ gap: 16 }}>
        <DatacenterSelect label="Datacenter" value={dc} onChange={(chosen) => onChange(chosen, isWhole)} />
        {dc !== null && (
          <Radio.Group
            aria-label="Applies to"
            value={isWhole ? "cluster" : "datacenter"}
            onChange={(value) => onChange(dc, value === "cluster")}
          >
            <div className="stack" style={{ gap: 8 }}>
              <Radio value="datacenter" label={`Only ${dc.datacenter}`} />
              <Radio
                value="cluster"
                label={`All datacenters in ${clusterName ?? "the cluster"}`}
                description={`${coveredWords(data, dc.clusterId)} ${others}`}
              />
            </div>
          </Radio.Group>
        )}
      </PanelBody>
    </Panel>
  );
}

const namesMost = 4;

/** `dc1, dc2, 3 more, and new ones.` */
function coveredWords(list: ScheduleList | undefined, clusterId: string): string {
  const names = (list?.places ?? [])
    .filter((one) => one.clusterId === clusterId)
    .map((one) => one.datacenter);
  const more = names.length - namesMost;
  if (names.length === 0) return "New ones are included.";
  const shown = names.slice(0, namesMost).join(", ");
  return `${shown}${more > 0 ? `, ${more} more` : ""}, and new ones.`;
}
