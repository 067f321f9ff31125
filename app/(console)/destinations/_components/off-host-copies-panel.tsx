"use client";
import { Button } from "@mantine/core";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { SortableTable } from "#app/_ui/table/sortable-table.tsx";
import { unknownText } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { CopyCoverage } from "#core/backup/destinations/contract.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatDatacenterOrUploads } from "../_lib/datacenter-name.ts";

type Datacenter = CopyCoverage["datacenters"][number];
type Destination = CopyCoverage["destinations"][number];

/** The latest good snapshot of each datacenter in each destination. */
export function OffHostCopiesPanel({ coverage: { datacenters, destinations } }: { coverage: CopyCoverage }) {
  return (
    <Panel>
      <PanelHeader
        title="Latest copies"
        sub={<span className="from-768">latest good snapshot per destination</span>}
        actions={
          <Button size="xs" variant="ghost" component={Link} href="/destinations/copies">
            All copies
          </Button>
        }
      />
      <SortableTable
        label="If this host is lost"
        density="tall"
        columns={buildColumns(destinations)}
        rows={datacenters}
        rowKey={toScopeKey}
        empty="No snapshots yet"
        filter={{ label: "Filter datacenters", text: formatNameWithCluster }}
      />
    </Panel>
  );
}

const formatNameWithCluster = (dc: Datacenter): string =>
  `${formatDatacenterOrUploads(dc)} ${dc.clusterName}`;

const buildColumns = (destinations: readonly Destination[]): TableColumn<Datacenter>[] => [
  {
    head: "Datacenter",
    rowHead: true,
    cell: (dc) => <b className="med">{formatDatacenterOrUploads(dc)}</b>,
    sortBy: formatNameWithCluster,
  },
  {
    head: "Snapkeep host",
    cell: ({ latestAt }) =>
      latestAt === null ? (
        <span className="t3">only stale snapshots</span>
      ) : (
        <StateText state="stored" word={<Time at={latestAt} as="short" />} />
      ),
  },
  ...destinations.map((destination) => ({
    id: destination.id,
    head: formatColumnHeading(destination),
    cell: (dc: Datacenter) => <Copies datacenter={dc} destination={destination} />,
  })),
  {
    head: "Only on the Snapkeep host",
    id: "lost",
    cell: (dc) => <Lost datacenter={dc} destinations={destinations} />,
    sortBy: ({ onlyHere }) => onlyHere,
    sortFirst: "descending",
  },
];

const formatColumnHeading = ({ name, lostWith }: Pick<Destination, "lostWith" | "name">): string =>
  lostWith === null ? name : `${name} (not off-host)`;

/** Green only if the latest copy is off-host. */
function Copies({ datacenter, destination }: { datacenter: Datacenter; destination: Destination }) {
  const copies = datacenter.copies.find(({ destinationId }) => destinationId === destination.id);
  if (copies === undefined) return <span className="t3">{unknownText}</span>;
  const { state, latestAt, behind } = copies;
  const time = latestAt === null ? null : <Time at={latestAt} as="short" />;
  switch (state) {
    case "good":
      return <StateText state={destination.lostWith === null ? "verified" : "stored"} word={time} />;
    case "copying":
      return <StateText state="running" word={<span>{time} copying</span>} />;
    case "late":
      return (
        <StateText
          state="overdue"
          word={
            <span>
              {time}, {formatCountWithNoun(behind, "snapshot")} behind
            </span>
          }
        />
      );
    case "damaged":
      return <StateText state="corrupt" word="can't be used" />;
    case "none":
      return <StateText state="failed" word="no copy" />;
    case "held":
      return <StateText state="warning" word="can't be used" />;
    default:
      return state satisfies never;
  }
}

function Lost({
  datacenter,
  destinations,
}: {
  datacenter: Datacenter;
  destinations: readonly Destination[];
}) {
  const { onlyHere, latestAt, latestAwayAt: offHostAt, copies } = datacenter;
  if (onlyHere === 0) return <span className="t2">None</span>;
  const isSafe = offHostAt !== null && (latestAt === null || offHostAt >= latestAt);
  if (isSafe) return <span className="t2">{formatCountWithNoun(onlyHere, "older snapshot")}</span>;
  const word = formatCountWithNoun(onlyHere, "snapshot");
  const isBeingCopied = copies.some(
    ({ state, destinationId }) =>
      state === "copying" &&
      destinations.some(({ id, lostWith }) => id === destinationId && lostWith === null),
  );
  return isBeingCopied ? <span className="t2">{word}</span> : <StateBadge state="atRisk" word={word} />;
}
