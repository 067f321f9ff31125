import { OutcomeStrip } from "#app/_ui/status/outcome-strip.tsx";
import { useTimes } from "#app/_ui/text/time.tsx";
import { weekdays } from "#app/_ui/text/times.ts";
import type { Week } from "#core/monitoring/datacenters/contract.ts";
import { daysPerWeek } from "#core/monitoring/datacenters/names.ts";
import css from "./cards.module.css";
import { describeWeek, describeWeekBlock, findWorstOutcome } from "./week-words.ts";

/** How the snapshots of the last seven days went. */
export function WeekStrip({ week: { blocks, blocksPerDay }, label }: { week: Week; label: string }) {
  const times = useTimes();
  const cells = blocks.map((block) => ({
    key: block.from,
    at: block.from,
    outcome: findWorstOutcome(block),
    text: `to ${times.minute(block.until).replace("00:00", "24:00")}: ${describeWeekBlock(block)}`,
  }));
  const formatDayName = (at: string) =>
    times.dayKey(at) === times.dayKey(times.now) ? "Today" : weekdays[new Date(times.dayKey(at)).getUTCDay()];
  return (
    <div className={css.week}>
      <p>
        Last {daysPerWeek} days <span className="t2">{describeWeek(blocks)}</span>
      </p>
      <OutcomeStrip
        cells={cells}
        columns={daysPerWeek * blocksPerDay}
        label={`${label}, last ${daysPerWeek} days`}
      />
      <div className={css.days} aria-hidden>
        {blocks
          .filter((_, index) => index % blocksPerDay === 0)
          .map(({ from }) => (
            <span key={from}>{formatDayName(from)}</span>
          ))}
      </div>
    </div>
  );
}
