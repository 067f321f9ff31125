"use client";
import { Radio } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { clustersQuery } from "#app/_client/shared-data/cluster-queries.ts";

type Props = {
  name: string;
  /** undefined: the cluster's servers decide. */
  continuesHistory: boolean | undefined;
  onChange: (continuesHistory: boolean | undefined) => void;
};

const choices = [
  {
    value: undefined,
    label: "Continue it if this Consul has its servers, and otherwise start a new history",
  },
  { value: true, label: "Continue it, even on new servers" },
  { value: false, label: "Start a new history" },
];

/** Asks whether a new cluster continues the removed one with the same name. */
export function RemovedClusterField({ name, continuesHistory, onChange }: Props) {
  const removed = useQuery(clustersQuery).data?.removed.find((cluster) => cluster.name === name.trim());
  if (removed === undefined) return null;
  return (
    <Radio.Group
      label={`A cluster named ${removed.name} was removed`}
      description="A cluster that continues it gets its snapshots, schedules, retention rules and roles."
      value={String(continuesHistory)}
      onChange={(chosen) => onChange(choices.find(({ value }) => String(value) === chosen)?.value)}
    >
      <div className="stack gap8">
        {choices.map(({ value, label }) => (
          <Radio key={label} value={String(value)} label={label} />
        ))}
      </div>
    </Radio.Group>
  );
}
