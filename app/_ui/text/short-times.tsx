"use client";
import { utcShort } from "./format-time.ts";
import { useTicking } from "./time.tsx";

/** Alerts have full dates, because notifications are read later. This shows them like the other times on the page. */
export function ShortTimes({ text }: { text: string }) {
  return useTicking((now) =>
    text.replaceAll(/(\d{4}-\d\d-\d\d) (\d\d:\d\d) UTC/g, (_, day, time) => utcShort(`${day}T${time}Z`, now)),
  );
}
