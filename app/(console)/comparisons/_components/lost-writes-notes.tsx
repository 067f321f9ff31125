import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import strip from "#app/_ui/layout/cli-strip.module.css";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { getRecordKindLabels } from "#core/engine/archive/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { DifferenceList, ReturnedRecords } from "#core/restore/differences/contract.ts";
import { describeLeftOutWrites } from "../_lib/left-out-writes.ts";
import css from "./compare.module.css";

function describePreselection({ groups }: DifferenceList): string {
  if (groups.length === 0) return "There are no lost writes that this list can restore.";
  return groups.some(({ isPreselected }) => isPreselected)
    ? "Only provably lost writes are selected. ACL records and deletions never are."
    : "Nothing is preselected, because Snapkeep can't tell that any of these is safe to restore. Compare the values first.";
}

/** What the list of lost writes has preselected, and the lost writes that a plan can't repair. */
export function LostWritesNotes({ list, onShowAll }: { list: DifferenceList; onShowAll: () => void }) {
  const lines = describeLeftOutWrites(list);
  const newer = list.leftOut.find(({ reason }) => reason === "newer")?.count ?? 0;
  return (
    <Panel aria-label="About these writes" className={css.remarks}>
      <div className={css.remark}>
        {list.accident && (
          <p>
            This snapshot lacks records that were deleted and are back now, so this list deletes nothing. It
            can have hotfixes from that time, but also defaults that applications wrote.
          </p>
        )}
        <p>
          {describePreselection(list)}{" "}
          {newer > 0 && list.accident === undefined && (
            <span className="t2">
              {formatCountWithNoun(newer, "newer change isn't", "newer changes aren't")} listed.{" "}
              <button type="button" className="link" onClick={onShowAll}>
                Show all differences
              </button>
            </span>
          )}
        </p>
      </div>
      {list.accident && <RecordsToCheck {...list.accident} />}
      {list.returnedTokens !== undefined && (
        <div className={css.remark}>
          <p className="med">Revoked ACL tokens may be back</p>
          <p className="t2">
            These tokens aren't in the snapshot. Delete those that had been revoked, but not one that was
            created since.
          </p>
          {list.returnedTokens.map(({ label, command }) => (
            <div key={command}>
              <p>{label}</p>
              <div className={strip.strip}>
                <pre>{command}</pre>
                <CopyButton text={command} label={`Copy the command for ${label}`} />
              </div>
            </div>
          ))}
        </div>
      )}
      {lines.length > 0 && (
        <div className={css.remark}>
          <p className="med">This list can't restore these writes, which may be lost</p>
          {lines.map((line) => (
            <p key={line}>{line}</p>
          ))}
          <p className="t2">
            {list.accident
              ? "Repeat them. A full restore of this snapshot would delete the records that are back."
              : "Repeat them, or restore everything. A full restore discards all that was written since the snapshot."}
          </p>
        </div>
      )}
    </Panel>
  );
}

/** It has no commands, because applications need these records if the accident deleted them. */
function RecordsToCheck({ tokens, others, unnamedCount }: ReturnedRecords) {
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
      {[...Map.groupBy(others, ({ kind }) => getRecordKindLabels(kind, "").title)].map(([title, records]) => (
        <p key={title}>
          {title}: {records.map(({ label }) => label).join(", ")}
        </p>
      ))}
      {unnamedCount > 0 && (
        <p className="t2">The list below shows {formatCountWithNoun(unnamedCount, "more record")}.</p>
      )}
    </div>
  );
}
