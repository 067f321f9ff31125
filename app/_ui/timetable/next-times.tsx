"use client";
import type { SchedulePreview } from "#core/backup/schedules/contract.ts";
import { formatUtcMinute } from "#core/kernel/text/time-text.ts";
import { Until, useTimeFormatters } from "../text/time.tsx";
import css from "./timetable.module.css";

type Props = { label: string; preview: SchedulePreview | undefined; timeZone: string };

/** The next times of a schedule, saved or not, in the page's time zone and in its own. */
export function NextTimes({ label, preview, timeZone }: Props) {
  const times = useTimeFormatters();
  if (preview === undefined || preview.next.length === 0)
    return <p className="t3">{preview?.problem ? "None. The schedule is invalid." : "…"}</p>;
  return (
    <ol className={css.next} aria-label={label}>
      {preview.next.map((at) => (
        <li key={at}>
          <time dateTime={at} className="tn">
            {formatUtcMinute(times.zone.toLocal(Date.parse(at)))} {times.zoneName(at)}
          </time>
          <span className="grow">{times.dayOrToday(at)}</span>
          <span>
            <Until at={at} />
          </span>
          {timeZone !== times.timeZone && (
            <span className={css.ownZone}>{formatTimeInZone(at, timeZone)}</span>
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
