import type { TemporaryToKeep } from "#core/backup/snapshots/index.ts";
import { readIndexRecords } from "#core/engine/archive/changes/index.ts";
import {
  isIssuedToken,
  mayBeRemovedByConsul,
  toKindAndIdentityKey,
} from "#core/engine/archive/identity/index.ts";
import { extractServers } from "#core/kernel/consul/consul-servers.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import type { RestoreComparisonSide } from "#core/restore/verdict/index.ts";
import { otherConsulText, wereClusterAddressesReplaced } from "../other-consul.ts";
import { assertSameServersAsChecked, type SameServersDeps } from "../same-servers.ts";
import type { RestoreRecord } from "../store.ts";
import type { RestoreRunDeps } from "./deps.ts";

/** A stored snapshot as one of the two sides of the comparison. */
export function createSnapshotSide(
  { snapshots, contents }: Pick<RestoreRunDeps, "snapshots" | "contents">,
  id: string,
): RestoreComparisonSide {
  return {
    open: async () => (await snapshots.openArchive(id)).open(),
    async listExpiringRecords(endsBeforeMs) {
      const index = await contents.loadIndex(await snapshots.findStoredArchive(id));
      const recordIds: string[] = [];
      for (const kind of ["acl-token", "prepared-query", "ca-root"] as const) {
        for await (const record of readIndexRecords(index, kind))
          if (mayBeRemovedByConsul(record, endsBeforeMs) || isIssuedToken(record))
            recordIds.push(toKindAndIdentityKey(record.kind, record.identity));
      }
      return recordIds;
    },
  };
}

/** The snapshot of the last comparison. `token` undefined is the cluster's saved one. */
export type ComparedSnapshot = {
  snapshot: Omit<TemporaryToKeep, "previousAccessorId">;
  token: string | undefined;
};
export type FreshSnapshots = ReturnType<typeof createVerificationSnapshotTaker>;

/** Snapshots of a restore's target, in a store of their own. The last one stays until `discard`. */
export function createVerificationSnapshotTaker(
  deps: SameServersDeps & Pick<RestoreRunDeps, "checks" | "log">,
  row: RestoreRecord,
  id = `check-${row.id}`,
) {
  const { clusters, snapshots, checks, log } = deps;
  let last: ComparedSnapshot | null = null;

  async function discard(): Promise<void> {
    last = null;
    await checks
      .remove(id)
      .catch((error: unknown) => log.warn({ err: error }, "verification snapshot could not be deleted"));
  }

  return {
    async take(token: string | undefined, signal: AbortSignal): Promise<void> {
      if (last !== null) await discard();
      if (await wereClusterAddressesReplaced(clusters, row)) throw createConflictError(`${otherConsulText}.`);
      const target = { clusterId: row.clusterId ?? "", datacenter: row.datacenter };
      const file = { id, store: checks };
      const taken = await snapshots.takeTemporary({
        ...target,
        ...file,
        token,
        signal,
        onBytes: () => undefined,
      });
      last = { snapshot: { ...taken, ...file }, token };
      await assertSameServersAsChecked(deps, row, extractServers(taken.report.meta));
    },
    open: () => checks.open(id),
    getLast: () => last,
    discard,
  };
}
