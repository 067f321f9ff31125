import type { z } from "zod";
import type { Clock } from "#core/kernel/clock.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import { readTimeCursor, toTimePage } from "#core/kernel/time-pages.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { ClusterView, RemovalFacts } from "#core/platform/clusters/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { LiveCheck, LiveState, Removal, RemovalsPage, removalsInput } from "../contract.ts";
import { isLarge, type StoredLoss } from "./loss.ts";
import type { LossFilter, LossPeriod, LossStore, StoredCheck } from "./store.ts";
import { type ShownLoss, toLosses, toRemoval, toRemovalFacts } from "./views.ts";

export type LossReports = ReturnType<typeof createLossReports>;
export type ReportDeps = {
  store: LossStore;
  clusters: Pick<ClusterService, "get" | "list">;
  /** All known datacenters. */
  datacenters: () => readonly Datacenter[] | Promise<readonly Datacenter[]>;
  clock: Clock;
};

const unchecked = { checkedAt: null, keys: null, problem: null, notChecked: [] };

/** Reads what is missing from the database, so that the server and the command line give the same answer. */
export function createLossReports({ store, clusters, datacenters, clock }: ReportDeps) {
  function checkOf(check: StoredCheck | null, { liveCheck }: ClusterView): LiveCheck {
    if (!liveCheck) return { ...unchecked, state: "off" };
    if (check === null || check.state === "off") return { ...unchecked, state: "waiting" };
    const { validUntil, ...result } = check;
    const isOld = result.state === "checked" && Date.parse(validUntil) < clock.nowMs();
    return isOld ? { ...result, state: "waiting" } : result;
  }

  async function shown(losses: readonly StoredLoss[]): Promise<ShownLoss[]> {
    const isRestorable = await store.restorable(losses);
    return losses.map((loss) => ({ ...loss, isRestorable: isRestorable(loss) }));
  }

  function toState(
    { clusterId, datacenter }: Datacenter,
    check: LiveCheck,
    open: readonly ShownLoss[],
  ): LiveState {
    const large = open.find(isLarge);
    const removal = large === undefined ? null : toRemoval(large);
    return { clusterId, datacenter, check, losses: toLosses(open, clock.nowMs()), removal };
  }

  return {
    async of(dc: Datacenter): Promise<LiveState> {
      const check = checkOf(await store.check(dc), await clusters.get(dc.clusterId));
      return toState(dc, check, await shown(await store.open(dc)));
    },

    /** @param least leaves out small losses with `notice`. A fleet can have thousands of them. */
    async all(least: "small" | "notice" = "small"): Promise<LiveState[]> {
      const known = new Map((await clusters.list()).map((cluster) => [cluster.id, cluster]));
      const checks = await store.checks();
      const open = groupBy(await shown(await store.open({}, least)), keyOf);
      return (await datacenters()).flatMap((dc) => {
        const cluster = known.get(dc.clusterId);
        if (cluster === undefined) return [];
        return toState(dc, checkOf(checks.get(keyOf(dc)) ?? null, cluster), open.get(keyOf(dc)) ?? []);
      });
    },

    /** Ended losses that no comparison of two snapshots shows. */
    backBeforeSnapshot: async (dc: Datacenter, period: LossPeriod, take: number) =>
      toLosses(await shown(await store.backBeforeSnapshot(dc, period, take)), clock.nowMs()),

    /** The open losses that can have an alert. */
    alerting: async (): Promise<ShownLoss[]> => shown(await store.open({}, "notice")),
    ofAlert: store.ofAlert,

    async removals(
      { cursor, limit, ...filter }: z.output<typeof removalsInput>,
      reach: Reach,
    ): Promise<RemovalsPage> {
      const found = await store.largePage({ ...filter, reach }, readTimeCursor(cursor), limit);
      const { rows, nextCursor } = toTimePage(found, limit, ({ startedAt }) => startedAt);
      return { rows: (await shown(rows)).map(toRemoval), nextCursor };
    },
    openRemoval: async (filter: LossFilter): Promise<Removal | null> =>
      (await shown(await store.openLarge(filter))).map(toRemoval)[0] ?? null,
    /** The large losses that were seen twice, newest first. */
    async removalFacts(): Promise<(Datacenter & { removal: RemovalFacts })[]> {
      const all = await shown((await store.openLarge()).filter(({ isSeenTwice }) => isSeenTwice));
      return all.map((loss) => ({
        clusterId: loss.clusterId,
        datacenter: loss.datacenter,
        removal: toRemovalFacts(loss),
      }));
    },
  };
}
