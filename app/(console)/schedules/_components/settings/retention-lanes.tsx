import type { RetentionPreview, RuleName } from "#core/backup/retention/contract.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import css from "./retention.module.css";

type KeptRuns = NonNullable<RetentionPreview["year"]>["kept"];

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

export function RetentionAxis() {
  return (
    <div className={css.axis}>
      {marks.map(([word, agoMs]) => (
        <span key={word} style={{ left: `${toAxisPosition(agoMs) / 10}%` }}>
          {word}
        </span>
      ))}
    </div>
  );
}

/** A tick for each snapshot that a rule keeps after a year of the schedule. `kept` is newest first. */
export function RetentionLane({ rule, kept }: { rule: RuleName; kept: KeptRuns }) {
  const latestMs = Date.parse(kept[0]?.at ?? "");
  const path = kept
    .filter(({ by }) => by.includes(rule))
    .map(({ at }) => `M${toAxisPosition(latestMs - Date.parse(at)).toFixed(1)} 0V16`)
    .join("");
  return (
    <svg className={css.lane} viewBox="0 0 1000 16" preserveAspectRatio="none" aria-hidden>
      <path d={path} />
    </svg>
  );
}
