import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { ConsulClient } from "#core/engine/consul/index.ts";
import { readSnapshotServers } from "#core/inspect/origin/index.ts";
import { type RaftServers, raftServerList } from "#core/kernel/consul/consul-servers.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import {
  type ClusterService,
  type HealthMonitor,
  haveServersChangedSinceCheck,
  OtherServersError,
  readAnsweringServers,
  withAddressCheck,
} from "#core/platform/clusters/index.ts";
import type { RestoreRecord, RestoreStore } from "./store.ts";

export type SameServersDeps = {
  store: RestoreStore;
  snapshots: SnapshotService;
  clusters: ClusterService;
  health: HealthMonitor;
};

const storedServers = defineStoredJson("the servers of a preflight", raftServerList);

/** A rollback has no preflight. It is meant for the servers of the safety snapshot that it restores. */
async function readCheckedServers(
  { store, snapshots }: SameServersDeps,
  row: RestoreRecord,
): Promise<RaftServers> {
  if (row.returnOf !== null) return readSnapshotServers(snapshots, row.snapshotId);
  const preflight = await store.findPreflight(row.preflightId ?? "");
  return storedServers.readOr(preflight?.serversJson ?? null, []);
}

/** The row of a running restore can be older than its safety snapshot. */
async function readSafetyServers(
  { store, snapshots }: SameServersDeps,
  { id }: RestoreRecord,
): Promise<RaftServers> {
  return readSnapshotServers(snapshots, (await store.find(id))?.safetySnapshotId ?? null);
}

async function areOtherServers(
  deps: SameServersDeps,
  row: RestoreRecord,
  answering: RaftServers,
): Promise<boolean> {
  const dc = { clusterId: row.clusterId ?? "", datacenter: row.datacenter };
  for (const servers of [await readCheckedServers(deps, row), await readSafetyServers(deps, row)])
    if (await haveServersChangedSinceCheck(deps.health, { ...dc, servers }, answering)) return true;
  return false;
}

const createOtherServersError = ({ returnOf }: RestoreRecord): OtherServersError =>
  new OtherServersError(
    returnOf === null ? "start a new restore" : "restore the safety snapshot like any other snapshot",
  );

/** @throws AppError `conflict` if these are known not to be the servers of the restore. */
export async function assertSameServersAsChecked(
  deps: SameServersDeps,
  row: RestoreRecord,
  servers: RaftServers,
): Promise<void> {
  if (await areOtherServers(deps, row, servers)) throw createOtherServersError(row);
}

/** An archive names its servers even if the token can't list them. @throws AppError `conflict`. */
export async function assertSafetyOfSameServers(deps: SameServersDeps, row: RestoreRecord): Promise<void> {
  await assertSameServersAsChecked(deps, row, await readSafetyServers(deps, row));
}

/** Whether the servers that answer now are known not to be those of the restore. */
export async function areOtherServersAnswering(
  deps: SameServersDeps,
  row: RestoreRecord,
  token: string | undefined,
  address?: string,
): Promise<boolean> {
  const client = await deps.clusters.getClient(row.clusterId ?? "");
  return areOtherServers(
    deps,
    row,
    await readAnsweringServers({ client, datacenter: row.datacenter, token, address }),
  );
}

/** @throws AppError `conflict` if other servers answer now. */
export async function assertSameServersAnswer(
  deps: SameServersDeps,
  row: RestoreRecord,
  token: string | undefined,
  address?: string,
): Promise<void> {
  if (await areOtherServersAnswering(deps, row, token, address)) throw createOtherServersError(row);
}

/** A client whose changes only go to the servers of the restore. @throws AppError `conflict` if others answer now. */
export async function createRepairClient(
  deps: SameServersDeps & { clock: Clock },
  row: RestoreRecord,
  token: string | undefined,
): Promise<ConsulClient> {
  await assertSameServersAnswer(deps, row, token);
  const client = await deps.clusters.getClient(row.clusterId ?? "");
  return withAddressCheck(client, deps.clock, (address) =>
    assertSameServersAnswer(deps, row, token, address),
  );
}
