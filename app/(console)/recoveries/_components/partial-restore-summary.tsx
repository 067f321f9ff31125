import { Time } from "#app/_ui/text/time.tsx";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import { keyTextOf, partialRestoreVerdict, selectionWords } from "../_lib/partial-restore-words.ts";

/** The selection and the result of a partial restore, for a cell of a list. */
export function PartialRestoreSummary({ row }: { row: PartialRestore }) {
  const [first, ...rest] = row.selections;
  return (
    <>
      {first !== undefined && <bdi className="mono">{selectionWords(first, keyTextOf)}</bdi>}
      {rest.length > 0 && ` and ${rest.length} more`}
      <small>
        {partialRestoreVerdict(row)} ·{" "}
        <span className="nowrap">
          from <Time at={row.snapshotTakenAt} as="short" />
        </span>
      </small>
    </>
  );
}
