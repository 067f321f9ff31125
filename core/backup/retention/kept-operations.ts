import { z } from "zod";
import { defineOperation, type Tx } from "#core/engine/db/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { type KeptList, keptList } from "./contract.ts";
import type { OldDatabase } from "./old-database.ts";
import type { RetentionStore } from "./store.ts";

type Deps = {
  retentionStore: Pick<RetentionStore, "listDestinationIds" | "listKeptBeyondRules">;
  copyStore: {
    acceptFoundSnapshots: (destinationId: string, tx: Tx) => Promise<number>;
    countUnacceptedSnapshots: (destinationId: string) => Promise<number>;
  };
  oldDatabase: Pick<OldDatabase, "readOpenFinding" | "releaseKeptSnapshots">;
  /** Updates open pages and the alerts. */
  onReleased: () => void;
};

const rowsMax = 200;
const emptyList: KeptList = { count: 0, bytes: 0, rows: [] };
const target = { kind: "retention", id: null, label: "retention" };

async function listSnapshotsAwaitingRelease({
  retentionStore,
  copyStore,
  oldDatabase,
}: Deps): Promise<KeptList> {
  const oldDatabaseFinding = await oldDatabase.readOpenFinding();
  // The list reads all snapshots and copies, and is usually empty.
  const unacceptedCounts = await Promise.all(
    (await retentionStore.listDestinationIds()).map(copyStore.countUnacceptedSnapshots),
  );
  if (oldDatabaseFinding === null && unacceptedCounts.every((count) => count === 0)) return emptyList;
  const rows = await retentionStore.listKeptBeyondRules(
    new Date(oldDatabaseFinding?.atMs ?? -1),
    new Date(oldDatabaseFinding?.seenMs ?? -1),
    rowsMax,
  );
  return {
    count: Number(rows[0]?.count ?? 0),
    bytes: Number(rows[0]?.allBytes ?? 0),
    rows: rows.map(({ id, clusterName, datacenter, takenAt, bytes, foundIn, inHistory }) => ({
      id,
      clusterName,
      datacenter,
      takenAt: new Date(takenAt).toISOString(),
      bytes: Number(bytes),
      isInHistory: Number(inHistory) > 0,
      reason:
        foundIn === null
          ? (oldDatabaseFinding?.text ?? "")
          : `Found in ${foundIn}, but unknown to Snapkeep's database.`,
    })),
  };
}

async function releaseKept({ retentionStore, copyStore, oldDatabase }: Deps, tx: Tx): Promise<void> {
  const isOld = (await oldDatabase.readOpenFinding(tx)) !== null;
  if (isOld) await oldDatabase.releaseKeptSnapshots(tx);
  let acceptedCount = 0;
  for (const id of await retentionStore.listDestinationIds())
    acceptedCount += await copyStore.acceptFoundSnapshots(id, tx);
  if (!isOld && acceptedCount === 0) throw createConflictError("No snapshots are waiting to be released.");
}

/** Lists and releases what an outdated database keeps, together with the unknown snapshots in destinations. */
export const createKeptOperations = (deps: Deps) => ({
  "retention.kept": defineOperation({
    api: ["GET /retention/kept", "List the snapshots that are kept beyond the rules"],
    output: keptList,
    permission: "snapshot.read",
    audit: "none",
    auditAction: "retention.kept",
    target: () => target,
    // The list covers all clusters.
    run: async ({ reach }) => (reach === null ? listSnapshotsAwaitingRelease(deps) : emptyList),
  }),
  "retention.releaseKept": defineOperation({
    api: ["POST /retention/kept/release", "Apply the rules to all snapshots that are kept beyond them"],
    output: z.object({}),
    permission: "destination.manage",
    signIn: "recent",
    audit: "change",
    auditAction: "retention.release_kept",
    target: () => ({ ...target, scopes: [everywhere] }),
    run: async (context) => {
      await releaseKept(deps, context.tx);
      context.afterCommit(deps.onReleased);
      return {};
    },
  }),
});
