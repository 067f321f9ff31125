import { type TimelineUrlPeriod, timelinePeriods } from "#app/_client/url/datacenter-url.ts";
import split from "./split.module.css";

type Props = { pressed: TimelineUrlPeriod | null; onPress: (period: TimelineUrlPeriod) => void };

/** `24 h` */
export const formatPeriod = (period: string): string => period.replace(/(\d+)/, "$1 ");

export function PeriodButtons({ pressed, onPress }: Props) {
  return (
    <fieldset className={split.periods} aria-label="Period">
      {timelinePeriods.map((period) => (
        <button key={period} type="button" aria-pressed={period === pressed} onClick={() => onPress(period)}>
          {formatPeriod(period)}
        </button>
      ))}
    </fieldset>
  );
}
