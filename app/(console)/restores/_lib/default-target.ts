import type { Datacenter, Scope } from "#core/kernel/operations/scope.ts";

/**
 * The target with which the form opens: that of its link, or else the snapshot's own datacenter. If that is gone, the user
 * has to choose. A file without a label goes into the only datacenter that there is.
 */
export function chooseDefaultTarget(
  linked: Scope | undefined,
  snapshot: Scope | undefined,
  datacenters: readonly Datacenter[],
): Datacenter | null {
  const preferredScope = linked ?? snapshot;
  const isOnlyChoice = linked === undefined && snapshot?.clusterId === null && datacenters.length === 1;
  const target = datacenters.find(
    ({ clusterId, datacenter }) =>
      isOnlyChoice || (clusterId === preferredScope?.clusterId && datacenter === preferredScope.datacenter),
  );
  return target ? { clusterId: target.clusterId, datacenter: target.datacenter } : null;
}
