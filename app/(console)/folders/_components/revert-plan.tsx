"use client";

import { Note } from "#app/_ui/status/note.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { ChangeSymbol } from "#app/_ui/values/change-symbol.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { keyChangeSymbols } from "#app/(console)/datacenters/index.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { FolderRevert } from "#core/restore/folders/contract.ts";
import { countWrites } from "#core/restore/partial/names.ts";
import { formatMoreSuffix } from "#core/restore/partial/sentence.ts";
import css from "./revert.module.css";

const actions = {
  create: { ...keyChangeSymbols.added, word: "Will be created" },
  update: { ...keyChangeSymbols.changed, word: "Gets its old value" },
  unchanged: { ...keyChangeSymbols.changed, word: "Stays" },
  delete: { ...keyChangeSymbols.removed, word: "Will be deleted" },
};

/** The first ten of some keys. */
export function formatKeyNames({ count, names }: { count: number; names: readonly string[] }): string {
  const shownNames = names.slice(0, 10);
  return `${shownNames.join(", ")}${formatMoreSuffix(count - shownNames.length)}`;
}

/** What a revert writes, and which keys it leaves as they are. */
export function RevertPlan({ revert }: { revert: FolderRevert }) {
  const { folders, clusterName, datacenter, snapshotTakenAt, counts, rows, leftOut, missing, locks } = revert;
  const times = useTimeFormatters();
  const writeCount = countWrites(counts);
  const prefixChars = folders.length === 1 ? revert.folder.length : 0;
  const keptKeys = [
    { keys: leftOut, why: "written again after this change" },
    { keys: missing, why: "held by a session, or can't be written" },
    { keys: { count: locks, names: revert.lockNames }, why: "locks" },
  ].filter(({ keys }) => keys.count > 0);
  return (
    <>
      {writeCount > 0 && (
        <>
          <p>
            This puts {formatCountWithNoun(writeCount, "key")} of{" "}
            <span className="mono">{folders.join(", ")}</span> in {clusterName}/{datacenter} back to the{" "}
            {snapshotTakenAt && times.short(snapshotTakenAt)} snapshot.{" "}
            {counts.delete > 0 && (
              <b className="med">It deletes {formatCountWithNoun(counts.delete, "key")}.</b>
            )}
          </p>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard has to scroll a long list */}
          <ul className={css.keys} aria-label="Planned keys" tabIndex={0}>
            {rows.map(({ keyId, text, isUtf8, action }) => (
              <li key={keyId}>
                <ChangeSymbol {...actions[action]} />
                <KeyNameText text={text.slice(prefixChars) || text} isUtf8={isUtf8} className="grow" />
                <span className="t3 fs12" aria-hidden>
                  {actions[action].word}
                </span>
              </li>
            ))}
            {writeCount > rows.length && (
              <li className="t3">and {formatCount(writeCount - rows.length)} more</li>
            )}
          </ul>
        </>
      )}
      {keptKeys.map(({ keys, why }) => (
        <Note
          key={why}
          title={`${formatCountWithNoun(keys.count, "key stays as it is", "keys stay as they are")} (${why}):`}
        >
          {formatKeyNames(keys)}
        </Note>
      ))}
    </>
  );
}
