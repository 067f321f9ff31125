"use client";
import { useQuery } from "@tanstack/react-query";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { withQuery } from "#app/_client/url/with-query.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { SortableTable } from "#app/_ui/table/sortable-table.tsx";
import { formatNumber, formatRpo, unknownText } from "#app/_ui/text/format.ts";
import type { ClusterView, DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { type ClusterDialogRequest, ClusterMenu } from "./cluster-menu.tsx";

type Act = (act: ClusterDialogRequest) => void;

type Row = ClusterView & { health: readonly DatacenterHealth[]; isLoading: boolean };

const findConsulVersion = ({ health }: Row): string | null =>
  health.find((dcHealth) => dcHealth.consulVersion !== null)?.consulVersion ?? null;
const toSearchText = ({ name, addresses, health }: Row): string =>
  [name, ...addresses, ...health.map(({ datacenter }) => datacenter)].join(" ");

const columns: readonly TableColumn<Row>[] = [
  { head: "Cluster", cell: (row) => <ClusterName cluster={row} />, sortBy: ({ name }) => name },
  {
    head: "Datacenters",
    phone: "line",
    cell: ({ health, isLoading, asideAddresses }) =>
      isLoading ? (
        <span className="t3">Loading…</span>
      ) : (
        <Datacenters health={health} isInDoubt={asideAddresses !== undefined} />
      ),
  },
  {
    head: "Addresses",
    className: "mono",
    phone: "value",
    cell: ({ addresses }) => <Addresses addresses={addresses} />,
  },
  { head: "Consul", cell: findConsulVersion, sortBy: findConsulVersion },
  { head: "TLS", cell: (row) => <TlsText cluster={row} /> },
  { head: "Token", className: "t2", cell: ({ hasToken }) => (hasToken ? "stored" : "none") },
  {
    head: "RPO",
    numeric: true,
    cell: (row) => (row.objectiveFollows ? "follows schedule" : formatRpo(row.objectiveMinutes)),
    sortBy: (row) => (row.objectiveFollows ? null : row.objectiveMinutes),
  },
];

/** The clusters with their settings. Secrets are only shown as set or not. */
export function ClusterTable({ clusters, onAct }: { clusters: readonly ClusterView[]; onAct: Act }) {
  const { data, isPending } = useQuery(datacentersQuery);
  const rows = clusters.map((cluster) => ({
    ...cluster,
    isLoading: isPending,
    health: data?.datacenters.filter((dcHealth) => dcHealth.clusterId === cluster.id) ?? [],
  }));
  return (
    <SortableTable
      label="Clusters"
      columns={columns}
      rows={rows}
      rowKey={({ id }) => id}
      filter={{ label: "Filter clusters", text: toSearchText }}
      actions={({ health, isLoading: _, ...cluster }) => (
        <ClusterMenu cluster={cluster} health={health} onAct={onAct} />
      )}
    />
  );
}

/** Phones have no tooltip, so they list all addresses. */
function Addresses({ addresses }: { addresses: readonly string[] }) {
  const [first = unknownText, ...others] = addresses;
  return (
    <span title={addresses.join("\n")}>
      {first}
      {others.length > 0 && (
        <>
          <span className="t3 from-768"> +{others.length}</span>
          <span className="below-768">, {others.join(", ")}</span>
        </>
      )}
    </span>
  );
}

function ClusterName({ cluster }: { cluster: ClusterView }) {
  return (
    <span className="row">
      <span className="med trunc">{cluster.name}</span>
      {cluster.source === "environment" && <Tag>environment</Tag>}
      {cluster.asideAddresses !== undefined && <StateText state="failed" word="address set aside" />}
      {typeof cluster.filesProblem === "string" && (
        <span title={cluster.filesProblem}>
          <StateText state="warning" word="renewed file could not be loaded" />
        </span>
      )}
    </span>
  );
}

const datacentersShown = 6;
const isHealthy = ({ state, movedAddress }: DatacenterHealth): boolean =>
  state === "ok" && movedAddress === undefined;

/** Of many datacenters, those in trouble come first, and the overview has the rest. */
function Datacenters({ health, isInDoubt }: { health: readonly DatacenterHealth[]; isInDoubt: boolean }) {
  if (health.length === 0) return <span className="t3">{unknownText}</span>;
  const hiddenCount = health.length - datacentersShown;
  const orderedHealth =
    hiddenCount > 0 ? health.toSorted((a, b) => Number(isHealthy(a)) - Number(isHealthy(b))) : health;
  return (
    <span className="row" style={{ gap: "0 12px", flexWrap: "wrap" }}>
      {orderedHealth.slice(0, datacentersShown).map((dcHealth) => (
        <DatacenterState key={dcHealth.datacenter} health={dcHealth} isInDoubt={isInDoubt} />
      ))}
      {hiddenCount > 0 && (
        <Link className="link" href={withQuery("/", { cluster: health[0]?.clusterId })}>
          and {formatNumber(hiddenCount)} more
        </Link>
      )}
    </span>
  );
}

/** @param isInDoubt the cluster's addresses disagree, and Snapkeep may have chosen the wrong one */
function DatacenterState({ health, isInDoubt }: { health: DatacenterHealth; isInDoubt: boolean }) {
  switch (health.state) {
    case "ok":
      return isHealthy(health) ? (
        <StateText state={isInDoubt ? "warning" : "ok"} word={health.datacenter} />
      ) : (
        <StateText state="failed" word={health.datacenter} detail="other servers" />
      );
    case "no_leader":
      return (
        <StateText state="failed" word={health.datacenter} detail={health.problem ?? "No cluster leader"} />
      );
    case "unreachable":
      return <StateText state="failed" word={health.datacenter} detail="unreachable" />;
    case "unknown":
      return (
        <StateText
          state="missing"
          word={health.datacenter}
          detail={health.problem === null ? "not checked yet" : "rate-limited"}
        />
      );
    default:
      return health.state satisfies never;
  }
}

/** Only HTTPS has a certificate to verify. */
function TlsText({ cluster }: { cluster: ClusterView }) {
  if (!cluster.addresses.some((address) => address.startsWith("https://")))
    return <span className="t3">off</span>;
  if (!cluster.tlsVerify) return <StateText state="warning" word="not verified" />;
  return <span className="t2">{cluster.caPem === "" ? "verified" : "verified, custom CA"}</span>;
}
