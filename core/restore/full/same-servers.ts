// The target of a restore is a set of servers. Its address can lead elsewhere afterwards: once staging has production's
// catalog, its own DNS resolves consul.service.consul to production.

import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { areOtherServers, idsOf, type ServerIds } from "#core/kernel/consul-servers.ts";
import { conflict } from "#core/kernel/errors.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { readAnsweringServers } from "#core/platform/clusters/index.ts";
import { serversOfSnapshot } from "#core/restore/origin/index.ts";
import { otherServersText } from "./names.ts";
import type { RestoreRecord } from "./store.ts";

type Deps = { snapshots: SnapshotService; clusters: ClusterService };

/** The servers that a restore is meant for. A rollback is meant for those of the safety snapshot that it restores. */
const serversOfRestore = (snapshots: SnapshotService, row: RestoreRecord): Promise<ServerIds> =>
  serversOfSnapshot(snapshots, row.returnOf === null ? row.safetySnapshotId : row.snapshotId).then(idsOf);

/** @throws AppError `conflict` if these are known not to be the servers of the restore. */
export async function assertSameServers(
  snapshots: SnapshotService,
  row: RestoreRecord,
  serverIds: ServerIds,
): Promise<void> {
  if (areOtherServers(await serversOfRestore(snapshots, row), serverIds)) throw conflict(otherServersText);
}

/** Whether the servers that answer now are known not to be those of the restore. */
export async function doOtherServersAnswer(
  { snapshots, clusters }: Deps,
  row: RestoreRecord,
  token: string | undefined,
): Promise<boolean> {
  const client = await clusters.client(row.clusterId ?? "");
  const serverIds = idsOf(await readAnsweringServers({ client, datacenter: row.datacenter, token }));
  return areOtherServers(await serversOfRestore(snapshots, row), serverIds);
}

/** @throws AppError `conflict` if other servers answer now. */
export async function assertSameServersAnswer(
  deps: Deps,
  row: RestoreRecord,
  token: string | undefined,
): Promise<void> {
  if (await doOtherServersAnswer(deps, row, token)) throw conflict(otherServersText);
}
