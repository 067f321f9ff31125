import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { shareWithoutApproval } from "./contract.ts";
import { assertPlanReadable, parseSelections, parseStoredPlanFacts, type StoredPlanFacts } from "./rows.ts";
import { hasAclSelection } from "./selection/selection.ts";
import type { PartialRestoreRecord, PartialRestoreStore } from "./store.ts";

/** Who applies a plan. `folderCaller`: only the folder role allows it. Each such token or user has their own share. */
export type PlanApplier = { userId: string | null; folderCaller?: StoredPlanFacts["folderCaller"] };

/** Whether a partial restore needs approval like a full one: if it deletes, or changes permissions or many keys. */
export function createApprovalCheck(deps: {
  store: PartialRestoreStore;
  clusters: ClusterService;
  snapshots: SnapshotService;
  clock: Clock;
}) {
  const { store, clusters, snapshots, clock } = deps;

  /** The number of keys in the datacenter's latest snapshot. */
  async function readLatestKeyCount(clusterId: string, datacenter: string): Promise<number | null> {
    const latestId = await snapshots.findLatestGoodId(clusterId, datacenter);
    if (latestId === null) return null;
    return (await snapshots.get(latestId)).records.find(({ name }) => name === "KVS")?.count ?? 0;
  }

  /**
   * Counts what the plan writes, not what was selected, because any prefix can contain all keys.
   * The applier's other partial restores count, too, unless they were approved or needed no approval at any size.
   * @param userName how the text names that user.
   * @returns what needs the approval, as the end of a sentence about the plan. null: nothing does.
   */
  async function findWhyApprovalIsNeeded(
    plan: PartialRestoreRecord,
    { userId, folderCaller = null }: PlanApplier,
    userName: string,
  ): Promise<string | null> {
    assertPlanReadable(plan);
    const { clusterId, datacenter } = plan;
    if (clusterId === null || (await clusters.get(clusterId)).restoreApproval !== "second-person")
      return null;
    if (folderCaller?.isOwnSnapshot === true) return null;
    if (hasAclSelection(parseSelections(plan))) return "can change ACL records";
    const { keys, counts } = parseStoredPlanFacts(plan);
    if (counts.delete > 0) return "deletes keys or records";
    // A plan without this count has expired.
    if (keys === null || keys.written === 0) return null;
    const since = new Date(clock.nowMs() - dayMs);
    const applied = await store.listAppliedByUser({ clusterId, datacenter, userId, since });
    const findApproval = await store.loadApprovals(applied.map(({ id }) => id));
    const unapprovedRestores = applied.filter(({ id }) => findApproval(id) === null);
    for (const other of unapprovedRestores) assertPlanReadable(other);
    const earlierKeyCount = unapprovedRestores
      .map(parseStoredPlanFacts)
      .filter(
        (other) => other.folderCaller?.id === folderCaller?.id && other.folderCaller?.isOwnSnapshot !== true,
      )
      .reduce((sum, other) => sum + (other.keys?.written ?? 0), 0);
    const keyCount = Math.min(keys.all, (await readLatestKeyCount(clusterId, datacenter)) ?? keys.all);
    if (keys.written + earlierKeyCount <= keyCount * shareWithoutApproval) return null;
    const together =
      earlierKeyCount === 0 ? "" : `, together with what ${userName} restored there in the last 24 hours`;
    const percent = shareWithoutApproval * 100;
    return `changes more than ${percent}% of the keys in ${datacenter}${together}`;
  }

  /** @returns why someone else must approve it, or null. */
  async function explainApprovalNeed(
    plan: PartialRestoreRecord,
    applier: PlanApplier = { userId: plan.byUserId },
  ): Promise<string | null> {
    const cause = await findWhyApprovalIsNeeded(plan, applier, "you");
    return cause === null ? null : `This plan ${cause}, so someone else must approve it.`;
  }

  return {
    explainApprovalNeed,
    /** The same for the approver. */
    async explainRequest(
      plan: PartialRestoreRecord,
      requester: Pick<PartialRestoreRecord, "byUserId" | "byName">,
    ): Promise<string | null> {
      const applier = { userId: requester.byUserId, folderCaller: parseStoredPlanFacts(plan).folderCaller };
      const cause = await findWhyApprovalIsNeeded(plan, applier, requester.byName);
      return cause === null ? null : `Approval is required, because this plan ${cause}.`;
    },
    /** @throws AppError `conflict` if someone else must approve it. */
    async assertNoApprovalNeeded(plan: PartialRestoreRecord, applier: PlanApplier): Promise<void> {
      const text = await explainApprovalNeed(plan, applier);
      if (text !== null) throw createConflictError(text);
    },
  };
}
