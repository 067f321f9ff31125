import { z } from "zod";
import { removalKinds, removalStates } from "./names.ts";

const heldBy = z.object({ snapshotId: z.string(), takenAt: z.string() });

/** A view of a loss of a large part of a datacenter's records. */
export const removal = z.object({
  id: z.string(),
  clusterId: z.string(),
  clusterName: z.string(),
  datacenter: z.string(),
  state: z.enum(removalStates),
  /**
   * The first snapshot without them, and the time of the last one with them. Until such a snapshot is taken, `first` has
   * an empty ID and the time of the live check.
   */
  first: heldBy,
  beforeAt: z.string().nullable(),
  /** `left`: the number that the loss has left. `folder` is only set for watched folders. */
  lost: z.array(
    z.object({
      what: z.enum(removalKinds),
      folder: z.string().nullable(),
      usual: z.number(),
      left: z.number(),
    }),
  ),
  /** The latest snapshot with the records, or null if it no longer exists. */
  lastFull: heldBy.nullable(),
  confirmed: z.object({ byName: z.string(), at: z.string(), reason: z.string() }).nullable(),
  endedAt: z.string().nullable(),
});
export type Removal = z.infer<typeof removal>;

export const removalsInput = z.object({
  clusterId: z.string().min(1).max(60).optional(),
  datacenter: z.string().trim().min(1).max(200).optional(),
  cursor: z.string().max(200).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
});
export const removalsPage = z.object({ rows: z.array(removal), nextCursor: z.string().nullable() });
export type RemovalsPage = z.infer<typeof removalsPage>;
export const confirmRemovalInput = z.object({
  id: z.string().min(1).max(60),
  reason: z.string().trim().min(3, "Enter a reason").max(500, "At most 500 characters"),
});

export const suggestFoldersInput = z.object({ clusterId: z.string().min(1).max(60) });
/** Folders worth watching, largest first. `hiddenBy`: the folder with most of the datacenter's keys. */
export const suggestedFolders = z.object({
  folders: z.array(z.object({ folder: z.string(), keys: z.number(), hiddenBy: z.string() })),
});
export type SuggestedFolders = z.infer<typeof suggestedFolders>;
