import { z } from "zod";

const offeredSnapshot = z.object({
  id: z.string(),
  takenAt: z.string(),
  /** "180 keys, 12 ACL records and 3 config entries". Empty if it wasn't counted. */
  countsText: z.string(),
});
export type OfferedSnapshot = z.infer<typeof offeredSnapshot>;

/** Which snapshot a full restore of a datacenter should use. */
export const snapshotChoice = z.object({
  /** `none`: the user has to choose between the two. */
  pick: z.enum(["latest", "complete", "none"]),
  /** The latest good snapshot, or a later copy that was found in a destination. */
  latest: offeredSnapshot,
  /** The newest snapshot with what the latest one lacks. null: the latest one isn't depleted. */
  complete: offeredSnapshot.nullable(),
  /** A sentence about what the latest one lacks, or empty. */
  reason: z.string(),
});
export type SnapshotChoice = z.infer<typeof snapshotChoice>;
