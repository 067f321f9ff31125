// The API shows a loss in three forms: in `/losses`, in `/removals`, and in the health of its datacenter.
import type { RemovalFacts } from "#core/platform/clusters/contract.ts";
import type { Loss, MissingPart, Removal } from "../contract.ts";
import { removalKinds } from "../names.ts";
import { fewerLeast } from "../rule.ts";
import {
  countedFolder,
  countOfParts,
  headlineMs,
  isLarge,
  isNotice,
  rankOf,
  type StoredLoss,
} from "./loss.ts";
import { commonFolder } from "./missing-parts.ts";
import { missingWords } from "./words.ts";

/** `isRestorable`: whether its snapshot is good. */
export type ShownLoss = StoredLoss & { isRestorable: boolean };

const heldBy = (snapshotId: string | null, at: Date | null) =>
  snapshotId === null || at === null ? null : { snapshotId, takenAt: at.toISOString() };

/** The most urgent first. A loss that only counts have shown has no parts, and is only a removal. */
export function toLosses(newestFirst: readonly ShownLoss[], nowMs: number): Loss[] {
  return newestFirst
    .flatMap((loss) => toLoss(loss, nowMs) ?? [])
    .sort((a, b) => rankOf(b.severity) - rankOf(a.severity) || Number(b.leads) - Number(a.leads));
}

const withSelections = (
  parts: readonly MissingPart[],
  change: { lossId: string } | { onlyMissing: true },
): MissingPart[] =>
  parts.map((part) => ({ ...part, selections: part.selections.map((one) => ({ ...one, ...change })) }));

/** `GET /losses` promises that its selections change nothing that exists, not even by adding to a config entry. */
export function withOnlyMissing(loss: Loss): Loss {
  const parts = withSelections(loss.parts, { onlyMissing: true });
  return { ...loss, parts, selections: parts.flatMap(({ selections }) => selections) };
}

function toLoss(loss: ShownLoss, nowMs: number): Loss | null {
  const { level, startedAt } = loss;
  const id = loss.formerId ?? loss.id;
  const parts = withSelections(loss.parts, { lossId: id });
  const snapshot = heldBy(loss.snapshotId, loss.snapshotAt);
  if (snapshot === null || parts.length === 0) return null;
  const count = countOfParts(parts);
  return {
    id,
    clusterId: loss.clusterId,
    datacenter: loss.datacenter,
    count,
    parts,
    folder: commonFolder(parts.flatMap((part) => part.place ?? [])).text || null,
    snapshot,
    isRestorable: loss.isRestorable,
    selections: parts.flatMap(({ selections }) => selections),
    firstSeenAt: startedAt.toISOString(),
    missingIn: heldBy(loss.missingInId, loss.missingInAt),
    severity: level === "small" ? "notice" : level,
    leads: !isNotice(loss) || (count >= fewerLeast && Math.abs(nowMs - startedAt.getTime()) < headlineMs),
    isCritical: level === "critical",
    removalId: isLarge(loss) ? loss.id : null,
  };
}

function stateOf({ endedAt, markedBy, isSeenTwice }: StoredLoss): Removal["state"] {
  if (endedAt === null) return isSeenTwice ? "open" : "suspected";
  return markedBy === null ? "over" : "confirmed";
}

export function toRemoval(loss: ShownLoss): Removal {
  const { id, clusterId, clusterName, datacenter, markedBy } = loss;
  const endedAt = loss.endedAt?.toISOString() ?? null;
  return {
    id,
    clusterId,
    clusterName,
    datacenter,
    state: stateOf(loss),
    first: heldBy(loss.missingInId, loss.missingInAt) ?? {
      snapshotId: "",
      takenAt: loss.startedAt.toISOString(),
    },
    beforeAt: loss.snapshotAt?.toISOString() ?? null,
    lost: loss.falls.map(({ name, usual, left }) => ({
      what: removalKinds.find((kind) => kind === name) ?? "folder",
      folder: countedFolder(name) || null,
      usual,
      left,
    })),
    lastFull: loss.isRestorable ? heldBy(loss.snapshotId, loss.snapshotAt) : null,
    confirmed:
      markedBy === null || endedAt === null
        ? null
        : { byName: markedBy, at: endedAt, reason: loss.reason ?? "" },
    endedAt: markedBy === null ? endedAt : null,
  };
}

export function toRemovalFacts(loss: ShownLoss): RemovalFacts {
  const { id, beforeAt, lastFull } = toRemoval(loss);
  return {
    id,
    lost: missingWords(loss),
    after: beforeAt,
    before: loss.startedAt.toISOString(),
    lastFull: lastFull && { id: lastFull.snapshotId, takenAt: lastFull.takenAt },
  };
}
