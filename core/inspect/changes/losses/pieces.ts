// A piece is what one snapshot has and the datacenter lacks, in one folder or of one record type. Pieces are stored.
import { dayMs } from "#core/kernel/durations.ts";
import type { Loss } from "../contract.ts";
import type { LossKind } from "../names.ts";
import { leadsFrom } from "../routine.ts";
import { type CountedPart, overlap } from "./missing-parts.ts";

export type NewPiece = CountedPart &
  Pick<Loss, "snapshot" | "missingIn" | "removalId"> & {
    /** See `Source`. */
    afterId: string;
    /** The raft index of its snapshot. */
    lastIndex: number;
    /** How many of its records count for the question whether a loss leads. */
    weight: number;
    /** The next snapshot would raise the alert for removed records, or no key is left. */
    isLarge?: boolean;
  };

export type Piece = NewPiece & {
  seenAtMs: number;
  /** Its weight when it was first seen or marked, or the lowest one since. */
  seenWeight: number;
  isIntended: boolean;
};

export type Found = {
  /** The latest snapshot and the suspected or open removal at that time. */
  latestId: string;
  removalId: string | null;
  /** The record types that were compared with names from Consul, which are newer than that snapshot. */
  liveKinds: LossKind[];
  pieces: Piece[];
};

/** Whether a piece was marked as intended or is a day old. A time a day ahead is from a wrong clock. */
export const hasEnded = ({ isIntended, seenAtMs }: Piece, nowMs: number): boolean =>
  isIntended || Math.abs(nowMs - seenAtMs) >= dayMs;

function isSame(old: Piece, piece: NewPiece): boolean {
  // A removal takes in all later steps, and they come apart again when it is confirmed.
  const isStep = old.removalId !== null && piece.snapshot.takenAt >= old.snapshot.takenAt;
  return (
    old.kind === piece.kind && (old.afterId === piece.afterId || isStep) && overlap(old.place, piece.place)
  );
}

/**
 * Gives each piece the time when it was first seen, and its mark. It counts as new if it grew by as much as a loss needs
 * to lead, so that an old or intended loss never hides a new one in the same folder.
 */
export function followPieces(before: readonly Piece[], pieces: readonly NewPiece[], nowMs: number): Piece[] {
  return pieces.map((piece) => {
    const same = before.filter((old) => isSame(old, piece));
    const open = same.filter((old) => !hasEnded(old, nowMs));
    const [old] = (open.length > 0 ? open : same).toSorted((a, b) => a.seenAtMs - b.seenAtMs);
    const seenWeight = same.reduce((sum, one) => sum + one.seenWeight, 0);
    const grownBy = piece.weight - seenWeight;
    const isNew = grownBy >= leadsFrom(piece.kind) && (open.length === 0 || grownBy >= seenWeight);
    if (old !== undefined && !isNew) {
      const { seenAtMs, isIntended } = old;
      return { ...piece, seenAtMs, isIntended, seenWeight: Math.min(seenWeight, piece.weight) };
    }
    const seenAtMs = piece.missingIn === null ? nowMs : Date.parse(piece.missingIn.takenAt);
    return { ...piece, seenAtMs, isIntended: false, seenWeight: piece.weight };
  });
}

export const asIntended = (piece: Piece): Piece => ({ ...piece, isIntended: true, seenWeight: piece.weight });
