import { type RaftServerIds, type RaftServers, toServerIds } from "#core/kernel/consul/consul-servers.ts";
import { type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Origin, SnapshotOriginSource } from "./contract.ts";

type SnapshotTraces = {
  /** Where Snapkeep took the snapshot, or where a user has said that a file is from. */
  label: SnapshotOriginSource;
  /** What the archive says about itself. null: Snapkeep took the snapshot. */
  file: { serverIds: RaftServerIds; datacenters: readonly string[] } | null;
};
type ConnectedDatacenter = SnapshotOriginSource & { servers: RaftServers };

const same: Origin = { kind: "same", source: null };
const unknown: Origin = { kind: "unknown", source: null };
const toOtherOrigin = ({ clusterId, clusterName, datacenter }: SnapshotOriginSource): Origin => ({
  kind: "other",
  source: { clusterId, clusterName, datacenter },
});

/**
 * Decides whether a snapshot is from the target. Different server IDs prove nothing, because a rebuilt datacenter has new
 * ones. Nor does an equal cluster ID, because a restore copies it into the target, or a server ID that two connected
 * datacenters have, because templates and cloned disks copy it.
 */
export function determineSnapshotOrigin(
  { label, file }: SnapshotTraces,
  target: Scope,
  connected: readonly ConnectedDatacenter[],
): Origin {
  const isTarget = (scope: Scope): boolean => toScopeKey(scope) === toScopeKey(target);
  if (file === null) return isTarget(label) ? same : toOtherOrigin(label);

  const owners = file.serverIds.flatMap((id) => {
    const datacenters = connected.filter(({ servers }) => toServerIds(servers).includes(id));
    return datacenters.length === 1 ? datacenters : [];
  });
  if (owners.some(isTarget)) return same;
  if (owners[0] !== undefined) return toOtherOrigin(owners[0]);

  const [archivedName] = file.datacenters;
  const isRuledOutByArchive = ({ datacenter }: Scope): boolean =>
    archivedName !== undefined && datacenter !== null && !file.datacenters.includes(datacenter);
  if (isRuledOutByArchive(target))
    return toOtherOrigin(
      isRuledOutByArchive(label)
        ? { clusterId: null, clusterName: "", datacenter: archivedName ?? null }
        : label,
    );

  if (label.clusterId === null) return unknown;
  if (label.clusterId === target.clusterId && label.datacenter === null) return unknown;
  return isTarget(label) ? same : toOtherOrigin(label);
}
