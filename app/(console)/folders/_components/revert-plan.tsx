"use client";

import { Checkbox } from "@mantine/core";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { ChangeSymbol } from "#app/_ui/values/change-symbol.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { keyChangeSymbols, ShortValueChange } from "#app/(console)/datacenters/index.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { FolderRevert } from "#core/restore/folders/contract.ts";
import { countWrites } from "#core/restore/partial/names.ts";
import { formatMoreSuffix } from "#core/restore/partial/sentence.ts";
import type { KeyChoice, RevertRow } from "../_lib/use-key-choice.ts";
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

type ListProps = {
  revert: FolderRevert;
  label: string;
  rows: readonly RevertRow[];
  describeRow: (row: RevertRow) => string;
  choice?: KeyChoice;
};

export function RevertKeys({ revert, label, rows, describeRow, choice }: ListProps) {
  const prefixChars = revert.folders.length === 1 ? revert.folder.length : 0;
  const unlistedCount = countWrites(revert.counts) - revert.rows.length;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard has to scroll a long list
    <ul className={css.keys} aria-label={label} tabIndex={0}>
      {rows.map((row) => {
        const { keyId, text, isUtf8, action } = row;
        const name = text.slice(prefixChars) || text;
        const values = choice?.valuesByKeyId.get(keyId);
        return (
          <li key={keyId}>
            <div className={css.key}>
              {choice?.onTick && (
                <Checkbox
                  aria-label={name}
                  checked={choice.isTicked(row)}
                  onChange={(event) => choice.onTick?.(row, event.currentTarget.checked)}
                />
              )}
              <span aria-hidden>
                <ChangeSymbol {...actions[action]} />
              </span>
              <KeyNameText text={name} isUtf8={isUtf8} className="grow" />
              <span className="t3 fs12">{describeRow(row)}</span>
            </div>
            {values && (
              <div className={css.values}>
                <ShortValueChange values={values} href={null} />
              </div>
            )}
          </li>
        );
      })}
      {unlistedCount > 0 && <li className="t3">and {formatCount(unlistedCount)} more</li>}
    </ul>
  );
}

/** The keys that a plan doesn't have. */
export function LeftOutKeys({ revert }: { revert: FolderRevert }) {
  const { state, leftOut, missing, locks, lockNames } = revert;
  return [
    { keys: leftOut, why: "changed again after this change" },
    ...(state === "planned" ? [{ keys: missing, why: "held by a session, or can't be written" }] : []),
    { keys: { count: locks, names: lockNames }, why: "locks" },
  ]
    .filter(({ keys }) => keys.count > 0)
    .map(({ keys, why }) => (
      <Note
        key={why}
        title={`${formatCountWithNoun(keys.count, "key stays as it is", "keys stay as they are")} (${why}):`}
      >
        {formatKeyNames(keys)}
      </Note>
    ));
}

type Props = { revert: FolderRevert; writeCount: number; choice?: KeyChoice };

/** What a revert writes, and which keys it leaves as they are. */
export function RevertPlan({ revert, writeCount, choice }: Props) {
  const { folders, clusterName, datacenter, snapshotTakenAt, counts, isAtomic } = revert;
  const times = useTimeFormatters();
  const plannedKeyIds = new Set(revert.rows.map(({ keyId }) => keyId));
  function describeRow(row: RevertRow): string {
    if (!choice?.onTick) return row.isRestoredSince ? "Was restored since" : actions[row.action].word;
    return choice.isTicked(row) && plannedKeyIds.has(row.keyId) ? actions[row.action].word : "Stays";
  }
  return (
    <>
      <p>
        This reverts {formatCountWithNoun(writeCount, "key")} of{" "}
        <span className="mono">{folders.join(", ")}</span> in {clusterName}/{datacenter} to the{" "}
        {snapshotTakenAt && times.exact(snapshotTakenAt)} snapshot.{" "}
        {counts.delete > 0 && <b className="med">It deletes {formatCountWithNoun(counts.delete, "key")}. </b>}
        {!isAtomic && "That needs several transactions, so it isn't atomic."}
      </p>
      <RevertKeys
        {...{ revert, describeRow, choice }}
        label="Planned keys"
        rows={choice?.rows ?? revert.rows}
      />
      {choice?.valuesError && <ErrorNote title="Could not load the values." error={choice.valuesError} />}
      <LeftOutKeys revert={revert} />
    </>
  );
}
