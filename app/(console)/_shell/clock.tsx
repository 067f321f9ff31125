"use client";
import { useTextUpdatedEverySecond, useTimeFormatters } from "#app/_ui/text/time.tsx";
import { useZoneChoice } from "#app/_ui/text/zone-choice.ts";
import { formatUtcTimeOfDay } from "#core/kernel/text/time-text.ts";
import css from "./clock.module.css";

/** `Thu 23 Jul 03:14:22 CEST`. It switches all pages between the browser's zone and UTC. */
export function TopBarClock() {
  const times = useTimeFormatters();
  const { own, toggle } = useZoneChoice();
  const time = useTextUpdatedEverySecond((now) => formatUtcTimeOfDay(times.zone.toLocal(now)));
  const other = times.timeZone === "UTC" ? "your time zone" : "UTC";
  return (
    <button
      type="button"
      className={css.clock}
      disabled={own === "UTC"}
      title={own === "UTC" ? "Your browser's time zone is UTC" : `Show times in ${other}`}
      onClick={toggle}
    >
      <time>
        <span className="from-768">{times.day(times.now)} </span>
        <b className="med">
          {time.slice(0, 5)}
          <span className="from-768">{time.slice(5)}</span>
        </b>{" "}
        <span className={css.zone}>{times.zoneName(times.now)}</span>
      </time>
    </button>
  );
}
