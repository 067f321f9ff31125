import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Inspection } from "#core/engine/archive/contract.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import {
  extractServerIds,
  extractServers,
  haveSameServer,
  type RaftServers,
  toServerIds,
} from "#core/kernel/consul/consul-servers.ts";
import { nullIfNotFound } from "#core/kernel/errors.ts";
import { type Datacenter, type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { HealthMonitor } from "#core/platform/clusters/index.ts";
import type { Origin, SnapshotOriginSource } from "./contract.ts";
import { determineSnapshotOrigin } from "./origin.ts";

export type OriginDeps = { snapshots: SnapshotService; contents: ContentsService; health: HealthMonitor };

/** Where a stored snapshot is from, seen from a target. For a file, this reads its index. */
export async function findOrigin(deps: OriginDeps, snapshot: SnapshotDetail, target: Scope): Promise<Origin> {
  if (snapshot.mode !== "file") return determineSnapshotOrigin({ label: snapshot, file: null }, target, []);
  const index = await deps.contents.loadIndex(await deps.snapshots.findStoredArchive(snapshot.id));
  const { datacenters } = index.facts.inspection as unknown as Inspection;
  const file = { serverIds: extractServerIds(snapshot.meta), datacenters: datacenters.names };
  const connected = await deps.health.listKnownServers();
  const origin = determineSnapshotOrigin({ label: snapshot, file }, target, connected);
  return origin.kind === "unknown" && (await isFromFormerServers(deps.snapshots, snapshot, target))
    ? { kind: "same", source: null }
    : origin;
}

/** Whether Snapkeep has taken snapshots with a file's servers in the target, and nowhere else. */
async function isFromFormerServers(
  snapshots: SnapshotService,
  { meta }: SnapshotDetail,
  target: Scope,
): Promise<boolean> {
  const servers = extractServers(meta).filter(({ id }) => id !== "");
  const datacenters = await snapshots.listDatacentersWithServers(servers);
  return datacenters.length > 0 && datacenters.every((dc) => toScopeKey(dc) === toScopeKey(target));
}

/** The datacenter whose servers wrote a file, if its label doesn't name it. This neither asks Consul nor reads the file. */
export async function findMislabelledFileSource(
  health: HealthMonitor,
  snapshot: SnapshotDetail | null,
): Promise<SnapshotOriginSource | null> {
  if (snapshot?.mode !== "file") return null;
  return findOtherWriter(health, extractServers(snapshot.meta), snapshot);
}

/** The same for a file that isn't stored yet. */
export async function findOtherWriter(
  health: HealthMonitor,
  servers: RaftServers,
  { clusterId, datacenter }: Scope,
): Promise<SnapshotOriginSource | null> {
  const label = { clusterId, clusterName: "", datacenter };
  const file = { serverIds: toServerIds(servers), datacenters: [] };
  return determineSnapshotOrigin({ label, file }, label, await health.listKnownServers()).source;
}

export const isMislabelled = async (health: HealthMonitor, snapshot: SnapshotDetail): Promise<boolean> =>
  (await findMislabelledFileSource(health, snapshot)) !== null;

/** Whether one of these servers belongs to another cluster than the target's. */
export async function areServersOfOtherCluster(
  deps: OriginDeps,
  servers: RaftServers,
  target: Datacenter,
): Promise<boolean> {
  const datacenters = await deps.health.listKnownServers();
  return datacenters.some((dc) => dc.clusterId !== target.clusterId && haveSameServer(dc.servers, servers));
}

/** The servers that wrote a snapshot. They are unknown once it is deleted. */
export async function readSnapshotServers(
  snapshots: SnapshotService,
  id: string | null,
): Promise<RaftServers> {
  const snapshot = id === null ? null : await snapshots.get(id).catch(nullIfNotFound);
  return extractServers(snapshot?.meta ?? null);
}

/** The servers of each datacenter's latest verified snapshot, by `toScopeKey`. */
export async function readLatestSnapshotServers(
  snapshots: SnapshotService,
  datacenters: readonly Datacenter[],
): Promise<Map<string, RaftServers>> {
  const servers = new Map<string, RaftServers>();
  for (const [key, { id }] of await snapshots.findLatestVerified(datacenters))
    servers.set(key, await readSnapshotServers(snapshots, id));
  return servers;
}
