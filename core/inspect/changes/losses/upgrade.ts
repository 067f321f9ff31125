// Upgrades the losses of earlier versions. They are in JSON, which a migration in SQL can't take apart.

import { z } from "zod";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { type LossLevel, missingPart, loss as shownLoss } from "../contract.ts";
import { lostRecordsMin } from "../rule/counts.ts";
import { createStoredLoss, isNoticeOrSmaller, rankLossLevel, type TrackedLoss } from "./loss.ts";
import { sumPartCounts } from "./lost-counts.ts";
import { markAllAsExpectedDeletions } from "./missing.ts";
import { compareMissingParts, isPathOverlap, toFolderKeyPath } from "./missing-parts.ts";
import type { LossStore } from "./store.ts";

/** What was missing in one folder or of one record type. */
const formerPiece = missingPart.extend({
  snapshot: shownLoss.shape.snapshot,
  missingIn: shownLoss.shape.missingIn,
  removalId: z.string().nullable(),
  seenAtMs: z.number(),
  isIntended: z.boolean(),
  isLarge: z.boolean().optional(),
});
type Piece = z.infer<typeof formerPiece>;
export const storedFormerLossReport = defineStoredJson(
  "the losses of an earlier version",
  z.object({ pieces: z.array(formerPiece) }),
);

/** Pieces of one snapshot that were seen within this time were shown as one loss. */
const togetherMs = 10 * minuteMs;
const neverEssentialKinds: readonly string[] = ["kv", "node", "service", "acl-token"];

type Deps = { store: LossStore; clusters: Pick<ClusterService, "list">; clock: SeenClock };

export async function upgradeLosses(deps: Deps): Promise<void> {
  await moveFormerLossesToRows(deps);
  await deps.store.upgradeOpen((loss) => suppressUpgradeAlert(loss, deps.clock));
}

/** The upgrade sends nothing: a notice stays one at any age, and the three days of a warning begin now. */
function suppressUpgradeAlert(loss: TrackedLoss, clock: SeenClock): TrackedLoss {
  if (isNoticeOrSmaller(loss.level))
    return { ...loss, missing: loss.missing && markAllAsExpectedDeletions(loss.missing) };
  return { ...loss, alertedAt: loss.isSeenTwice ? new Date(clock.nowMs()) : null };
}

/** In data from 1.0, a datacenter's losses are one text. Each keeps its ID, its snapshot, and the key of its open alert. */
async function moveFormerLossesToRows(deps: Deps): Promise<void> {
  const { store, clock } = deps;
  if ((await store.listFormerReports()).length === 0) return;
  const clusters = await deps.clusters.list();
  await store.transaction(async (tx) => {
    for (const report of await store.listFormerReports(tx)) {
      const pieces = storedFormerLossReport.readOr(report.foundJson, null)?.pieces;
      if (pieces === undefined) continue;
      await store.clearFormerReport(report, tx);
      const cluster = clusters.find(({ id }) => id === report.clusterId);
      if (cluster === undefined) continue;
      const largeLosses = await store.listTracked(report);
      const losses = groupFormerPartsByLoss(pieces).flatMap((group) =>
        toLoss(group, { cluster, datacenter: report.datacenter, largeLosses, clock }),
      );
      // A datacenter had one alert for the most urgent loss, beside that of an open large loss.
      const [mostUrgentLoss] = losses
        .filter(({ endedAt, alertKey, level }) => endedAt === null && alertKey === null && level !== "small")
        .sort(
          (a, b) =>
            rankLossLevel(b.level) - rankLossLevel(a.level) || b.startedAt.getTime() - a.startedAt.getTime(),
        );
      if (mostUrgentLoss !== undefined)
        mostUrgentLoss.alertKey = `${report.clusterId}/${report.datacenter}/loss`;
      await store.save(
        largeLosses,
        losses.map((loss) => suppressUpgradeAlert(loss, clock)),
        tx,
      );
    }
  });
}

function groupFormerPartsByLoss(pieces: readonly Piece[]): Piece[][] {
  let startMs = Number.NEGATIVE_INFINITY;
  const groups = Map.groupBy(
    pieces.toSorted((a, b) => a.seenAtMs - b.seenAtMs),
    ({ seenAtMs, removalId: largeLossId, snapshot, isIntended }) => {
      if (seenAtMs - startMs > togetherMs) startMs = seenAtMs;
      return largeLossId ?? `${snapshot.snapshotId} ${startMs} ${isIntended}`;
    },
  );
  return [...groups.values()];
}

type Context = {
  cluster: ClusterView;
  datacenter: string;
  largeLosses: readonly TrackedLoss[];
  clock: SeenClock;
};

function toLoss(
  pieces: readonly Piece[],
  { cluster, datacenter, largeLosses, clock }: Context,
): TrackedLoss[] {
  const [first] = pieces;
  if (first === undefined) return [];
  const { snapshot, missingIn, seenAtMs, removalId: largeLossId, isIntended } = first;
  const parts = pieces.map((piece) => missingPart.parse(piece)).sort(compareMissingParts);
  const formerId = `${snapshot.snapshotId}-${seenAtMs.toString(36)}`;
  if (largeLossId !== null)
    return largeLosses
      .filter(({ id }) => id === largeLossId)
      .map((largeLoss) => ({ ...largeLoss, parts, formerId }));
  const level = judgeFormerLevel(pieces, cluster);
  const dc = { clusterId: cluster.id, clusterName: cluster.name, datacenter };
  const loss: TrackedLoss = {
    ...createStoredLoss(dc, { at: new Date(seenAtMs), seenAt: new Date(clock.seenMs()) }),
    level,
    currentLevel: level,
    isSeenTwice: true,
    snapshotId: snapshot.snapshotId,
    snapshotAt: new Date(snapshot.takenAt),
    missingInId: missingIn?.snapshotId ?? null,
    missingInAt: missingIn && new Date(missingIn.takenAt),
    parts,
    formerId,
    missing: null,
  };
  return [isIntended ? { ...loss, endedAt: new Date(clock.nowMs()), markedBy: "A user" } : loss];
}

function judgeFormerLevel(pieces: readonly Piece[], { watchedFolders }: ClusterView): LossLevel {
  const isWatched = (piece: Piece) =>
    watchedFolders.some((folder) => isPathOverlap(toFolderKeyPath(folder), piece.place));
  if (pieces.some((piece) => piece.isLarge || isWatched(piece))) return "critical";
  if (pieces.some(({ kind }) => !neverEssentialKinds.includes(kind))) return "warning";
  return sumPartCounts(pieces) >= lostRecordsMin ? "notice" : "small";
}
