// The API calls a large loss a removal. Only its answers use these forms.
import type { z } from "zod";
import type { Datacenter } from "#core/kernel/permission.ts";
import { readTimeCursor, toTimePage } from "#core/kernel/time-pages.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { RemovalFacts } from "#core/platform/clusters/contract.ts";
import type { Removal, RemovalsPage, removalsInput } from "../contract.ts";
import { removalKinds } from "../names.ts";
import type { StoredLoss } from "./loss.ts";
import { countedFolder } from "./lost-counts.ts";
import type { LossFilter, LossStore } from "./store.ts";
import { goodSnapshotOf, heldBy, type ShownLoss } from "./views.ts";
import { missingWords } from "./words.ts";

export function createRemovals(
  store: LossStore,
  shown: (losses: readonly StoredLoss[]) => Promise<ShownLoss[]>,
) {
  return {
    async removals(
      { cursor, limit, ...filter }: z.output<typeof removalsInput>,
      reach: Reach,
    ): Promise<RemovalsPage> {
      const found = await store.largePage({ ...filter, reach }, readTimeCursor(cursor), limit);
      const { rows, nextCursor } = toTimePage(found, limit, ({ startedAt }) => startedAt);
      return { rows: (await shown(rows)).map(toRemoval), nextCursor };
    },
    openRemovals: async (filter: LossFilter): Promise<Removal[]> =>
      (await shown(await store.openLarge(filter))).map(toRemoval),
    /** The large losses that were seen twice, newest first. */
    async removalFacts(): Promise<(Datacenter & { removal: RemovalFacts })[]> {
      const all = await shown((await store.openLarge()).filter(({ isSeenTwice }) => isSeenTwice));
      return all.map((loss) => ({
        clusterId: loss.clusterId,
        datacenter: loss.datacenter,
        removal: toRemovalFacts(loss),
      }));
    },
  };
}

function stateOf({ endedAt, markedBy, isSeenTwice }: StoredLoss): Removal["state"] {
  if (endedAt === null) return isSeenTwice ? "open" : "suspected";
  return markedBy === null ? "over" : "confirmed";
}

function toRemoval(loss: ShownLoss): Removal {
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
    lost: loss.lostCounts.map(({ name, usual, left, ofPeers = 0 }) => ({
      what: removalKinds.find((kind) => kind === name) ?? "folder",
      folder: countedFolder(name) || null,
      usual: usual - ofPeers,
      left: Math.max(0, left - ofPeers),
    })),
    lastFull: goodSnapshotOf(loss),
    confirmed:
      markedBy === null || endedAt === null
        ? null
        : { byName: markedBy, at: endedAt, reason: loss.reason ?? "" },
    endedAt: markedBy === null ? endedAt : null,
  };
}

function toRemovalFacts(loss: ShownLoss): RemovalFacts {
  const { id, beforeAt, lastFull } = toRemoval(loss);
  return {
    id,
    lost: missingWords(loss),
    after: beforeAt,
    before: loss.startedAt.toISOString(),
    lastFull: lastFull && { id: lastFull.snapshotId, takenAt: lastFull.takenAt },
  };
}
