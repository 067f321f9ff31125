"use client";
import { IconInfoCircle } from "@tabler/icons-react";
import { useId } from "react";
import { WholeNumberInput } from "#app/_ui/controls/whole-number.tsx";
import { Tip } from "#app/_ui/popups/tip.tsx";
import type { RuleCounts } from "#app/_ui/retention/rule-fields.tsx";
import { retentionRuleLabels } from "#app/_ui/retention/rule-text.ts";
import { formatAge, formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import type { RetentionPreview } from "#core/backup/retention/contract.ts";
import { leastDaysMax, ruleMax, ruleNames } from "#core/backup/retention/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { RetentionDraft } from "../../_lib/settings-draft.ts";
import css from "./retention.module.css";
import { RetentionAxis, RetentionLane } from "./retention-lanes.tsx";

type Props = {
  value: RetentionDraft;
  preview: RetentionPreview | undefined;
  onChange: (value: RetentionDraft) => void;
};

const lastRuleHint = "API snapshots taken in the same hour count as one.";

/** How long snapshots are kept. It needs no schedule, because scripts can take the snapshots. */
export function RetentionFields({ value, preview, onChange }: Props) {
  const id = useId();
  const year = preview?.year ?? null;
  const renderCountInput = (name: keyof RuleCounts, range: { max: number; suffix?: string }) => (
    <WholeNumberInput
      {...range}
      id={`${id}-${name}`}
      size="xs"
      value={value[name]}
      min={0}
      onChange={(count) => onChange({ ...value, [name]: count })}
    />
  );
  return (
    <>
      <div className={css.rules}>
        <div className={css.head} aria-hidden>
          <span>Rule</span>
          <span className="num">Keep</span>
          {year !== null && <RetentionAxis />}
        </div>
        {ruleNames.map((rule) => (
          <div key={rule} className={css.rule}>
            <span className="row">
              <label htmlFor={`${id}-${rule}`}>{retentionRuleLabels[rule]}</label>
              {rule === "last" && (
                <Tip text={lastRuleHint}>
                  <IconInfoCircle
                    size={14}
                    className="t3"
                    role="img"
                    aria-label={lastRuleHint}
                    tabIndex={0}
                  />
                </Tip>
              )}
            </span>
            {renderCountInput(rule, { max: ruleMax })}
            {year !== null && <RetentionLane rule={rule} kept={year.kept} />}
          </div>
        ))}
        <div className={css.rule}>
          <label htmlFor={`${id}-leastDays`}>Minimum age</label>
          {renderCountInput("leastDays", { max: leastDaysMax, suffix: " d" })}
          <span className="t3 fs12">Nothing newer is deleted. Uploads count from the time of upload.</span>
        </div>
        {preview !== undefined && <YearSummary preview={preview} />}
      </div>
      <p className={css.always}>
        A snapshot is kept if any rule matches. Snapkeep always keeps pinned snapshots, the latest good
        snapshot, and the latest snapshot that was restored or passed a drill.
      </p>
    </>
  );
}

function YearSummary({ preview: { year, archiveBytes } }: { preview: RetentionPreview }) {
  if (year === null) return null;
  const { runs, keptRuns, kept } = year;
  const oldestMs = Date.parse(kept[0]?.at ?? "") - Date.parse(kept.at(-1)?.at ?? "");
  return (
    <p className={css.year}>
      After one year without failed runs, Snapkeep keeps{" "}
      <b>
        {formatNumber(keptRuns)} of {formatCountWithNoun(runs, "snapshot")}
      </b>
      {archiveBytes > 0 && ` in about ${formatBytes(keptRuns * archiveBytes)}`}. The oldest is{" "}
      {formatAge(oldestMs)} old.
    </p>
  );
}
