import { groupBy } from "#core/kernel/collections/group-by.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { TimeCursor } from "#core/kernel/operations/time-pages.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ClusterView, LargeLossFacts } from "#core/platform/clusters/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { DatacenterLosses, DeletionCheck, Loss } from "../contract.ts";
import type { FindEarlierSnapshots } from "./earlier-snapshots.ts";
import { isLargeLoss, type StoredLoss } from "./loss.ts";
import { describeLostCounts, describeMissingRecords } from "./loss-text.ts";
import type { LossFilter, LossPeriod, LossStore, StoredDeletionCheck } from "./store.ts";
import { type ShownLoss, toRestorableSnapshot, toSortedLossViews } from "./views.ts";

export type LossReports = ReturnType<typeof createLossReports>;
export type LossReportDeps = {
  store: LossStore;
  clusters: Pick<ClusterService, "get" | "list">;
  /** All known datacenters. */
  datacenters: () => readonly Datacenter[] | Promise<readonly Datacenter[]>;
  findEarlierSnapshots: FindEarlierSnapshots;
  clock: Clock;
};

/** The latest open large loss. It has no entry in `losses` if only counts show it. `words`: "180 of 180 keys". */
export type LargeLoss = { id: string; words: string; snapshot: Loss["snapshot"] | null };
/** What is missing in a datacenter now. */
export type LossState = DatacenterLosses & { large: LargeLoss | null };

const unchecked = { checkedAt: null, keys: null, problem: null, notChecked: [] };

/** Reads what is missing from the database, so that the server and the command line give the same answer. */
export function createLossReports({
  store,
  clusters,
  datacenters,
  findEarlierSnapshots,
  clock,
}: LossReportDeps) {
  function toDeletionCheck(check: StoredDeletionCheck | null, { liveCheck }: ClusterView): DeletionCheck {
    if (!liveCheck) return { ...unchecked, state: "off" };
    if (check === null || check.state === "off") return { ...unchecked, state: "waiting" };
    const { validUntil, ...result } = check;
    const isOld = result.state === "checked" && Date.parse(validUntil) < clock.nowMs();
    return isOld ? { ...result, state: "waiting" } : result;
  }

  async function addRestorableFlags(losses: readonly StoredLoss[]): Promise<ShownLoss[]> {
    const isRestorable = await store.loadRestorablePredicate(losses);
    return losses.map((loss) => ({ ...loss, isRestorable: isRestorable(loss) }));
  }

  async function listOpenLosses(...query: Parameters<LossStore["listOpen"]>): Promise<ShownLoss[]> {
    const losses = await addRestorableFlags(await store.listOpen(...query));
    const findings = await findEarlierSnapshots(losses.filter(({ isRestorable }) => !isRestorable));
    return losses.map((loss) => ({ ...loss, earlierSnapshot: findings.get(loss.id)?.snapshot ?? undefined }));
  }

  function toState(
    { clusterId, datacenter }: Datacenter,
    check: DeletionCheck,
    shownLosses: readonly ShownLoss[],
  ): LossState {
    const [large = null] = shownLosses.filter(isLargeLoss).map((loss) => ({
      id: loss.id,
      words: describeLostCounts(loss.lostCounts),
      snapshot: toRestorableSnapshot(loss),
    }));
    return { clusterId, datacenter, check, losses: toSortedLossViews(shownLosses, clock.nowMs()), large };
  }

  return {
    async readState(dc: Datacenter): Promise<LossState> {
      const check = toDeletionCheck(await store.findDeletionCheck(dc), await clusters.get(dc.clusterId));
      return toState(dc, check, await listOpenLosses(dc));
    },

    /** @param minimumLevel leaves out small losses with `notice`. A fleet can have thousands of them. */
    async listStates(minimumLevel: "small" | "notice" = "small"): Promise<LossState[]> {
      const clustersById = new Map((await clusters.list()).map((cluster) => [cluster.id, cluster]));
      const checks = await store.listDeletionChecks();
      const lossesByDatacenter = groupBy(await listOpenLosses({}, minimumLevel), toScopeKey);
      return (await datacenters())
        .map((dc) => {
          const cluster = clustersById.get(dc.clusterId);
          if (cluster === undefined) return null;
          return toState(
            dc,
            toDeletionCheck(checks.get(toScopeKey(dc)) ?? null, cluster),
            lossesByDatacenter.get(toScopeKey(dc)) ?? [],
          );
        })
        .filter((state) => state !== null);
    },

    /** Ended losses that no comparison of two snapshots shows. */
    listEndedBeforeSnapshot: async (dc: Datacenter, period: LossPeriod, take: number) =>
      toSortedLossViews(
        await addRestorableFlags(await store.listEndedBeforeNextSnapshot(dc, period, take)),
        clock.nowMs(),
      ),

    /** The losses that Snapkeep takes snapshots for, also after their end, unless they were marked as intended. */
    listUrgent: (dc: Datacenter) => store.listUrgent(new Date(0), dc),

    /** The open losses that can have an alert. */
    listAlerting: (): Promise<ShownLoss[]> => listOpenLosses({}, "notice"),
    async findByAlertKey(key: string): Promise<ShownLoss | null> {
      const loss = await store.findByAlertKey(key);
      return loss && ((await addRestorableFlags([loss]))[0] ?? null);
    },

    /** Newest first. */
    listOpenLarge: async (filter: LossFilter) => addRestorableFlags(await store.listOpenLarge(filter)),
    listLargePage: async (filter: LossFilter, after: TimeCursor | null, limit: number) =>
      addRestorableFlags(await store.listLargePage(filter, after, limit)),
    /** The large losses that were seen twice, newest first, for the health of their datacenters. */
    listLargeLossFacts: async () =>
      (await addRestorableFlags((await store.listOpenLarge()).filter(({ isSeenTwice }) => isSeenTwice))).map(
        toLargeLossFacts,
      ),
  };
}

function toLargeLossFacts(loss: ShownLoss): Datacenter & { removal: LargeLossFacts } {
  const lastFull = toRestorableSnapshot(loss);
  return {
    clusterId: loss.clusterId,
    datacenter: loss.datacenter,
    removal: {
      id: loss.id,
      lost: describeMissingRecords(loss),
      after: loss.snapshotAt?.toISOString() ?? null,
      before: loss.startedAt.toISOString(),
      lastFull: lastFull && { id: lastFull.snapshotId, takenAt: lastFull.takenAt },
    },
  };
}
