import { z } from "zod";
import { storedJson } from "#core/kernel/stored-json.ts";
import { type PathChange, pathChange, type SnapshotChange } from "./contract.ts";
import type { ChangeRecord } from "./store.ts";
import { parseKinds } from "./stored-kinds.ts";
import { totalsOf } from "./summaries.ts";

const storedPaths = storedJson("the changed folders of a snapshot", z.array(pathChange));

export const toPaths = (json: string): PathChange[] => storedPaths.readOr(json, []);

/** @param kept the snapshots that still exist */
export function toChange(row: ChangeRecord, kept: ReadonlySet<string>): SnapshotChange {
  const kinds = parseKinds(row.kindsJson);
  return {
    snapshotId: row.id,
    takenAt: row.takenAt.toISOString(),
    clusterId: row.clusterId,
    datacenter: row.datacenter,
    before:
      row.beforeId === null || row.beforeAt === null
        ? null
        : { snapshotId: row.beforeId, takenAt: row.beforeAt.toISOString() },
    ...totalsOf(kinds),
    kinds,
    mostlyIn: toPaths(row.mostlyInJson),
    removedFrom: toPaths(row.removedFromJson),
    // The column can also name a restore that explains the missing records.
    removalId: row.removalId?.startsWith("m-") ? row.removalId : null,
    isComparable: row.beforeId !== null && kept.has(row.beforeId) && kept.has(row.id),
  };
}
