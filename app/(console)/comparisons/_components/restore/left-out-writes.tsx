import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import strip from "#app/_ui/layout/cli-strip.module.css";
import type { DifferenceList } from "#core/restore/differences/contract.ts";
import { leftOutWritesWords } from "../../_lib/difference-words.ts";
import { RecordsToCheck } from "./records-to-check.tsx";
import css from "./restore.module.css";

/** The lost writes that a plan can't repair. */
export function LeftOutWrites({ list }: { list: DifferenceList }) {
  const lines = leftOutWritesWords(list);
  return (
    <>
      {list.accident && <RecordsToCheck {...list.accident} />}
      {list.returnedTokens !== undefined && (
        <div className={css.remark}>
          <p className={css.title}>Revoked ACL tokens may be back</p>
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
          <p className={css.title}>This list can't restore these writes, which may be lost</p>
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
    </>
  );
}
