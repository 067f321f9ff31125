"use client";
import { IconCheck } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { PanelFooter } from "#app/_ui/layout/panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { getStateSpec } from "#app/_ui/status/states.ts";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { SortableTable } from "#app/_ui/table/sortable-table.tsx";
import { unknownText } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { ChannelList, ChannelView } from "#core/monitoring/alerts/contract.ts";
import { compareBySeverity, isHeartbeatKind } from "#core/monitoring/channels/names.ts";
import { doesChannelReceiveAlert } from "../_lib/channel-text.ts";
import { channelsQuery } from "../queries.ts";

type Watched = ChannelList["conditions"][number];

/** Every condition that raises an alert, and the channels that are notified of it. */
export function AlertConditionsPanel() {
  const { data } = useQuery(channelsQuery);
  if (data === undefined) return null;
  const channels = data.channels.filter(({ enabled, kind }) => enabled && !isHeartbeatKind(kind));
  const conditions = data.conditions.toSorted(compareBySeverity);
  const isLimited = channels.some(({ clusterId }) => clusterId !== null);
  return (
    <Fold title="What is monitored" sub={formatCountWithNoun(conditions.length, "alert type")}>
      <SortableTable
        label="What is monitored"
        name="monitored"
        columns={buildColumns(channels)}
        rows={conditions}
        rowKey={({ name }) => name}
      />
      <PanelFooter>
        <span className="grow">
          {isLimited
            ? "These checks cover every datacenter. Some channels only get alerts for certain datacenters."
            : "These checks cover every datacenter."}
        </span>
      </PanelFooter>
    </Fold>
  );
}

const buildColumns = (channels: readonly ChannelView[]): TableColumn<Watched>[] => [
  { head: "Alert", className: "med", cell: ({ label }) => label, sortBy: ({ label }) => label },
  {
    head: "Severity",
    phone: "value",
    cell: ({ severity }) => (
      <>
        <StateText state={severity} className="from-768" />
        {/* Without an icon: on a card, a red one below "No leader" looks like an open alert. */}
        <span className="below-768 t2">{getStateSpec(severity).word}</span>
      </>
    ),
  },
  ...channels.map((channel) => ({
    id: channel.id,
    head: channel.name,
    cell: (alertType: Watched) => <Notified isOn={doesChannelReceiveAlert(channel, alertType)} />,
  })),
  {
    id: "last-time",
    head: "Last raised",
    cell: ({ last }) => <Last last={last} />,
    sortBy: ({ last }) => last && (last.endedAt === null ? Number.POSITIVE_INFINITY : Date.parse(last.since)),
    sortFirst: "descending",
  },
];

function Notified({ isOn }: { isOn: boolean }) {
  if (isOn) return <IconCheck className="c-good" role="img" aria-label="notified" />;
  return (
    <span className="t3">
      <span aria-hidden>{unknownText}</span>
      <span className="sr-only">not notified</span>
    </span>
  );
}

function Last({ last }: Pick<Watched, "last">) {
  if (last === null) return <span className="t3">never</span>;
  const { clusterName, datacenter } = last;
  const scopeLabel = datacenter === null ? clusterName : formatDatacenterLabel({ clusterName, datacenter });
  const suffix = scopeLabel === "" ? "" : `, ${scopeLabel}`;
  if (last.endedAt === null) return <b className="med">now{suffix}</b>;
  return (
    <span className="t3">
      <Time at={last.since} as="short" />
      {suffix}
    </span>
  );
}
