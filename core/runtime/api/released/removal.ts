// Released answers call a large loss a removal.
import { z } from "zod";
import {
  parseCountedFolder,
  type ShownLoss,
  type StoredLoss,
  toRestorableSnapshot,
  toSnapshotMoment,
} from "#core/inspect/changes/index.ts";

/**
 * How `/removals` shows a large loss. suspected: it was seen once. open: a second look found it, too. confirmed: it was
 * marked as intended. over: the records are back.
 */
const removalStates = ["suspected", "open", "confirmed", "over"] as const;

/** What can be missing. `folder`: keys in a watched folder. */
const removalKinds = ["keys", "nodes", "services", "acl", "config", "folder"] as const;

const snapshotAt = z.object({ snapshotId: z.string(), takenAt: z.string() });

/** A view of a loss of a large part of a datacenter's records. */
export const releasedRemoval = z.object({
  id: z.string(),
  clusterId: z.string(),
  clusterName: z.string(),
  datacenter: z.string(),
  state: z.enum(removalStates),
  /**
   * The first snapshot without them, and the time of the last one with them. Until such a snapshot is taken, `first` has
   * an empty ID and the time of the live check.
   */
  first: snapshotAt,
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
  lastFull: snapshotAt.nullable(),
  confirmed: z.object({ byName: z.string(), at: z.string(), reason: z.string() }).nullable(),
  endedAt: z.string().nullable(),
});
type Removal = z.infer<typeof releasedRemoval>;

function toRemovalState({ endedAt, markedBy, isSeenTwice }: StoredLoss): Removal["state"] {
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
    state: toRemovalState(loss),
    first: toSnapshotMoment(loss.missingInId, loss.missingInAt) ?? {
      snapshotId: "",
      takenAt: loss.startedAt.toISOString(),
    },
    beforeAt: loss.snapshotAt?.toISOString() ?? null,
    lost: loss.lostCounts.map(({ name, usual, left, ofPeers = 0 }) => ({
      what: removalKinds.find((kind) => kind === name) ?? "folder",
      folder: parseCountedFolder(name) || null,
      usual: usual - ofPeers,
      left: Math.max(0, left - ofPeers),
    })),
    lastFull: toRestorableSnapshot(loss),
    confirmed:
      markedBy === null || endedAt === null
        ? null
        : { byName: markedBy, at: endedAt, reason: loss.reason ?? "" },
    endedAt: markedBy === null ? endedAt : null,
  };
}
