import type { z } from "zod";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { Tx } from "#core/engine/db/index.ts";
import { createConflictError, createFieldError, nullIfNotFound } from "#core/kernel/errors.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { PreparedJob, StartedBy } from "#core/platform/jobs/index.ts";
import type { createRestoreApprovals, RestoreRequester } from "./approvals.ts";
import type { rollbackInput, startRestoreInput } from "./contract.ts";
import type { RestoreJobs } from "./jobs.ts";
import { type createRestoreRowWriter, toRestoreSecrets } from "./new-row.ts";
import { wereClusterAddressesReplaced } from "./other-consul.ts";
import { findComparisonObstacle, findRollbackObstacle, type RollbackLimits } from "./rows.ts";
import type { RestoreRunDeps, RestoreSecrets } from "./run/deps.ts";
import type { RestoreRecord } from "./store.ts";
import { assertMaySkipSafety, checkMaySkipSafety } from "./without-safety.ts";

type Deps = Pick<RestoreRunDeps, "store" | "snapshots" | "clusters" | "clock" | "watchMs"> & {
  runner: string;
  jobs: RestoreJobs;
  newRows: ReturnType<typeof createRestoreRowWriter>;
  loadRecord: (id: string) => Promise<RestoreRecord>;
  findSafetySnapshot: (restore: RestoreRecord) => Promise<SnapshotDetail | null>;
  requestRestore: ReturnType<typeof createRestoreApprovals>["requestRestore"];
};

type Requester = StartedBy & { subject?: AuditSubject };

const toRequestedSecrets = (
  input: Pick<z.output<typeof rollbackInput>, "token" | "tokenAfter" | "repair" | "saveTokenAfter">,
  { subject }: Requester,
) => ({
  ...toRestoreSecrets(input),
  repairRequest: input.repair ? subject : undefined,
  saveTokenRequest: input.saveTokenAfter ? subject : undefined,
});

/** Decides whether a restore, a rollback or another comparison can start, and returns the work for after the commit. */
export function createRestoreJobPreparer(deps: Deps) {
  const { store, clusters, clock, jobs, newRows, loadRecord, findSafetySnapshot } = deps;

  const needsApproval = async (clusterId: string) =>
    (await clusters.get(clusterId)).restoreApproval === "second-person";

  /** Accepts the datacenter's name, also as `staging/dc1`, because two clusters can have a dc1. */
  async function assertTypedDatacenterMatches(
    typed: string,
    target: { clusterId: string | null; clusterName?: string; datacenter: string },
  ): Promise<void> {
    const { clusterId, clusterName, datacenter } = target;
    if (typed === datacenter || typed === `${clusterName}/${datacenter}`) return;
    const name = clusterId === null ? null : (await clusters.get(clusterId)).name;
    if (typed === `${name}/${datacenter}`) return;
    const userMessage = "This doesn't match the datacenter name";
    throw createFieldError("confirmDatacenter", userMessage);
  }

  /** @param isRequest whether it waits for approval. */
  async function checkNewRestore(
    input: z.output<typeof startRestoreInput>,
    by: Requester,
    isRequest: boolean,
    tx: Tx,
  ) {
    jobs.assertNotStopping();
    await assertTypedDatacenterMatches(input.confirmDatacenter, input);
    const isApprovalNeeded = await needsApproval(input.clusterId);
    if (isApprovalNeeded && !isRequest)
      throw createConflictError("Restores in this cluster require approval. Request approval instead.");
    if (!isApprovalNeeded && isRequest)
      throw createConflictError(
        "Restores in this cluster don't require approval. Start the restore directly.",
      );
    const binding = await newRows.requireMatchingPreflight(input);
    await newRows.assertNoOtherWriter(input.clusterId, input.datacenter, tx);
    const secrets = toRequestedSecrets(input, by);
    const hasSecrets = Object.values(secrets).some((secret) => secret !== undefined);
    return { newRow: { ...input, ...binding, returnOf: null, isWaiting: isRequest, hasSecrets }, secrets };
  }

  /** What decides whether a restore can still be rolled back. */
  async function readRollbackLimits(restore: RestoreRecord, tx?: Tx): Promise<RollbackLimits> {
    // A restore outlives its cluster.
    const hasApprovals = (await needsApproval(restore.clusterId ?? "").catch(nullIfNotFound)) === true;
    const { finishedAt } = await store.findOriginal(restore);
    return {
      sentLater: await store.findLaterRestoreKind(restore, tx),
      isOtherConsul: await wereClusterAddressesReplaced(clusters, restore),
      approvedUntilMs: hasApprovals ? (finishedAt?.getTime() ?? 0) + deps.watchMs : null,
      nowMs: clock.nowMs(),
    };
  }

  return {
    /** Writes the row. Call `start` after the commit. */
    async prepare(input: z.output<typeof startRestoreInput>, by: Requester, tx: Tx): Promise<PreparedJob> {
      const { newRow, secrets } = await checkNewRestore(input, by, false, tx);
      const created = await newRows.create(newRow, by, tx);
      return { id: created.id, start: jobs.createStarter(created, secrets) };
    },
    async request(
      input: z.output<typeof startRestoreInput>,
      by: RestoreRequester,
      tx: Tx,
    ): Promise<{ id: string }> {
      const { newRow, secrets } = await checkNewRestore(input, by, true, tx);
      return { id: await deps.requestRestore(newRow, by, secrets, tx) };
    },

    readRollbackLimits,

    /** A rollback: restores the safety snapshot of a restore into the same datacenter. */
    async prepareRollback(
      input: z.output<typeof rollbackInput>,
      by: Requester,
      tx: Tx,
    ): Promise<PreparedJob> {
      jobs.assertNotStopping();
      const restore = await loadRecord(input.id);
      const { safetySnapshotId, clusterId, datacenter } = restore;
      await assertTypedDatacenterMatches(input.confirmDatacenter, restore);
      // A rollback whose outcome is unknown can be repeated.
      const started = await store.findStarted({ returnOf: restore.id }, ["succeeded"]);
      if (started !== null)
        throw createConflictError(
          `${started.byName} has already started this rollback. See ${started.id} for its result.`,
        );
      const limits = await readRollbackLimits(restore, tx);
      const obstacle = findRollbackObstacle(restore, await findSafetySnapshot(restore), limits);
      if (obstacle !== null || safetySnapshotId === null || clusterId === null)
        throw createConflictError(obstacle ?? "This restore can't be rolled back.");
      await newRows.assertNoOtherWriter(clusterId, datacenter, tx);
      const { reason, withoutSafetyReason } = input;
      assertMaySkipSafety(withoutSafetyReason, await checkMaySkipSafety(deps, restore, []));
      const created = await newRows.create(
        {
          snapshotId: safetySnapshotId,
          clusterId,
          datacenter,
          reason,
          withoutSafetyReason,
          preflightId: null,
          accepted: input.accepted.filter((name) => name === "deleted_tokens"),
          liveIndex: null,
          origin: { kind: "same", source: null },
          returnOf: restore.id,
          isWaiting: false,
          hasSecrets: false,
        },
        by,
        tx,
      );
      const secrets = { ...toRequestedSecrets(input, by), acceptedTokenIds: input.deletedTokenIds };
      return { id: created.id, start: jobs.createStarter(created, secrets) };
    },

    /** Prepares another comparison for a restore whose outcome is unknown. */
    async prepareRepeatedComparison(id: string, secrets: RestoreSecrets, tx: Tx): Promise<PreparedJob> {
      jobs.assertNotStopping();
      const restore = await loadRecord(id);
      const obstacle = findComparisonObstacle(restore, {
        sentLater: await store.findLaterRestoreKind(restore, tx),
        isOtherConsul: await wereClusterAddressesReplaced(clusters, restore),
        nowMs: clock.nowMs(),
      });
      if (obstacle !== null) throw createConflictError(obstacle);
      await newRows.assertNoOtherWriter(restore.clusterId ?? "", restore.datacenter, tx);
      const data = { state: "interrupted", phase: "comparing", runner: deps.runner } as const;
      if (!(await store.updateIfInState(id, restore.state, data, tx)))
        throw createConflictError("A comparison is already running.");
      const claimed = { ...restore, ...data };
      const start = (subject: AuditSubject) =>
        jobs.startRestoreJobAtPhase("comparing", { row: claimed, secrets, subject });
      return { id, start };
    },
  };
}
