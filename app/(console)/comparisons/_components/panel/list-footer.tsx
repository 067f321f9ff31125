"use client";

import { Tip } from "#app/_ui/popups/tip.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import {
  countSelectedDifferences,
  countSelectedItems,
  listMatchingItemIds,
} from "../../_lib/difference-choice.ts";
import { countFolderRows } from "../../_lib/entries.ts";
import { churnText, describeRewrittenKeys } from "../../_lib/kinds.ts";
import type { UpdateCompareParams } from "../../_lib/params.ts";
import type { LoadedDifferences } from "../use-differences.ts";
import type { DifferenceRestoreState } from "../use-restore.ts";
import css from "./panel.module.css";

type Props = {
  differences: LoadedDifferences;
  restore: DifferenceRestoreState | null;
  showsChurn: boolean;
  onChange: UpdateCompareParams;
};

/** How much is selected, and what the list doesn't show. */
export function ListFooter({
  differences: { outline, comparison, input },
  restore,
  showsChurn,
  onChange,
}: Props) {
  if (outline === undefined) return null;
  const folders = input.changes === "" ? [] : outline.folders.filter(({ section }) => section !== "churn");
  const selected = restore === null ? 0 : countSelectedDifferences(restore.choice, restore.groups);
  const filteredOut =
    restore === null ? 0 : selected - countSelectedItems(restore.choice, listMatchingItemIds(folders));
  const matching = countFolderRows(folders);
  const counted = `${matching < outline.total ? `${formatNumber(matching)} of ` : ""}${formatCountWithNoun(outline.total, "difference")}`;
  const hasOtherFolders = outline.keyFolder !== undefined && filteredOut > 0;
  const selection =
    selected === 0
      ? "Select what to restore"
      : `${formatNumber(selected)}${hasOtherFolders ? "" : ` of ${formatNumber(outline.total)}`} selected`;
  const explanation = `${churnText} ${describeRewrittenKeys(comparison.summary?.kinds ?? [])}`;
  return (
    <div className={css.footer}>
      <p className={css.summary} role="status">
        <span className="med">{restore === null ? counted : selection}</span>{" "}
        {filteredOut > 0 && (
          <span className="c-warn">
            {formatCountWithNoun(filteredOut, "selected is", "selected are")} filtered out
          </span>
        )}
      </p>
      {outline.churn > 0 && (
        <Tip text={explanation}>
          <span className="row">
            <span className="t3">
              {formatNumber(outline.churn)} {showsChurn ? "shown" : "hidden"} as churn
            </span>
            <button
              type="button"
              className={`link ${css.textButton}`}
              aria-label={showsChurn ? "Hide churn" : "Show churn"}
              aria-description={explanation}
              onClick={() => onChange({ churn: !showsChurn, kind: null }, "push")}
            >
              {showsChurn ? "Hide" : "Show"}
            </button>
          </span>
        </Tip>
      )}
    </div>
  );
}
