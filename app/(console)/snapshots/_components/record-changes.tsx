import { formatNumber } from "#app/_ui/text/format.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { formatChangeCounts } from "#core/kernel/text/change-text.ts";

/** `+12 ~40 −31`: changed records of all types since the previous snapshot. Empty without one. */
export function RecordChangeCounts({ changes }: { changes: SnapshotRow["recordChanges"] }) {
  if (changes === null) return null;
  const { added, changed, removed } = changes;
  const words = `${formatNumber(added)} added, ${formatNumber(changed)} changed, ${formatNumber(removed)} removed since the previous snapshot`;
  return (
    <span className="tn nowrap" title={words}>
      <span aria-hidden>{formatChangeCounts(changes)}</span>
      <span className="sr-only">{words}</span>
    </span>
  );
}
