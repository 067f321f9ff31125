import type { Scope } from "#core/kernel/operations/scope.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";

/** A snapshot in the audit log: `dc1, s-7f3k…`. */
export const formatSnapshotAuditLabel = (datacenter: string | null, id: string): string =>
  `${datacenter ?? "archive"}, ${id}`;

export const toSnapshotAuditTarget = ({ id, clusterId, datacenter }: Scope & { id: string }) => ({
  kind: "snapshot",
  id,
  label: formatSnapshotAuditLabel(datacenter, id),
  scopes: [{ clusterId, datacenter }],
});

/** The target of an operation on a snapshot. */
export async function loadSnapshotAuditTarget(
  snapshots: { readScope(id: string): Promise<Scope> },
  id: string,
) {
  return toSnapshotAuditTarget({ id, ...(await snapshots.readScope(id)) });
}

/**
 * The target of an operation on a datacenter: `dc1 in prod-us`. For an unknown cluster, the error is that it doesn't
 * exist.
 */
export async function loadDatacenterAuditTarget(
  clusters: Pick<ClusterService, "get">,
  { clusterId, datacenter }: { clusterId: string; datacenter: string | null },
) {
  const { name } = await clusters.get(clusterId);
  const label = `${datacenter ?? "all datacenters"} in ${name}`;
  return { kind: "cluster", id: null, label, scopes: [{ clusterId, datacenter }] };
}
