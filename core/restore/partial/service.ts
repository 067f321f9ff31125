import type { z } from "zod";
import type { Tx } from "#core/engine/db/index.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import { type AppError, createConflictError, createNotFoundError } from "#core/kernel/errors.ts";
import { newPartialRestoreId } from "#core/kernel/ids.ts";
import { pickScope } from "#core/kernel/operations/scope.ts";
import { parseTimeCursor, toTimePage } from "#core/kernel/operations/time-pages.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import type { AuditSubject } from "#core/platform/audit/index.ts";
import type { PreparedJob, StartedBy } from "#core/platform/jobs/index.ts";
import { checkWarningsAccepted } from "./accepted.ts";
import { createApprovalCheck, type PlanApplier } from "./approval.ts";
import type {
  applyInput,
  PartialRestore,
  PartialRestoreItemsPage,
  PartialRestoreState,
  PartialRestoreWithApproval,
  PlannedSelection,
  partialRestoreItemsInput,
  partialRestoreListInput,
  planInput,
  undoInput,
} from "./contract.ts";
import { assertPlanNotStarted, createPartialRestoreGuard, createRestoreRunningError } from "./guard.ts";
import { createPartialRestoreJobs, type PartialRestoreJobDeps } from "./jobs.ts";
import { listRevertedFolders } from "./names.ts";
import { createPartialRestoreFiles } from "./plan-files/files.ts";
import { countWritesInFolders } from "./plan-files/folder-writes.ts";
import { readCreatedAcls, readPlanItemsPage } from "./plan-files/items.ts";
import { createPlanCleanup } from "./plan-files/plan-cleanup.ts";
import {
  assertPlanReadable,
  createEmptyPlanFacts,
  parseStoredPlanFacts,
  type StoredPlanFacts,
  toFactsJson,
  toPartialRestore,
  undoableStates,
} from "./rows.ts";
import { buildAddFoldersRequest, type ResolvePlanChoice } from "./selection/add-folders.ts";
import type { PlanChoice } from "./selection/selection.ts";
import type { PartialRestoreRecord } from "./store.ts";
import { listUndos } from "./undos.ts";
import { createPlanValues } from "./values/service.ts";

type PartialRestoreServiceDeps = PartialRestoreJobDeps & {
  approvals: Pick<ApprovalService, "addKind">;
  box: SecretBox;
  runner: string;
};
type PlanRequest = Omit<z.output<typeof planInput>, "selections"> & {
  /** For pages, approvals and the audit log. */
  selections: readonly PlannedSelection[];
  /** Runs in the job, outside of the transaction. */
  choose: () => Promise<PlanChoice>;
};
export type PartialRestoreService = ReturnType<typeof createPartialRestoreService>;
/** Partial restores of snapshots: plan, apply, undo. Only one at a time writes to a datacenter. */
export function createPartialRestoreService(deps: PartialRestoreServiceDeps) {
  const { store, snapshots, clusters, clock } = deps;
  const files = createPartialRestoreFiles(deps.folder, deps.box);
  const planCleanup = createPlanCleanup({ ...deps, files });
  const guard = createPartialRestoreGuard(deps);
  const approval = createApprovalCheck(deps);

  const jobs = createPartialRestoreJobs({ ...deps, files, planCleanup });
  // Each edit of a cluster closes its client, which would stop the writes halfway.
  clusters.addChangeGuard(async (clusterId) =>
    (await store.countWritingInCluster(clusterId)) > 0
      ? "A partial restore is running in this cluster. Wait until it finishes before you change the cluster."
      : null,
  );

  deps.approvals.addKind("plan", {
    async explainOutdated({ basis: planId }) {
      const plan = await store.find(planId);
      if (plan?.state !== "planned") return "The plan was applied without it.";
      return (await guard.findChangeSincePlan(plan)) ?? guard.findRevertSincePlan(plan);
    },
  });

  async function loadRecord(id: string, tx?: Tx): Promise<PartialRestoreRecord> {
    const stored = await store.find(id, tx);
    if (stored === null) throw createNotFoundError("recovery");
    return stored;
  }

  const toCurrentView = (stored: PartialRestoreRecord, reach: Reach = null): PartialRestore =>
    toPartialRestore(stored, jobs.get(stored.id)?.progress ?? null, clock.nowMs(), reach);

  /** Changes the row's state if it currently has one of the given states and nothing else writes to the datacenter. */
  async function claimForWriting(
    id: string,
    from: readonly PartialRestoreState[],
    to: Partial<PartialRestoreRecord> & { state: PartialRestoreState },
    tx: Tx,
  ): Promise<PartialRestoreRecord> {
    jobs.assertNotStopping();
    const stored = await loadRecord(id, tx);
    if ((await store.countWriting(stored.clusterId, stored.datacenter, tx)) > 0) {
      const userMessage = `Another partial restore of ${stored.datacenter} is running. Wait until it finishes.`;
      throw createRestoreRunningError(userMessage);
    }
    const { canApply, canUndo } = toCurrentView(stored);
    const isUndo = to.state === "undoing";
    const isAllowed = isUndo ? canUndo : canApply;
    if (isAllowed) await (isUndo ? guard.assertMayUndo(stored, tx) : guard.assertMayApply(stored, tx));
    const data = { ...to, runner: deps.runner, heartbeatAt: new Date(clock.nowMs()) };
    if (!isAllowed || !(await store.updateIf(id, from, data, tx)))
      throw toStateConflict(to.state, toCurrentView(stored));
    return stored;
  }

  return {
    async listPage(input: z.output<typeof partialRestoreListInput>, reach: Reach = null) {
      const storedRows = await store.listPage({ ...input, before: parseTimeCursor(input.cursor) }, reach);
      const { rows, nextCursor } = toTimePage(storedRows, input.limit, ({ plannedAt }) => plannedAt);
      const findApproval = await store.loadApprovals(rows.map(({ id }) => id));
      return {
        rows: rows.map((stored) => ({
          ...toCurrentView(stored, reach),
          requestedBy: findApproval(stored.id)?.byName,
          changes: parseStoredPlanFacts(stored).changes,
        })),
        nextCursor,
      };
    },

    async get(id: string, reach: Reach = null): Promise<PartialRestoreWithApproval> {
      const stored = await loadRecord(id);
      const isPlanned = stored.state === "planned";
      return {
        ...toCurrentView(stored, reach),
        requestedBy: (await store.loadApprovals([id]))(id)?.byName,
        approvalText: isPlanned ? await approval.explainApprovalNeed(stored) : null,
      };
    },
    listItems: (input: z.output<typeof partialRestoreItemsInput>): Promise<PartialRestoreItemsPage> =>
      readPlanItemsPage(files, input),
    loadRecord,
    loadApprovals: store.loadApprovals,
    /** The folders that the same revert has put back before. */
    async listRepeatedFolders(
      snapshotId: string,
      selections: readonly PlannedSelection[],
    ): Promise<string[]> {
      const earlier = await store.findLastAppliedSame({
        snapshotId,
        selectionJson: JSON.stringify(selections),
      });
      if (earlier === null) return [];
      const skippedFolders = parseStoredPlanFacts(earlier).revert?.skippedFolders ?? [];
      return listRevertedFolders(selections).filter((folder) => !skippedFolders.includes(folder));
    },
    explainApprovalNeed: approval.explainApprovalNeed,
    explainRequest: approval.explainRequest,
    countWritesInFolders: (plan: PartialRestoreRecord, folders: readonly string[]) =>
      countWritesInFolders(files, plan, folders),
    values: createPlanValues({ ...deps, files, guard }),
    buildAddFoldersRequest: async (id: string, choose: ResolvePlanChoice) =>
      buildAddFoldersRequest(files, await loadRecord(id), choose),
    readCreatedAcls: (id: string) => readCreatedAcls(files, id),

    /** Writes the row. Call `start` after the commit. */
    async preparePlan(input: PlanRequest, by: StartedBy & PlanApplier, tx: Tx): Promise<PreparedJob> {
      jobs.assertNotStopping();
      const cluster = await clusters.get(input.clusterId);
      const archive = await snapshots.openArchive(input.snapshotId);
      const facts: StoredPlanFacts = {
        ...createEmptyPlanFacts(),
        folderCaller: by.folderCaller ?? null,
        snapshotTakenAt: archive.takenAt.toISOString(),
        snapshotDatacenter: archive.datacenter,
        snapshotScope: pickScope(await snapshots.readScope(input.snapshotId)),
      };
      const now = new Date(clock.nowMs());
      const created = await store.create(
        {
          id: newPartialRestoreId(),
          state: "planning",
          snapshotId: input.snapshotId,
          clusterId: cluster.id,
          clusterName: cluster.name,
          datacenter: input.datacenter,
          selectionJson: JSON.stringify(input.selections),
          byUserId: by.userId,
          byName: by.name,
          plannedAt: now,
          clusterUpdatedAt: new Date(cluster.updatedAt),
          addressesJson: JSON.stringify(cluster.addresses),
          sendsBefore: await deps.restoreStore.readLastSendNumber(tx),
          countsJson: toFactsJson(facts),
          correlationId: by.correlationId,
          heartbeatAt: now,
          runner: deps.runner,
        },
        tx,
      );
      const start = (subject: AuditSubject) =>
        jobs.plan({ row: created, token: input.token, subject }, input.choose);
      return { id: created.id, start };
    },

    /** @throws AppError `conflict` if the plan isn't ready or another partial restore is writing there. */
    async prepareApply(
      input: z.output<typeof applyInput>,
      by: StartedBy & PlanApplier & { isApproved: boolean },
      tx: Tx,
    ): Promise<PreparedJob> {
      const { id, reason, token } = input;
      const plan = await loadRecord(id, tx);
      assertPlanNotStarted(plan);
      assertPlanReadable(plan);
      if (!by.isApproved) await approval.assertNoApprovalNeeded(plan, by);
      const { correlationId, userId: byUserId, name: byName } = by;
      const appliedAt = new Date(clock.nowMs());
      const sendsBefore = await deps.restoreStore.readLastSendNumber(tx);
      const to = { state: "applying" as const, reason, correlationId, byUserId, byName, appliedAt };
      const claimed = await claimForWriting(id, ["planned"], to, tx);
      const facts = parseStoredPlanFacts(claimed);
      const countsJson = toFactsJson({
        ...facts,
        folderCaller: by.isApproved ? facts.folderCaller : (by.folderCaller ?? null),
        unacceptedText: checkWarningsAccepted(facts.warnings, input, by.isApproved),
        revert: facts.revert && { ...facts.revert, refusal: null },
      });
      await store.update(id, { sendsBefore, countsJson }, tx);
      return {
        id,
        start: (subject) =>
          jobs.apply({ row: { ...claimed, byName, countsJson }, token, subject }, input.accepted),
      };
    },

    /** Makes a revert ready again if an outage has kept it from writing. An approval is only good for one attempt. */
    async reopenAfterOutage(id: string, tx: Tx): Promise<void> {
      const plan = await loadRecord(id, tx);
      const facts = parseStoredPlanFacts(plan);
      if (!facts.isOutage || plan.appliedAt === null || (await store.loadApprovals([id]))(id) !== null)
        return;
      const countsJson = toFactsJson({ ...facts, isOutage: false, fixedFailureText: "" });
      await store.updateIf(
        id,
        ["failed"],
        { state: "planned", appliedAt: null, outcomeText: null, countsJson },
        tx,
      );
    },

    /** @throws AppError `conflict` if there is nothing to undo or another partial restore is writing there. */
    async prepareUndo(input: z.output<typeof undoInput>, by: StartedBy, tx: Tx): Promise<PreparedJob> {
      const { id, reason, token } = input;
      const undoneAt = new Date(clock.nowMs());
      const undo = { byName: by.name, at: undoneAt.toISOString(), reason };
      const undosJson = JSON.stringify([...listUndos(await loadRecord(id, tx)), undo]);
      const to = { state: "undoing" as const, correlationId: by.correlationId, undoneAt, undosJson };
      const row = await claimForWriting(id, undoableStates, to, tx);
      return { id, start: (subject) => jobs.undo({ row, token, subject }) };
    },

    resumeInterrupted: jobs.endInterruptedPartialRestores,
    start: () => planCleanup.start(),

    /** Aborts planning immediately. Applying and undoing stop after the current transaction. */
    async stop(): Promise<void> {
      await jobs.stop();
      await planCleanup.stop();
    },
  };
}

function toStateConflict(
  state: PartialRestoreState,
  { withoutUndoText, state: currentState }: PartialRestore,
): AppError {
  const text =
    state === "undoing"
      ? (withoutUndoText ?? "There is nothing to undo.")
      : currentState === "planned"
        ? "This plan has expired. Create a new one."
        : "This plan isn't ready, or has failed.";
  return createConflictError(text);
}
