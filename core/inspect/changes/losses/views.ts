import type { Loss, MissingPart } from "../contract.ts";
import { isNews, originalPartsOf, rankOf, type StoredLoss, wasLarge } from "./loss.ts";
import { countOfParts } from "./lost-counts.ts";
import { commonFolder } from "./missing-parts.ts";

/** `isRestorable`: whether its snapshot is good. */
export type ShownLoss = StoredLoss & Pick<Loss, "isRestorable" | "earlierSnapshot">;

type LossSelection = MissingPart["selections"][number];

export const heldBy = (snapshotId: string | null, at: Date | null) =>
  snapshotId === null || at === null ? null : { snapshotId, takenAt: at.toISOString() };

export const goodSnapshotOf = (loss: ShownLoss) =>
  loss.isRestorable ? heldBy(loss.snapshotId, loss.snapshotAt) : null;

/** The most urgent first. A loss that only counts have shown has no parts, and is left out. */
export function toLosses(newestFirst: readonly ShownLoss[], nowMs: number): Loss[] {
  return newestFirst
    .flatMap((loss) => toLoss(loss, nowMs) ?? [])
    .sort((a, b) => Number(b.leads) - Number(a.leads) || rankOf(b.severity) - rankOf(a.severity));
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
    selections: part.selections.map((selection) => toLossSelection(selection, lossId)),
  }));

const folderOf = (parts: readonly MissingPart[]): string | null =>
  commonFolder(parts.flatMap((part) => part.place ?? [])).text || null;

function toLoss(loss: ShownLoss, nowMs: number): Loss | null {
  const { currentLevel: level, startedAt } = loss;
  const id = loss.formerId ?? loss.id;
  const parts = withLossId(loss.parts, id);
  const snapshot = heldBy(loss.snapshotId, loss.snapshotAt);
  if (snapshot === null || parts.length === 0) return null;
  const count = countOfParts(parts);
  const original = originalPartsOf(loss);
  return {
    id,
    clusterId: loss.clusterId,
    datacenter: loss.datacenter,
    count,
    parts,
    folder: folderOf(parts),
    ...(original !== loss.parts && {
      original: {
        count: countOfParts(original),
        folder: folderOf(original),
        parts: original.map(({ selections: _, ...part }) => part),
      },
    }),
    snapshot,
    isRestorable: loss.isRestorable,
    ...(loss.earlierSnapshot && { earlierSnapshot: loss.earlierSnapshot }),
    selections: parts.flatMap(({ selections }) => selections),
    firstSeenAt: startedAt.toISOString(),
    missingIn: heldBy(loss.missingInId, loss.missingInAt),
    severity: level === "small" ? "notice" : level,
    leads: isNews(loss, nowMs) && level !== "small",
    removalId: wasLarge(loss) ? loss.id : null,
  };
}
