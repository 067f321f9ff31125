"use client";
import { type TimetableQueryInput, useSchedulePreview } from "#app/_client/shared-data/use-timetable.ts";
import { formatUtcMinute } from "#core/kernel/text/time-text.ts";
import { Time, Until, useTimeFormatters } from "../text/time.tsx";
import css from "./timetable.module.css";

const shownRuns = 3;

/** The next times of a schedule, saved or not, in the page's time zone and in its own. */
export function NextTimes({ table }: { table: TimetableQueryInput }) {
  const data = useSchedulePreview(table);
  const times = useTimeFormatters();
  const next = data?.next.slice(0, shownRuns) ?? [];
  if (next.length === 0) {
    return (
      <p className="t3" style={{ padding: "12px 16px" }}>
        {data?.problem ? "None. The schedule is invalid." : "…"}
      </p>
    );
  }
  return (
    <ol className={css.next} aria-label="Next runs">
      {next.map((at) => (
        <li key={at}>
          <b className="med tn">
            <time dateTime={at}>
              {formatUtcMinute(times.zone.toLocal(Date.parse(at)))} {times.zoneName(at)}
            </time>
          </b>
          <span className="t3">
            <Time at={at} as="day" />
          </span>
          <span className="t2 fs12">
            <Until at={at} />
          </span>
          {table.timeZone !== times.timeZone && (
            <span className="t3 fs12">{formatTimeInZone(at, table.timeZone)}</span>
          )}
        </li>
      ))}
    </ol>
  );
}

/** `05:32 in Berlin`. If this browser doesn't know the time zone, the server's text is used. */
function formatTimeInZone(at: string, timeZone: string): string {
  try {
    const time = new Date(at).toLocaleTimeString("en-GB", { timeZone, hour: "2-digit", minute: "2-digit" });
    return `${time} in ${timeZone.split("/").at(-1)?.replaceAll("_", " ")}`;
  } catch {
    return "";
  }
}
