import type { Tx } from "#core/engine/db/index.ts";
import { AppError, createConflictError, createPublicError } from "#core/kernel/errors.ts";
import { areAllAddressesNew, type ClusterService } from "#core/platform/clusters/index.ts";
import { isRevertPlan } from "./names.ts";
import { parseSelections } from "./rows.ts";
import type { PartialRestoreRecord, PartialRestoreStore } from "./store.ts";

/** What partial restores need to know about full restores. */
export type FullRestoreQueries = {
  /** The number of running or interrupted restores in a datacenter. */
  countBusyRestores: (clusterId: string, datacenter: string, tx: Tx) => Promise<number>;
  /** The number of the latest restore that has sent data. */
  readLastSendNumber: (tx: Tx) => Promise<number>;
  /** Those of these restores whose rollback has succeeded, and hasn't been reversed. */
  filterRolledBackIds: (ids: readonly string[]) => Promise<ReadonlySet<string | null>>;
  /** How many restores have sent data to the datacenter since then. */
  countRestoresSentSince: (
    dc: { clusterId: string | null; datacenter: string },
    sendNumber: number,
    more?: { tx: Tx },
  ) => Promise<number>;
};
type PlannedTarget = Pick<
  PartialRestoreRecord,
  "clusterId" | "datacenter" | "clusterUpdatedAt" | "addressesJson" | "sendsBefore"
>;

export const createRestoreRunningError = (userMessage: string): AppError =>
  new AppError("conflict", userMessage, { retryable: true, isPublic: true });

/** A caller whose response was lost repeats the request, and must not be told to write everything a second time. */
export function assertPlanNotStarted(plan: {
  id: string;
  byName: string;
  appliedAt: Date | string | null;
}): void {
  if (plan.appliedAt === null) return;
  throw createConflictError(
    `${plan.byName} has already started this partial restore. See ${plan.id} for its result.`,
  );
}

/** Checks outside of a plan that can prevent planning, applying or undoing. Each throws an AppError `conflict`. */
export function createPartialRestoreGuard({
  clusters,
  store,
  restoreStore,
}: {
  store: Pick<PartialRestoreStore, "hasAppliedSameSelection">;
  clusters: ClusterService;
  restoreStore: FullRestoreQueries;
}) {
  async function assertNoRestore({ clusterId, datacenter }: PlannedTarget, tx: Tx): Promise<void> {
    if (clusterId !== null && (await restoreStore.countBusyRestores(clusterId, datacenter, tx)) > 0)
      throw createRestoreRunningError(`A restore of ${datacenter} is running. Wait until it finishes.`);
  }

  /** @returns null if the plan can still be applied. @throws AppError `not_found` if its cluster was removed. */
  async function findChangeSincePlan(plan: PlannedTarget): Promise<string | null> {
    const cluster = await clusters.get(plan.clusterId ?? "");
    // The cluster may now be another Consul.
    if (Date.parse(cluster.updatedAt) !== plan.clusterUpdatedAt?.getTime())
      return "The cluster settings have changed since this plan was created.";
    const isRestored = (await restoreStore.countRestoresSentSince(plan, plan.sendsBefore)) > 0;
    return isRestored ? `${plan.datacenter} has been restored since this plan was created.` : null;
  }

  return {
    findChangeSincePlan,

    /** A pipeline that runs again requests its revert again, and the first approval settles both. */
    async findRevertSincePlan(plan: PartialRestoreRecord): Promise<string | null> {
      return isRevertPlan(parseSelections(plan)) && (await store.hasAppliedSameSelection(plan))
        ? "The folder has been reverted since this plan was created."
        : null;
    },

    async assertMayApply(plan: PlannedTarget, tx: Tx): Promise<void> {
      await assertNoRestore(plan, tx);
      const change = await findChangeSincePlan(plan);
      if (change !== null) throw createPublicError("conflict", `${change} Create a new plan.`);
    },

    async assertMayUndo(plan: PlannedTarget, tx: Tx): Promise<void> {
      const { datacenter, sendsBefore } = plan;
      const { addresses } = await clusters.get(plan.clusterId ?? "");
      if (areAllAddressesNew(plan.addressesJson, addresses))
        throw createConflictError(
          "All of the cluster's addresses have changed since then, so this partial restore can't be undone.",
        );
      await assertNoRestore(plan, tx);
      // A restore resets Raft's index, so an old index can belong to a newer write.
      if ((await restoreStore.countRestoresSentSince(plan, sendsBefore, { tx })) > 0)
        throw createConflictError(
          `${datacenter} has been fully restored since then, so there is nothing to undo.`,
        );
    },
  };
}
