import type { Scope } from "#core/kernel/operations/scope.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import type { ClusterScopes } from "./use-scopes.ts";

/** `all clusters`, `all of prod-us`, `prod-us/dc1`, `config/ in dc1`. Removed or inaccessible clusters are shown by ID. */
export function describeGrantScope(scope: Scope, clusters: readonly ClusterScopes[]): string {
  if (scope.clusterId === null) return "all clusters";
  const name = clusters.find((cluster) => cluster.id === scope.clusterId)?.name ?? scope.clusterId;
  if (scope.datacenter === null) return `all of ${name}`;
  const labelOf = createDatacenterLabeler(clusters.map(({ id }) => ({ clusterId: id })));
  const label = labelOf({ clusterId: scope.clusterId, clusterName: name, datacenter: scope.datacenter });
  return scope.folder === undefined ? label : `${scope.folder} in ${label}`;
}

const separator = "/";

/** A scope as the value of a select field: empty, a cluster's ID, or `id/datacenter`. */
export function encodeScopeOption(scope: Scope): string {
  if (scope.clusterId === null) return "";
  return scope.datacenter === null ? scope.clusterId : scope.clusterId + separator + scope.datacenter;
}

export function parseScopeOption(key: string): Scope {
  if (key === "") return { clusterId: null, datacenter: null };
  const at = key.indexOf(separator);
  if (at === -1) return { clusterId: key, datacenter: null };
  return { clusterId: key.slice(0, at), datacenter: key.slice(at + 1) };
}
