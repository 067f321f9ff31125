import type { ListedLoss, Loss, MissingPart } from "../contract.ts";
import {
  getLargestLossParts,
  getLevelInStatus,
  isShownInStatus,
  rankLossLevel,
  type StoredLoss,
  wasLargeLoss,
} from "./loss.ts";
import { sumPartCounts } from "./lost-counts.ts";
import { findCommonPrefixPath } from "./missing-parts.ts";
import { isLossOpen } from "./state.ts";

/** `isRestorable`: whether its snapshot is good. */
export type ShownLoss = StoredLoss & Pick<Loss, "isRestorable" | "earlierSnapshot" | "tokenCheck">;

type LossView = Omit<Loss, "snapshot"> & Pick<ListedLoss, "snapshot">;
type LossSelection = MissingPart["selections"][number];

const toSnapshotMoment = (snapshotId: string | null, at: Date | null) =>
  snapshotId === null || at === null ? null : { snapshotId, takenAt: at.toISOString() };

export const toRestorableSnapshot = (loss: ShownLoss) =>
  loss.isRestorable ? toSnapshotMoment(loss.snapshotId, loss.snapshotAt) : null;

/** The most urgent first. A loss that is only known from counts has no parts, and is left out. */
export const toSortedLossViews = (newestFirst: readonly ShownLoss[], nowMs: number): Loss[] =>
  newestFirst
    .map((loss) => toLoss(loss, nowMs))
    .filter((loss): loss is Loss => loss.snapshot !== null && loss.parts.length > 0)
    .sort(compareByUrgency);

export const compareByUrgency = (a: LossView, b: LossView): number =>
  Number(b.leads) - Number(a.leads) || rankLossLevel(b.severity) - rankLossLevel(a.severity);

/** Programs apply its selections without reading warnings. With `onlyMissing`, a plan leaves out the items that need one. */
export function toListedLoss(loss: ShownLoss, nowMs: number): ListedLoss {
  const view = toLoss(loss, nowMs);
  const parts = view.parts.map((part) => ({
    ...part,
    selections: part.selections.map((selection) => ({ ...selection, onlyMissing: true as const })),
  }));
  const lostCounts = loss.lostCounts.map(({ name, usual, left, ofPeers = 0 }) => ({
    name,
    usual: usual - ofPeers,
    left: Math.max(0, left - ofPeers),
  }));
  return {
    ...view,
    count: parts.length > 0 ? view.count : lostCounts.reduce((sum, { usual, left }) => sum + usual - left, 0),
    parts,
    selections: parts.flatMap((part) => part.selections),
    leads: view.leads && isLossOpen(loss),
    isLarge: wasLargeLoss(loss),
    lostCounts,
    isConfirmed: loss.isSeenTwice,
    endedAt: loss.endedAt?.toISOString() ?? null,
    intended: loss.markedBy === null ? null : { byName: loss.markedBy, reason: loss.reason ?? "" },
  };
}

/** A user reads the warnings of these plans, so they also have the intentions and services that need one. */
function toLossSelection(selection: LossSelection, lossId: string): LossSelection {
  const hasItems =
    "kind" in selection && (selection.kind === "config-entry" || selection.kind === "intention");
  return hasItems ? { ...selection, onlyMissing: false, lossId } : { ...selection, lossId };
}

const withLossId = (parts: readonly MissingPart[], lossId: string): MissingPart[] =>
  parts.map((part) => ({
    ...part,
    selections: part.existsAgain
      ? []
      : part.selections.map((selection) => toLossSelection(selection, lossId)),
  }));

const findCommonFolderName = (parts: readonly MissingPart[]): string | null =>
  findCommonPrefixPath(parts.map((part) => part.place).filter((keyPath) => keyPath !== null)).text || null;

function toLoss(loss: ShownLoss, nowMs: number): LossView {
  const { startedAt } = loss;
  const level = getLevelInStatus(loss, nowMs);
  const id = loss.formerId ?? loss.id;
  const parts = withLossId(loss.parts, id);
  const snapshot = toSnapshotMoment(loss.snapshotId, loss.snapshotAt);
  const count = sumPartCounts(parts);
  const original = getLargestLossParts(loss);
  return {
    id,
    clusterId: loss.clusterId,
    datacenter: loss.datacenter,
    count,
    parts,
    folder: findCommonFolderName(parts),
    ...(original !== loss.parts && {
      original: {
        count: sumPartCounts(original),
        folder: findCommonFolderName(original),
        parts: original.map(({ selections: _, ...part }) => part),
      },
    }),
    snapshot,
    isRestorable: loss.isRestorable,
    ...(loss.earlierSnapshot && { earlierSnapshot: loss.earlierSnapshot }),
    selections: parts.flatMap(({ selections }) => selections),
    firstSeenAt: startedAt.toISOString(),
    missingIn: toSnapshotMoment(loss.missingInId, loss.missingInAt),
    ...(loss.tokenCheck && { tokenCheck: loss.tokenCheck }),
    severity: level === "small" ? "notice" : level,
    leads: isShownInStatus(loss, nowMs) && level !== "small",
  };
}
