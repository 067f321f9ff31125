import { minuteMs } from "#core/kernel/durations.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { Loss, MissingPart } from "../contract.ts";
import { lossKinds } from "../names.ts";
import { isLeading } from "../routine.ts";
import { commonFolder, includes, overlap, toFolder } from "./missing-parts.ts";
import { hasEnded, type Piece } from "./pieces.ts";

export type LossWithPieces = { loss: Loss; pieces: readonly Piece[] };
type Now = Datacenter & {
  nowMs: number;
  watchedFolders: readonly string[];
  /** The suspected or open removal. */
  removalId: string | null;
};

/** What went at another time had another cause, and restoring it is another decision. */
const togetherMs = 10 * minuteMs;

/** Groups the pieces that haven't ended by time and snapshot. The most urgent loss comes first. */
export function toLosses(all: readonly Piece[], now: Now): LossWithPieces[] {
  const isOfRemoval = ({ removalId }: Piece) => removalId !== null && removalId === now.removalId;
  const open = all
    .filter((piece) => isOfRemoval(piece) || !hasEnded(piece, now.nowMs))
    .sort((a, b) => a.seenAtMs - b.seenAtMs);
  const removalMs = open.find(isOfRemoval)?.seenAtMs ?? 0;
  let startMs = Number.NEGATIVE_INFINITY;
  const episodes = groupBy(open, (piece) => {
    if (piece.seenAtMs - startMs > togetherMs) startMs = piece.seenAtMs;
    return isOfRemoval(piece) || Math.abs(piece.seenAtMs - removalMs) <= togetherMs ? "removal" : startMs;
  });
  return [...episodes.values()]
    .flatMap((pieces) => [
      ...groupBy(pieces, (piece) => holderOf(piece, pieces).snapshot.snapshotId).values(),
    ])
    .map((pieces) => ({ loss: toLoss(pieces, now, pieces.some(isOfRemoval)), pieces }))
    .sort(
      ({ loss: a }, { loss: b }) =>
        Number(b.isCritical) - Number(a.isCritical) ||
        Number(b.leads) - Number(a.leads) ||
        b.firstSeenAt.localeCompare(a.firstSeenAt) ||
        b.count - a.count,
    );
}

/** A folder that was emptied in steps is one loss, if the snapshot before the first step has the same values. */
function holderOf(piece: Piece, pieces: readonly Piece[]): Piece {
  const [older] = pieces
    .filter(({ snapshot }) => snapshot.takenAt < piece.snapshot.takenAt)
    .filter(
      ({ place: keyPath, lastIndex }) =>
        keyPath !== null && overlap(keyPath, piece.place) && lastIndex >= piece.modifyIndex,
    )
    .sort((a, b) => a.snapshot.takenAt.localeCompare(b.snapshot.takenAt));
  return older === undefined ? piece : holderOf(older, pieces);
}

function toLoss(pieces: readonly Piece[], now: Now, isOfRemoval: boolean): Loss {
  const first = pieces.reduce((a, b) => (b.snapshot.takenAt < a.snapshot.takenAt ? b : a));
  const seenAtMs = Math.min(...pieces.map((piece) => piece.seenAtMs));
  const parts = toParts(pieces);
  const keyPaths = parts.flatMap(({ place: keyPath }) => keyPath ?? []);
  const leads = isOfRemoval || isLeading(pieces.map(({ kind, weight }) => ({ kind, count: weight })));
  const isWatched = now.watchedFolders.some((folder) =>
    keyPaths.some((keyPath) => overlap(toFolder(folder), keyPath)),
  );
  return {
    id: `${first.snapshot.snapshotId}-${seenAtMs.toString(36)}`,
    clusterId: now.clusterId,
    datacenter: now.datacenter,
    count: parts.reduce((sum, { count }) => sum + count, 0),
    parts,
    folder: commonFolder(keyPaths).text || null,
    snapshot: first.snapshot,
    selections: parts.flatMap(({ selections }) => selections),
    firstSeenAt: new Date(seenAtMs).toISOString(),
    missingIn: first.missingIn,
    leads,
    isCritical: leads && (isOfRemoval || isWatched || pieces.some(({ isLarge }) => isLarge === true)),
    removalId: isOfRemoval ? now.removalId : null,
  };
}

/** A piece inside the folder of another one counts there. */
function toParts(pieces: readonly Piece[]): MissingPart[] {
  const parts: MissingPart[] = [];
  const outerFirst = pieces.toSorted((a, b) => (a.place?.text.length ?? 0) - (b.place?.text.length ?? 0));
  for (const { kind, place: keyPath, count, of, names, selections } of outerFirst) {
    const outer = parts.find((part) => keyPath !== null && includes(part.place, keyPath));
    if (outer === undefined) parts.push({ kind, place: keyPath, count, of, names, selections });
    else
      Object.assign(outer, { count: outer.count + count, of: Math.max(outer.of, of, outer.count + count) });
  }
  return parts.sort(byKindAndSize);
}

export const byKindAndSize = (a: MissingPart, b: MissingPart): number =>
  lossKinds.indexOf(a.kind) - lossKinds.indexOf(b.kind) || b.count - a.count;
