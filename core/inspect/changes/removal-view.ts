import type { RecordCounts } from "#core/engine/archive/changes/index.ts";
import type { Removal } from "./contract.ts";
import { removalKinds } from "./names.ts";
import type { RemovalStore } from "./removal-store.ts";
import type { Lost } from "./rule.ts";
import type { RemovalRecord } from "./store.ts";

export const toLost = ({ lostJson }: Pick<RemovalRecord, "lostJson">): Lost[] =>
  JSON.parse(lostJson) as Lost[];
export const toUsual = ({ usualJson }: Pick<RemovalRecord, "usualJson">): RecordCounts =>
  JSON.parse(usualJson) as RecordCounts;

/** The ID can also be that of a restore that explains the missing records. */
export const isRemovalId = (id: string | null): boolean => id?.startsWith("m-") === true;

export async function viewOf(row: RemovalRecord, store: Pick<RemovalStore, "keptAt">): Promise<Removal> {
  const full = row.fullSnapshotId === null ? null : await store.keptAt(row.fullSnapshotId);
  const { id, clusterId, clusterName, datacenter, confirmedBy, confirmedAt, reason } = row;
  return {
    ...{ id, clusterId, clusterName, datacenter },
    state: row.state,
    first: { snapshotId: row.snapshotId, takenAt: row.startedAt.toISOString() },
    beforeAt: row.beforeAt?.toISOString() ?? null,
    lost: toLost(row).map(({ name, usual, left }) => ({
      what: removalKinds.find((kind) => kind === name) ?? "folder",
      folder: name.startsWith("folder:") ? name.slice("folder:".length) : null,
      usual,
      left,
    })),
    lastFull: full === null ? null : { snapshotId: full.id, takenAt: full.takenAt.toISOString() },
    confirmed:
      confirmedBy === null || confirmedAt === null
        ? null
        : { byName: confirmedBy, at: confirmedAt.toISOString(), reason: reason ?? "" },
    endedAt: row.endedAt?.toISOString() ?? null,
  };
}
