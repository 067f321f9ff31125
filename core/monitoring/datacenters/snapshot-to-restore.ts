import { newRestoreHref } from "#core/restore/full/names.ts";
import type { DatacenterAction } from "./contract.ts";
import type { Situation } from "./situation.ts";
import { type Draft, time } from "./verdict-rule.ts";

/**
 * A loss knows the last snapshot with its own records, which may lack those of an earlier accident. So if the latest
 * snapshot is depleted, a verdict's full restore uses the complete one, or asks.
 */
export function withSnapshotToRestore(verdict: Draft, all: Situation): Draft {
  const { toRestore, health } = all;
  const full = verdict.actions.find((action) => action.kind === "restoreAll");
  if (full === undefined || !toRestore?.complete || full.snapshotId === all.newerStale?.id) return verdict;
  const replaced = (by: DatacenterAction) => verdict.actions.map((action) => (action === full ? by : action));
  if (toRestore.pick === "none")
    return {
      ...verdict,
      actions: replaced({ kind: "link", label: full.label, href: newRestoreHref(health) }),
    };
  const { id, takenAt } = toRestore.complete;
  if (id === full.snapshotId) return verdict;
  const text = `A full restore uses the last complete snapshot (${time(takenAt, all)}).`;
  return {
    ...verdict,
    statements: verdict.statements.filter(({ length }) => length > 0).toSpliced(1, 0, text),
    actions: replaced({ ...full, snapshotId: id }),
  };
}
