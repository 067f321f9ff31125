import { z } from "zod";
import { storedJson } from "#core/kernel/stored-json.ts";
import { type ChangeBar, type PathChange, pathChange, type SnapshotChange } from "./contract.ts";
import type { ChangeRecord, ChangeStore } from "./store.ts";
import { parseKinds } from "./stored-kinds.ts";
import { totalsOf } from "./summaries.ts";

const storedPaths = storedJson("the changed folders of a snapshot", z.array(pathChange));
const barsMax = 100;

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

/** Changed keys over time: one bar per snapshot, or per group of consecutive snapshots if there are many. */
export function toBars(rows: Awaited<ReturnType<ChangeStore["counts"]>>): ChangeBar[] {
  const each = Math.ceil(rows.length / barsMax);
  const bars: ChangeBar[] = [];
  for (const [at, { beforeAt, takenAt, kindsJson }] of rows.entries()) {
    const keys = parseKinds(kindsJson).find(({ kind }) => kind === "kv");
    const to = takenAt.toISOString();
    const last = at % each === 0 ? undefined : bars.at(-1);
    const bar = last ?? { from: (beforeAt ?? takenAt).toISOString(), to, snapshots: 0, ...none };
    if (last === undefined) bars.push(bar);
    bar.to = to;
    bar.snapshots += 1;
    for (const count of ["added", "changed", "removed"] as const) bar[count] += keys?.[count] ?? 0;
  }
  return bars;
}

const none = { added: 0, changed: 0, removed: 0 };
