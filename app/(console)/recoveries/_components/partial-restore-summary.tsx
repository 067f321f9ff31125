import { Time } from "#app/_ui/text/time.tsx";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import { formatPartialRestoreTitle, listSelectionLabels } from "../_lib/partial-restore-text.ts";

/** The selection and the result of a partial restore, for a cell of a list. */
export function PartialRestoreSummary({ row }: { row: PartialRestore }) {
  const [first, ...rest] = listSelectionLabels(row.selections);
  return (
    <>
      {first !== undefined && <bdi className="mono">{first}</bdi>}
      {rest.length > 0 && ` and ${rest.length} more`}
      <small>
        {formatPartialRestoreTitle(row)} ·{" "}
        <span className="nowrap">
          from <Time at={row.snapshotTakenAt} as="short" />
        </span>
      </small>
    </>
  );
}
