import { getRecordKindLabels } from "#core/engine/archive/names.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import { pluralize } from "#core/kernel/words.ts";
import type { ReturnedRecords } from "#core/restore/differences/contract.ts";
import css from "./compare.module.css";

/** It has no commands, because applications need these records if the accident deleted them. */
export function RecordsToCheck({ tokens, others, unnamedCount }: ReturnedRecords) {
  if (tokens.length + others.length === 0) return null;
  return (
    <div className={css.remark}>
      <p className="med">Check these records, which exist now but aren't in the snapshot</p>
      <p className="t2">
        Snapkeep can't tell a revocation from the accident, and applications may need them. Only delete those
        that you had deleted on purpose. The next list or a new loss can then offer them, so don't restore
        them there.
      </p>
      {tokens.map(({ label, accessorId }) => (
        <p key={accessorId}>
          ACL token {label}, AccessorID <code>{accessorId}</code>
        </p>
      ))}
      {[...groupBy(others, ({ kind }) => getRecordKindLabels(kind, "").title)].map(([title, records]) => (
        <p key={title}>
          {title}: {records.map(({ label }) => label).join(", ")}
        </p>
      ))}
      {unnamedCount > 0 && (
        <p className="t2">The list below shows {pluralize(unnamedCount, "more record")}.</p>
      )}
    </div>
  );
}
