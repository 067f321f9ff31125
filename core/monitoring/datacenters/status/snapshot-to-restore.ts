import { buildNewRestoreHref } from "#core/restore/full/names.ts";
import type { DatacenterAction } from "../contract.ts";
import type { DatacenterSituation } from "./situation.ts";
import { formatStatusTime, type StatusDraft } from "./status-rule.ts";

/**
 * A loss knows the last snapshot with its own records, which may lack those of an earlier accident. So if the latest
 * snapshot is depleted, a status's full restore uses the complete one, or asks.
 */
export function preferCompleteSnapshot(status: StatusDraft, situation: DatacenterSituation): StatusDraft {
  const { toRestore, health } = situation;
  const full = status.actions.find((action) => action.kind === "restoreAll");
  if (full === undefined || !toRestore?.complete || full.snapshotId === situation.newerStale?.id)
    return status;
  const replaceFullRestore = (by: DatacenterAction) =>
    status.actions.map((action) => (action === full ? by : action));
  if (toRestore.pick === "none")
    return {
      ...status,
      actions: replaceFullRestore({ kind: "link", label: full.label, href: buildNewRestoreHref(health) }),
    };
  const { id, takenAt } = toRestore.complete;
  if (id === full.snapshotId) return status;
  const text = `A full restore uses the last complete snapshot (${formatStatusTime(takenAt, situation)}).`;
  return {
    ...status,
    statements: status.statements.filter(({ length }) => length > 0).toSpliced(1, 0, text),
    actions: replaceFullRestore({ ...full, snapshotId: id }),
  };
}
