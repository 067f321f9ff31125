import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { nullIfExpected, nullIfNotFound } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import { type ClusterService, hasNewAddress } from "#core/platform/clusters/index.ts";
import type { RestoreRecord } from "../store.ts";

type Deps = { clusters: ClusterService; snapshots: SnapshotService; contents: ContentsService; log: Logger };

/**
 * The AccessorID of the token with which Snapkeep took the restored snapshot. Its secret may only go to a Consul that has
 * received the whole archive, and therefore learns nothing new.
 * @returns null if it is unknown or can't be used.
 */
export async function findRestoredSnapshotAccessor(
  { clusters, snapshots }: Pick<Deps, "clusters" | "snapshots">,
  row: RestoreRecord,
): Promise<string | null> {
  if (row.allSentAt === null && row.consulStatus !== 200) return null;
  const cluster = await clusters.get(row.clusterId ?? "").catch(nullIfNotFound);
  if (cluster === null || hasNewAddress(row.addressesJson, cluster.addresses)) return null;
  return (await snapshots.openArchive(row.snapshotId).catch(nullIfExpected))?.tokenAccessorId ?? null;
}

/** Reads that token's secret from the archive. Snapkeep never uses any other token from an archive. */
export async function readTokenThatTookSnapshot(deps: Deps, row: RestoreRecord): Promise<string | null> {
  const accessorId = await findRestoredSnapshotAccessor(deps, row);
  if (accessorId === null) return null;
  // A secondary datacenter's snapshot may not contain the token.
  const record = await deps.contents
    .revealRecord(row.snapshotId, "acl-token", accessorId)
    .catch((error: unknown) => {
      deps.log.debug({ err: error, restoreId: row.id }, "previous token could not be read from the snapshot");
      return null;
    });
  const secret = record?.fields.SecretID;
  return typeof secret === "string" && secret !== "" ? secret : null;
}

/** Why this caller's restore can't save a token, or null. The token belongs to the whole cluster. */
export function explainSaveTokenRefusal(
  caller: Caller | null,
  { clusterId }: Pick<RestoreRecord, "clusterId">,
): string | null {
  if (caller?.kind === "system") return null;
  const verdict = evaluateAccess(caller ?? { grants: [] }, "cluster.manage", [
    { clusterId, datacenter: null },
  ]);
  return verdict.allowed ? null : `${verdict.reason}.`;
}
