import type { z } from "zod";
import { getIndexFacts } from "#core/engine/archive/changes/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import {
  createConflictError,
  createFieldError,
  createNotFoundError,
  nullIfExpected,
  nullIfNotFound,
} from "#core/kernel/errors.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { parseTimeCursor, toTimePage } from "#core/kernel/operations/time-pages.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import { createCancelledByError, type PreparedJob } from "#core/platform/jobs/index.ts";
import { createRestoreApprovals } from "./approvals.ts";
import { createAuthMethodBackupService } from "./auth-methods/saved-auth-methods.ts";
import type {
  AuthMethodsCheck,
  RestoreDetail,
  RestorePage,
  RollbackTokenCheck,
  restoreListInput,
  rollbackInput,
  WrittenAuthMethods,
} from "./contract.ts";
import { resolveCopyRole } from "./copy/role.ts";
import { decideTokenPlan } from "./copy/token-plan.ts";
import { resumeInterruptedRestores } from "./interrupted.ts";
import { createRestoreJobs } from "./jobs.ts";
import { createLateRestoreChecks } from "./late-restores.ts";
import { unknownHoldsMs } from "./names.ts";
import { createRestoreRowWriter, type NewRestoreRowDeps, toRestoreSecrets } from "./new-row.ts";
import { createMissingAcceptanceError } from "./preflight/acceptance.ts";
import { listCountedTokenIds } from "./preflight/deleted-tokens-check.ts";
import type { PreflightDeps } from "./preflight/deps.ts";
import { createRestoreJobPreparer } from "./preparations.ts";
import { createRestoreRepairs } from "./repairs/service.ts";
import { findRevokedTokens } from "./revoked-tokens.ts";
import { findRollbackObstacle, toRestoreDetail, toRestoreRow } from "./rows.ts";
import type { RestoreRunDeps } from "./run/deps.ts";
import type { RestoreRecord } from "./store.ts";
import { checkMaySkipSafety } from "./without-safety.ts";

type RestoreServiceDeps = Omit<RestoreRunDeps, "saveAuthMethods" | "repairs"> &
  Pick<NewRestoreRowDeps, "runner" | "countWritingPartialRestores"> & {
    box: SecretBox;
    approvals: ApprovalService;
  };
export type RestoreService = ReturnType<typeof createRestoreService>;

const logLinesMax = 200;

/**
 * Manages restores: one at a time per datacenter, with a row before the first byte and a comparison before any outcome.
 */
export function createRestoreService(deps: RestoreServiceDeps) {
  const { store, snapshots, clusters, preflights, clock, runner, db, audit, watchMs, checks } = deps;
  const authMethods = createAuthMethodBackupService(deps);
  const repairs = createRestoreRepairs(deps);
  const runDeps: RestoreRunDeps = {
    ...deps,
    saveAuthMethods: authMethods.saveLiveAuthMethodsIfAtRisk,
    repairs,
    announceRestore: (restore) =>
      deps.approvals.endUnusableRequests().finally(() => deps.announceRestore(restore)),
  };
  const jobs = createRestoreJobs(runDeps);
  const newRows = createRestoreRowWriter(deps);
  const approvals = createRestoreApprovals({
    snapshots,
    preflights,
    store,
    audit,
    clock,
    approvals: deps.approvals,
    runner,
    jobs,
    newRows,
  });

  clusters.addChangeGuard(async (clusterId) =>
    (await store.countBusyInCluster(clusterId)) > 0
      ? "A restore is running in this cluster. Wait until it finishes before you change the cluster."
      : null,
  );
  snapshots.addChangeGuard(async (snapshotId) => {
    const [dependentRestore] = await store.listNeedingSnapshot(
      snapshotId,
      new Date(clock.nowMs() - unknownHoldsMs),
    );
    if (dependentRestore === undefined) return null;
    const roleText = dependentRestore.snapshotId === snapshotId ? "the source" : "the safety snapshot";
    return `This snapshot is ${roleText} of restore ${dependentRestore.id}, which hasn't finished yet.`;
  });

  async function loadRecord(id: string): Promise<RestoreRecord> {
    const restore = await store.find(id);
    if (restore === null) throw createNotFoundError("restore");
    return restore;
  }

  async function checkRollbackTokens(
    id: string,
    typedToken: string | undefined,
  ): Promise<RollbackTokenCheck> {
    const undone = await loadRecord(id);
    const { token } = toRestoreSecrets({ token: typedToken });
    const question = { ...undone, snapshotId: undone.safetySnapshotId, undone, token };
    const { warnings, problem } = await findRevokedTokens(deps, question);
    return { warning: warnings[0] ?? null, tokenIds: listCountedTokenIds(warnings), problem };
  }

  const findSafetySnapshot = async ({ safetySnapshotId }: RestoreRecord) =>
    safetySnapshotId === null ? null : snapshots.get(safetySnapshotId).catch(nullIfExpected);
  const { readRollbackLimits, ...preparer } = createRestoreJobPreparer({
    snapshots,
    clusters,
    store,
    watchMs,
    clock,
    runner,
    jobs,
    newRows,
    loadRecord,
    findSafetySnapshot,
    requestRestore: approvals.requestRestore,
  });
  const { prepareRepeatedComparison } = preparer;
  const lateChecks = createLateRestoreChecks({ ...runDeps, jobs, prepareRepeatedComparison });

  return {
    loadRecord,
    compareUnansweredRestores: lateChecks.compareUnansweredRestores,
    repairs,

    async listPage(
      input: z.output<typeof restoreListInput>,
      viewer: Caller,
      reach: Reach = null,
    ): Promise<RestorePage> {
      const restores = await store.listPage(
        parseTimeCursor(input.cursor),
        input.limit,
        reach,
        input.snapshotId,
      );
      const { rows, nextCursor } = toTimePage(restores, input.limit, ({ startedAt }) => startedAt);
      const rolledBack = await store.filterRolledBackIds(rows.map(({ id }) => id));
      const findRequest = await deps.approvals.loadRequests(rows.map(({ id }) => id));
      return {
        rows: await Promise.all(
          rows.map(async (restore) => ({
            ...toRestoreRow(restore, jobs.get(restore.id)?.progress ?? null, {
              isRolledBack: rolledBack.has(restore.id),
              reach,
              request: findRequest(restore.id),
            }),
            mayApprove: await approvals.checkMayApprove(restore, viewer),
          })),
        ),
        nextCursor,
      };
    },

    async get(id: string, viewer: Caller, reach: Reach = null): Promise<RestoreDetail> {
      const restore = await loadRecord(id);
      const lines = await store.readPreflightChecksOrEmpty(restore);
      const copyRole = await resolveCopyRole(store, restore);
      const isWaitingCopy = restore.state === "waiting" && copyRole === "copy";
      const cluster = isWaitingCopy
        ? await clusters.get(restore.clusterId ?? "").catch(nullIfNotFound)
        : null;
      const parts = {
        reach,
        isRolledBack: (await store.filterRolledBackIds([id])).has(id),
        steps: await store.listSteps(id),
        log: await store.readLog(id, logLinesMax),
        samples: await store.listSamples(id),
        safety: await findSafetySnapshot(restore),
        returns: await store.listRollbacks(id),
        ...(await readRollbackLimits(restore)),
        withoutSafety: await checkMaySkipSafety(deps, restore, []),
        authMethods: await authMethods.readSaved(restore),
        lines,
        undoneLines:
          restore.returnOf === null
            ? null
            : await store.readPreflightChecksOrEmpty(await store.findOriginal(restore)),
        hasVault: await hasRestoredVault(deps, restore),
        copyRole,
        requestSource: await approvals.readRequestSource(restore),
        request: await approvals.findRequest(id),
        tokenPlan: cluster && decideTokenPlan({ cluster, checks: lines, secrets: jobs.typedSecrets.get(id) }),
        openRepairs: await repairs.readOpenRepairs(restore),
      };
      return toRestoreDetail(restore, jobs.get(id)?.progress ?? null, parts, viewer);
    },

    /** Takes too long for a transaction. @throws AppError `invalid_input`. */
    assertTokenAfter: newRows.assertNewTokenInSnapshot,
    /** The same for a rollback. Without its safety snapshot, the rollback itself says what is wrong. */
    async assertTokenAfterRollback({ id, tokenAfter }: z.output<typeof rollbackInput>): Promise<void> {
      const safety = await findSafetySnapshot(await loadRecord(id));
      if (!tokenAfter || safety?.state !== "verified") return;
      const { inSnapshot, text } = await preflights.checkTokenInSnapshot(safety.id, tokenAfter);
      if (!inSnapshot) throw createFieldError("tokenAfter", text);
    },
    checkRollbackTokens,
    /**
     * Asks Consul, so it can't run in a transaction. The rollback itself reports any other obstacle.
     * @param input gets the IDs of the accepted tokens, unless they can't be read.
     */
    async assertRevokedTokensAccepted(input: z.output<typeof rollbackInput>): Promise<void> {
      if (!input.accepted.includes("deleted_tokens")) input.deletedTokenIds = [];
      const restore = await loadRecord(input.id);
      const safety = await findSafetySnapshot(restore);
      if (findRollbackObstacle(restore, safety, await readRollbackLimits(restore)) !== null) return;
      const { warning, tokenIds, problem } = await checkRollbackTokens(input.id, input.token);
      if (problem === null) input.deletedTokenIds ??= tokenIds;
      if (warning !== null && !new Set(tokenIds).isSubsetOf(new Set(input.deletedTokenIds)))
        throw createMissingAcceptanceError([warning]);
    },
    ...preparer,

    async approve(id: string, approver: Caller, tx: Tx): Promise<PreparedJob> {
      jobs.assertNotStopping();
      return approvals.approveAndPrepareRestore(await loadRecord(id), approver, tx);
    },
    decline: (id: string, by: Caller, reason: string, tx: Tx): Promise<void> =>
      approvals.endRestoreRequest(id, { state: "declined", by, reason }, tx),

    /** @throws AppError `conflict` after the first byte was sent to Consul. */
    async cancel(id: string, by: Caller): Promise<void> {
      if ((await loadRecord(id)).state === "waiting")
        return db.transaction((tx) =>
          approvals.endRestoreRequest(id, { state: "withdrawn", by, reason: null }, tx),
        );
      const job = jobs.get(id);
      if (job === null) throw createConflictError("This restore has already finished.");
      const { firstByteSent, safetyId } = job.progress;
      if (firstByteSent)
        throw createConflictError("Data has already been sent to Consul, so the restore can't be cancelled.");
      job.abort(createCancelledByError(by.name));
      if (safetyId !== null) await snapshots.cancel(safetyId, by.name).catch(nullIfExpected);
      await job.done;
    },

    /** Creates auth methods from before the restore that neither snapshot may contain. */
    writeAuthMethods: async (id: string, token: string | undefined): Promise<WrittenAuthMethods> =>
      authMethods.recreateMissingAuthMethods(await loadRecord(id), toRestoreSecrets({ token }).token),
    checkAuthMethods: async (id: string): Promise<AuthMethodsCheck> =>
      authMethods.checkAuthMethodWriteRoute(await loadRecord(id)),

    /** Ends the monitoring early. */
    async endMonitoringEarly(id: string): Promise<void> {
      const job = jobs.get(id);
      if ((await loadRecord(id)).phase !== "watching" || job === null)
        throw createConflictError("This restore isn't being monitored.");
      job.progress.watching.abort();
      await job.done;
    },

    /** Runs once at start. */
    async cleanUpAfterCrash(): Promise<{ settled: number; openIntents: Set<string> }> {
      const resumed = await resumeInterruptedRestores({ store, checks, clock, runner, jobs });
      return { ...resumed, settled: resumed.settled + (await preflights.cleanUpAfterCrash()) };
    },

    start(): void {
      repairs.start();
      lateChecks.start();
    },

    async stop(graceMs: number): Promise<void> {
      // First, so that a restore without sent data doesn't start sending while others end.
      await Promise.all([jobs.stop(graceMs), preflights.stop(), lateChecks.stop()]);
      await repairs.stop();
    },
  };
}

/**
 * Whether a rollback has restored Vault's storage. It has no preflight, and that of the restore that it undoes was about
 * other data. null: this is no rollback that may have replaced data, or the snapshot's index doesn't tell.
 */
async function hasRestoredVault(
  { contents }: Pick<PreflightDeps, "contents">,
  { returnOf, state, snapshotId }: RestoreRecord,
): Promise<boolean | null> {
  if (returnOf === null || (state !== "succeeded" && state !== "unknown")) return null;
  // The restore's page must still open if the snapshot is deleted, or its disk fails.
  const index = await contents.openForSinglePass(snapshotId, null).catch(() => null);
  return index === null ? null : (getIndexFacts(index).hasVault ?? null);
}
