import { readTokenSelf } from "#core/engine/consul/index.ts";
import { createConflictError, isAppError, nullIfExpected, nullIfNotFound } from "#core/kernel/errors.ts";
import { explainFixedToken } from "#core/platform/clusters/names.ts";
import type { DatacenterAccess } from "#core/restore/new-servers/index.ts";
import { assertSameServersAnswer } from "../same-servers.ts";
import type { RestoreRecord } from "../store.ts";
import type { RepairsDeps } from "./deps.ts";
import { findRestoredSnapshotAccessor, readTokenThatTookSnapshot } from "./previous-token.ts";

/** @returns null if Consul can't tell now. */
export const isTokenRejectedByConsul = ({
  client,
  datacenter,
  token,
}: DatacenterAccess): Promise<boolean | null> =>
  readTokenSelf(client, token, datacenter).then(
    () => false,
    (error: unknown) => (isAppError(error, "consul_denied") ? true : null),
  );

/** Replaces a cluster's saved token after a restore has removed it from Consul. */
export function createSavedTokenRepair(deps: RepairsDeps) {
  const { db, store, clusters, snapshots } = deps;

  /** Whether the saved token has taken a snapshot since the restore. The comparison may have used another token. */
  async function hasTokenWorkedSinceRestore({
    clusterId,
    datacenter,
    state,
    checkedAt,
  }: RestoreRecord): Promise<boolean> {
    if (clusterId === null || state !== "succeeded" || checkedAt === null) return false;
    const [latest] = (await snapshots.findLatestUnreplaced([{ clusterId, datacenter }])).values();
    if (latest === undefined) return false;
    const archive = await snapshots.openArchive(latest.id).catch(nullIfExpected);
    return archive?.tokenAccessorId != null && archive.takenAt > checkedAt;
  }

  /** Why Snapkeep can't change the cluster's token at all, or null. */
  async function findFixedTokenReason(row: RestoreRecord): Promise<string | null> {
    const cluster = await clusters.get(row.clusterId ?? "").catch(nullIfNotFound);
    return cluster && explainFixedToken(cluster);
  }

  /** Why the cluster can't switch to the token that took the snapshot, or null. */
  async function findPreviousTokenObstacle(row: RestoreRecord): Promise<string | null> {
    const unknownText =
      "Snapkeep can't use the token that took this snapshot. Edit the cluster and enter a token from the snapshot.";
    return (
      (await findFixedTokenReason(row)) ??
      ((await findRestoredSnapshotAccessor(deps, row)) === null ? unknownText : null)
    );
  }

  /** @returns the AccessorID of the new token. @throws AppError `conflict` unless Consul rejects the saved one. */
  async function replaceSavedToken(
    row: RestoreRecord,
    obstacle: string | null,
    readToken: () => Promise<string | null>,
  ): Promise<string> {
    if (obstacle !== null) throw createConflictError(obstacle);
    const { datacenter } = row;
    const client = await clusters.getClient(row.clusterId ?? "");
    const rejected = await isTokenRejectedByConsul({ client, datacenter, token: undefined });
    if (rejected === null)
      throw createConflictError(
        `Could not check the cluster's saved token. Try again when ${datacenter} responds and has a leader.`,
      );
    if (!rejected)
      throw createConflictError("Consul accepts the cluster's saved token, so Snapkeep keeps it.");
    const token = await readToken();
    const self = token === null ? null : await readTokenSelf(client, token, datacenter);
    if (token === null || self === null)
      throw createConflictError(
        "Could not read the token from the snapshot. Edit the cluster and enter one.",
      );
    await assertSameServersAnswer(deps, row, token);
    await db.transaction(async (tx) => {
      if ((await store.countBusyInCluster(row.clusterId ?? "", row.id)) > 0)
        throw createConflictError("Another restore is running in this cluster. Wait until it finishes.");
      await clusters.replaceToken(row.clusterId ?? "", token, tx);
    });
    return self.accessorId;
  }

  return {
    hasTokenWorkedSinceRestore,
    findPreviousTokenObstacle,
    /** Saves the token that took the snapshot. */
    savePreviousToken: async (row: RestoreRecord): Promise<string> =>
      replaceSavedToken(row, await findPreviousTokenObstacle(row), () =>
        readTokenThatTookSnapshot(deps, row),
      ),
    /** Saves a token that a user has entered. */
    saveToken: async (row: RestoreRecord, token: string): Promise<string> =>
      replaceSavedToken(row, await findFixedTokenReason(row), async () => token),
  };
}
