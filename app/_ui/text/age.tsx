"use client";

import { formatElapsedTime } from "#core/kernel/text/time-text.ts";
import { useTextUpdatedEverySecond } from "./time.tsx";
import { computeAgeMs } from "./times.ts";

/** A ticking age with hours and minutes: `1 h 52 min`. */
export function Age({ at, suffix = "" }: { at: string; suffix?: string }) {
  const words = useTextUpdatedEverySecond((now) => formatElapsedTime(computeAgeMs(at, now) ?? 0));
  return (
    <time dateTime={at}>
      {words}
      {suffix}
    </time>
  );
}
