import type { Tx } from "#core/engine/db/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { LiveCheck, LiveState } from "../contract.ts";
import type { RemovalStore } from "../removal-store.ts";
import { toLost, viewOf } from "../removal-view.ts";
import type { Lost } from "../rule.ts";
import type { RemovalRecord } from "../store.ts";
import { asIntended, type Piece } from "./pieces.ts";
import type { LossStore, Report } from "./store.ts";
import { toLosses } from "./to-losses.ts";

export type LossReports = ReturnType<typeof createLossReports>;
export type ReportDeps = {
  store: LossStore;
  removalStore: RemovalStore;
  clusters: Pick<ClusterService, "get" | "list">;
  /** All known datacenters. */
  datacenters: () => readonly Datacenter[] | Promise<readonly Datacenter[]>;
  clock: Clock;
};

const unchecked = { checkedAt: null, keys: null, problem: null, notChecked: [] };

/** Reads what is missing from the database, so that the server and the command line give the same answer. */
export function createLossReports({ store, removalStore, clusters, datacenters, clock }: ReportDeps) {
  function checkOf({ check }: Report, { liveCheck }: ClusterView): LiveCheck {
    if (!liveCheck) return { ...unchecked, state: "off" };
    if (check === null || check.state === "off") return { ...unchecked, state: "waiting" };
    const { validUntil, ...result } = check;
    const isOld = result.state === "checked" && Date.parse(validUntil) < clock.nowMs();
    return isOld ? { ...result, state: "waiting" } : result;
  }

  /** A removal whose alert was turned off counts as confirmed. */
  function lossesOf(report: Report, cluster: ClusterView, standing: readonly RemovalRecord[]) {
    const removal =
      standing.find((row) => cluster.removalPercent > 0 && keyOf(row) === keyOf(report)) ?? null;
    const now = { ...report, ...cluster, nowMs: clock.nowMs(), removalId: removal?.id ?? null };
    return { removal, losses: toLosses(report.found?.pieces ?? [], now) };
  }

  async function toState(report: Report, cluster: ClusterView, standing: readonly RemovalRecord[]) {
    const { removal, losses } = lossesOf(report, cluster, standing);
    return {
      clusterId: report.clusterId,
      datacenter: report.datacenter,
      check: checkOf(report, cluster),
      losses: losses.map(({ loss }) => loss),
      removal: removal === null || isBack(removal, report) ? null : await viewOf(removal, removalStore),
    };
  }

  async function mark(dc: Datacenter, isMeant: (piece: Piece) => boolean, tx: Tx): Promise<void> {
    const report = await store.report(dc, tx);
    if (report.found === null) return;
    const pieces = report.found.pieces.map((piece) => (isMeant(piece) ? asIntended(piece) : piece));
    await store.put({ ...report, found: { ...report.found, pieces } }, tx);
  }

  async function withClusters(reports: readonly Report[]) {
    const known = new Map((await clusters.list()).map((cluster) => [cluster.id, cluster]));
    return reports.flatMap((report) => {
      const cluster = known.get(report.clusterId);
      return cluster === undefined ? [] : [{ report, cluster }];
    });
  }

  return {
    async of({ clusterId, datacenter }: Datacenter): Promise<LiveState> {
      const standing = await removalStore.standing({ clusterId, datacenter, reach: null });
      return toState(await store.report({ clusterId, datacenter }), await clusters.get(clusterId), standing);
    },

    async all(): Promise<LiveState[]> {
      const stored = new Map((await store.reports()).map((report) => [keyOf(report), report]));
      const reports = (await datacenters()).map(
        (dc) => stored.get(keyOf(dc)) ?? { ...dc, check: null, found: null },
      );
      const standing = await removalStore.standing();
      const all = await withClusters(reports);
      return Promise.all(all.map(({ report, cluster }) => toState(report, cluster, standing)));
    },

    /** A removal's counts start from the usual number. This gives it the missing keys of its loss, which pages show. */
    async exactLost(row: RemovalRecord): Promise<Lost[]> {
      const { losses } = lossesOf(await store.report(row), await clusters.get(row.clusterId), [row]);
      const loss = losses.find(
        ({ loss }) => loss.removalId === row.id && loss.snapshot.snapshotId === row.fullSnapshotId,
      )?.loss;
      const had =
        loss === undefined ? undefined : (await removalStore.countsOf(loss.snapshot.snapshotId))?.keys;
      const missing = (loss?.parts ?? []).reduce(
        (sum, { kind, count }) => sum + (kind === "kv" ? count : 0),
        0,
      );
      if (had === undefined || missing === 0 || missing > had) return toLost(row);
      return toLost(row).map((one) =>
        one.name === "keys" ? { ...one, usual: had, left: had - missing } : one,
      );
    },

    isBack: async (removal: RemovalRecord): Promise<boolean> => isBack(removal, await store.report(removal)),

    /** The loss with this ID, or the one of the removal with this ID. */
    async find(id: string) {
      const standing = await removalStore.standing();
      for (const { report, cluster } of await withClusters(await store.reports())) {
        const { losses } = lossesOf(report, cluster, standing);
        const found = losses.find(({ loss }) => loss.id === id || loss.removalId === id);
        if (found === undefined) continue;
        const keys = new Set(found.pieces.map(pieceKey));
        return {
          ...found.loss,
          clusterName: cluster.name,
          markIntended: (tx: Tx) => mark(report, (piece) => keys.has(pieceKey(piece)), tx),
        };
      }
      return null;
    },
  };
}

const pieceKey = ({ afterId, kind, place: keyPath }: Piece): string => `${afterId} ${kind} ${keyPath?.keyId}`;

/** Consul lists the keys of a removal again. The removal itself only ends with the next snapshot. */
function isBack(removal: RemovalRecord, { found }: Report): boolean {
  const isOfKeys = toLost(removal).every(({ name }) => name === "keys" || name.startsWith("folder:"));
  if (!isOfKeys || found?.removalId !== removal.id) return false;
  return found.liveKinds.includes("kv") && found.pieces.every(({ removalId }) => removalId !== removal.id);
}
