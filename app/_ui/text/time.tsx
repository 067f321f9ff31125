"use client";
import { createContext, type ReactNode, useContext, useMemo, useState, useSyncExternalStore } from "react";
import { syncWithServerTime, toServerMs } from "#app/_client/requests/server-clock.ts";
import type { TimeInput } from "#core/kernel/text/time-text.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { formatAge, formatDuration } from "./format.ts";
import { computeAgeMs, createTimeFormatters, type Times } from "./times.ts";
import { useZoneChoice } from "./zone-choice.ts";

// One timer for the whole page, so that all times change together. It stops if no component needs it.
let current = 0;
let timer: ReturnType<typeof setInterval> | undefined;
const listeners = new Set<() => void>();

function subscribeToClockTicks(listener: () => void): () => void {
  listeners.add(listener);
  timer ??= setInterval(() => {
    current = toServerMs(Date.now());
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
const PageTimes = createContext(createTimeFormatters("UTC", 0));

type ProviderProps = { nowMs: number; timeZone: string; children: ReactNode };

/** Starts with the time and the zone that the server has used, so that the first render matches the HTML. */
export function TimeProvider({ nowMs, timeZone, children }: ProviderProps) {
  // Once, and before the children render, because their data is dated by it.
  useState(
    () =>
      typeof window !== "undefined" && syncWithServerTime(nowMs, Date.now() - Math.round(performance.now())),
  );
  return (
    <ServerNow value={nowMs}>
      <InZone timeZone={useZoneChoice().shown ?? timeZone}>{children}</InZone>
    </ServerNow>
  );
}

function InZone({ timeZone, children }: Omit<ProviderProps, "nowMs">) {
  const now = useNow(minuteMs);
  const times = useMemo(() => createTimeFormatters(timeZone, now), [timeZone, now]);
  return <PageTimes value={times}>{children}</PageTimes>;
}

/** Writes times in the page's zone. Its `now` is the current minute. */
export const useTimeFormatters = (): Times => useContext(PageTimes);

/** A text that depends on the current time. The component renders again only if the text changes. */
export function useTextUpdatedEverySecond(toText: (now: number) => string): string {
  const serverNow = useContext(ServerNow);
  return useSyncExternalStore(
    subscribeToClockTicks,
    () => toText(current === 0 ? serverNow || Date.now() : current),
    () => toText(serverNow),
  );
}

/** The server's current time in ms, updated every `stepMs` (at least a second). */
export function useNow(stepMs = 1_000): number {
  return Number(useTextUpdatedEverySecond((now) => String(Math.floor(now / stepMs) * stepMs)));
}

function toIsoString(at: TimeInput): string | undefined {
  return at === null || at === undefined || at === "" ? undefined : new Date(at).toISOString();
}

type AgoProps = { at: TimeInput; units?: 1 | 2; suffix?: string; className?: string };

/** The current age: `42 min`. Use `suffix=" ago"` unless the time itself is beside it. */
export function Ago({ at, units = 1, suffix = "", className }: AgoProps) {
  const text = useTextUpdatedEverySecond((now) => formatAge(computeAgeMs(at, now), { units }));
  const times = useTimeFormatters();
  return (
    <time dateTime={toIsoString(at)} title={times.title(at)} className={className}>
      {text}
      {suffix}
    </time>
  );
}

/** The remaining time: `in 18 min`. */
export function Until({ at }: { at: string }) {
  return useTextUpdatedEverySecond(
    (now) => `in ${formatDuration(Math.max(60_000, Math.round((Date.parse(at) - now) / 60_000) * 60_000))}`,
  );
}

type TimeProps = {
  at: TimeInput;
  /** See `createTimeFormatters`. A screen uses either `exact` or `short`. */
  as?: "exact" | "short" | "time" | "minute" | "day" | "title";
  className?: string;
};

/** A moment in the page's zone. The tooltip has it in UTC, as logs and notifications do. */
export function Time({ at, as = "exact", className }: TimeProps) {
  const dateTime = toIsoString(at);
  return (
    <time
      dateTime={dateTime}
      title={dateTime?.replace("T", " ").replace(/\..*/, " UTC")}
      className={className}
    >
      {useTimeFormatters()[as](at)}
    </time>
  );
}
