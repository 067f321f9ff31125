"use client";
import { createContext, type ReactNode, useContext, useEffect, useState, useSyncExternalStore } from "react";
import { formatAge, formatDuration } from "./format.ts";
import {
  ageMs,
  localTitle,
  type Moment,
  utcDay,
  utcMinute,
  utcShort,
  utcTime,
  utcTitle,
} from "./format-time.ts";

// One timer for the whole page, so that all times change together. It stops if no component needs it.
let current = 0;
let timer: ReturnType<typeof setInterval> | undefined;
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  timer ??= setInterval(() => {
    current = Date.now();
    for (const notify of listeners) notify();
  }, 1_000);
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) {
      clearInterval(timer);
      timer = undefined;
    }
  };
}

const ServerNow = createContext(0);

/** Provides the server's time of rendering, so that the first render in the browser matches the HTML. */
export function TimeProvider({ nowMs, children }: { nowMs: number; children: ReactNode }) {
  return <ServerNow value={nowMs}>{children}</ServerNow>;
}

/** A text that depends on the current time. The component renders again only if the text changes. */
export function useTicking(toText: (now: number) => string): string {
  const serverNow = useContext(ServerNow);
  return useSyncExternalStore(
    subscribe,
    () => toText(current === 0 ? serverNow || Date.now() : current),
    () => toText(serverNow),
  );
}

/** The current time in ms, updated every `stepMs` (at least a second). */
export function useNow(stepMs = 1_000): number {
  return Number(useTicking((now) => String(Math.floor(now / stepMs) * stepMs)));
}

/** Rendered only in the browser, because the server does not know the reader's zone. */
function useLocalTitle(at: Moment): string | undefined {
  const [title, setTitle] = useState<string>();
  useEffect(() => setTitle(localTitle(at)), [at]);
  return title;
}

function iso(at: Moment): string | undefined {
  return at === null || at === undefined || at === "" ? undefined : new Date(at).toISOString();
}

/** The clock of the top bar: `Thu 23 Jul 03:14:22 UTC`; `short` is `03:14 UTC`. */
export function Clock({ short = false }: { short?: boolean }) {
  const day = useTicking((now) => utcDay(now, now));
  const time = useTicking((now) => (short ? utcMinute(now) : utcTime(now)));
  return (
    <time role="timer" aria-live="off" className="nowrap fs12 t2">
      {short ? "" : `${day} `}
      <b className="med" style={{ color: "var(--text)" }}>
        {time}
      </b>{" "}
      UTC
    </time>
  );
}

type AgoProps = { at: Moment; units?: 1 | 2; suffix?: string; className?: string };

/** The current age: `42 min`. Use `suffix=" ago"` unless the time itself is beside it. */
export function Ago({ at, units = 1, suffix = "", className }: AgoProps) {
  const text = useTicking((now) => formatAge(ageMs(at, now), { units }));
  const serverNow = useContext(ServerNow);
  return (
    <time dateTime={iso(at)} title={utcTitle(at, serverNow)} className={className}>
      {text}
      {suffix}
    </time>
  );
}

/** The remaining time: `in 18 min`. */
export function Until({ at }: { at: string }) {
  return useTicking(
    (now) => `in ${formatDuration(Math.max(60_000, Math.round((Date.parse(at) - now) / 60_000) * 60_000))}`,
  );
}

type UtcProps = {
  at: Moment;
  /**
   * A screen uses either `exact` (02:32:04, or 22 Jul 02:32:04 on another day) or `short` (the same without seconds).
   * `time` and `minute` have no date, so they belong below a `day` heading. `title` is for the title of a page.
   */
  as?: "exact" | "short" | "time" | "minute" | "day" | "title";
  className?: string;
};

/** A moment in UTC, with the reader's own time in the tooltip. */
export function Utc({ at, as = "exact", className }: UtcProps) {
  const title = useLocalTitle(at);
  const text = useTicking((now) => inForm(at, as, now));
  return (
    <time dateTime={iso(at)} title={title} className={className}>
      {text}
    </time>
  );
}

function inForm(at: Moment, as: NonNullable<UtcProps["as"]>, now: number): string {
  switch (as) {
    case "exact":
      return utcShort(at, now, utcTime);
    case "time":
      return utcTime(at);
    case "minute":
      return utcMinute(at);
    case "day":
      return utcDay(at, now);
    case "short":
      return utcShort(at, now);
    case "title":
      return utcTitle(at, now);
    default:
      return as satisfies never;
  }
}
