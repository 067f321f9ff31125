"use client";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { RetentionEffectNote } from "#app/_ui/retention/effect-note.tsx";
import { retentionRuleLabels } from "#app/_ui/retention/rule-text.ts";
import { formatAge, formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import type { RetentionPreview } from "#core/backup/retention/contract.ts";
import { ruleNames } from "#core/backup/retention/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import css from "../retention.module.css";

type Props = { preview: RetentionPreview; isChanged: boolean };

/** What the rules of the form keep: of the existing snapshots, and after a year of the schedule. */
export function RetentionPreviewChart({ preview: { now, expiring, year, archiveBytes }, isChanged }: Props) {
  return (
    <>
      <RetentionEffectNote
        effect={now}
        expiring={expiring}
        isChanged={isChanged}
        words={["snapshot", "snapshots"]}
      />
      {year !== null && (
        <Fold title="After one year without failed runs">
          <Year year={year} archiveBytes={archiveBytes} />
        </Fold>
      )}
    </>
  );
}

const yearMs = 365 * 24 * hourMs;
/** The position on the scale, from 0 to 1,000. Recent times get more space. */
const toAxisPosition = (agoMs: number): number =>
  (Math.log1p(Math.max(0, agoMs) / (3 * hourMs)) / Math.log1p(yearMs / (3 * hourMs))) * 1_000;
const marks = [
  ["now", 0],
  ["6 h", 6 * hourMs],
  ["1 d", 24 * hourMs],
  ["1 wk", 7 * 24 * hourMs],
  ["30 d", 30 * 24 * hourMs],
  ["12 wk", 84 * 24 * hourMs],
  ["1 yr", yearMs],
] as const;

type YearProps = { year: NonNullable<RetentionPreview["year"]>; archiveBytes: number };

function Year({ year: { runs, keptRuns, kept }, archiveBytes }: YearProps) {
  const newest = Date.parse(kept[0]?.at ?? "");
  const rows = ruleNames.map((rule) => ({ rule, kept: kept.filter(({ by }) => by.includes(rule)) }));
  return (
    <>
      <div className={css.chart}>
        <span />
        <span />
        <div className={css.axis} aria-hidden>
          {marks.map(([word, ago]) => (
            <span key={word} style={{ left: `${toAxisPosition(ago) / 10}%` }}>
              {word}
            </span>
          ))}
        </div>
        {rows.map(
          ({ rule, kept: keptByRule }) =>
            keptByRule.length > 0 && (
              <Line
                key={rule}
                word={retentionRuleLabels[rule]}
                count={keptByRule.length}
                kept={keptByRule}
                newest={newest}
              />
            ),
        )}
        <Line word="Kept" count={keptRuns} kept={kept} newest={newest} all />
      </div>
      <dl className={css.facts}>
        <div>
          <dt className="t3">Snapshots kept</dt>
          <dd>
            <b className="med">{formatCountWithNoun(keptRuns, "snapshot")}</b> of {formatNumber(runs)} taken
            per year
          </dd>
        </div>
        <div>
          <dt className="t3">Disk space</dt>
          <dd className="med">
            {archiveBytes === 0 ? "unknown" : `about ${formatBytes(keptRuns * archiveBytes)}`}
          </dd>
        </div>
        <div>
          <dt className="t3">Oldest snapshot</dt>
          <dd className="med">{formatAge(newest - Date.parse(kept.at(-1)?.at ?? ""))}</dd>
        </div>
      </dl>
    </>
  );
}

type LineProps = {
  word: string;
  count: number;
  kept: readonly { at: string }[];
  newest: number;
  all?: boolean;
};

function Line({ word, count, kept, newest, all = false }: LineProps) {
  const path = kept.map(({ at }) => `M${toAxisPosition(newest - Date.parse(at)).toFixed(1)} 0V16`).join("");
  return (
    <>
      <span className={all ? "med" : "t2"}>{word}</span>
      <span className="num">{formatNumber(count)}</span>
      <svg
        className={css.ticks}
        viewBox="0 0 1000 16"
        preserveAspectRatio="none"
        data-all={all || undefined}
        aria-hidden
      >
        <path d={path} />
      </svg>
    </>
  );
}
