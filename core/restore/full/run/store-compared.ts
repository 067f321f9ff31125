import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { TemporaryToKeep } from "#core/backup/snapshots/index.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { newCorrelationId, newRequestId } from "#core/kernel/ids.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { findRestoredSnapshotAccessor } from "../repairs/previous-token.ts";
import type { RestoreRunDeps, RunningRestore } from "./deps.ts";
import type { ComparedSnapshot } from "./sides.ts";

const notStored = "The snapshot of the restored data could not be stored";

/**
 * Keeps the snapshot that has proven a restore as an ordinary one, so that the latest snapshot has the restored data. A
 * failure only shows in the restore's log and in the history, because the datacenter is restored all the same.
 */
export async function storeComparedSnapshot(
  deps: RestoreRunDeps,
  restoring: RunningRestore,
  compared: ComparedSnapshot,
): Promise<void> {
  await storeComparedSnapshotAndLog(deps, restoring, compared).catch((error: unknown) => {
    deps.log.warn(
      { err: error, restoreId: restoring.row.id },
      "snapshot after a restore could not be stored",
    );
    return restoring.steps.log(`${notStored}: ${toAppError(error).userMessage}`);
  });
}

/** Takes a new snapshot with the saved token. @returns whether it is stored. */
export async function takeSnapshotAfterRepairs(
  deps: RestoreRunDeps,
  restoring: RunningRestore,
): Promise<boolean> {
  const { id, failureText } = await takeOrKeepPostRestoreSnapshot(deps, restoring, {});
  if (failureText === null) await restoring.steps.log(`The repaired data is saved as snapshot ${id}`);
  return failureText === null;
}

async function storeComparedSnapshotAndLog(
  deps: RestoreRunDeps,
  restoring: RunningRestore,
  { snapshot, token }: ComparedSnapshot,
): Promise<void> {
  const { row, secrets, steps } = restoring;
  const dc = { clusterId: row.clusterId ?? "", datacenter: row.datacenter };
  const lastAttempt = (await deps.snapshots.findLatestAttempts([dc])).get(toScopeKey(dc));
  // A snapshot with another token says nothing about the saved one. The health check reports if Consul rejects that.
  if (token !== undefined) await deps.health.check(dc.clusterId, dc.datacenter);
  const isPrevious = ![undefined, secrets.token, secrets.tokenAfter].includes(token);
  const previousAccessorId = isPrevious ? await findRestoredSnapshotAccessor(deps, row) : null;
  const { id, failureText } = await takeOrKeepPostRestoreSnapshot(
    deps,
    restoring,
    { temporary: { ...snapshot, previousAccessorId } },
    token,
  );
  await steps.log(
    failureText === null ? `The restored data is saved as snapshot ${id}` : `${notStored}: ${failureText}`,
  );
  // Only an attempt with the saved token may end the alert about its failed snapshots.
  if (token !== undefined && lastAttempt?.failureCode === "consul_denied")
    await takeOrKeepPostRestoreSnapshot(deps, restoring, {});
}

async function takeOrKeepPostRestoreSnapshot(
  { db, snapshots, audit }: RestoreRunDeps,
  { row, subject: restoreSubject }: RunningRestore,
  from: { temporary?: TemporaryToKeep },
  token?: string,
): Promise<SnapshotDetail> {
  const note = `after restore ${row.id}`;
  const correlationId = newCorrelationId();
  const dc = { clusterId: row.clusterId ?? "", datacenter: row.datacenter };
  const input = { ...dc, mode: "consistent", maxStaleMs: 0, note, pin: false, token } as const;
  const by = { userId: row.byUserId, name: row.byName, requestId: newRequestId(), correlationId };
  const source = row.byUserId === null ? "api" : "manual";
  const target = { id: null, label: `${row.datacenter} in ${row.clusterName}`, scopes: [dc] };
  const subject = { ...restoreSubject, action: "snapshot.take", target, reason: note, correlationId };
  const { id, start } = await db.transaction(async (tx) => {
    await audit.write(subject, "intent", null, tx);
    return snapshots.prepareTake(input, { ...by, ...from, source }, tx);
  });
  start(subject);
  return snapshots.waitUntilEnded(id);
}
