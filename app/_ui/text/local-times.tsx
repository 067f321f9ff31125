"use client";
import { createContext, useContext } from "react";
import { toServerMs } from "#app/_client/requests/server-clock.ts";
import type { Phrase } from "#core/monitoring/datacenters/contract.ts";
import { localizeUtcTimesInText } from "./server-times.ts";
import { useTimeFormatters } from "./time.tsx";

/** When the texts inside were loaded: "13:07 UTC" means that day, also after midnight. 0: unknown. */
export const WrittenAtContext = createContext(0);

/** A sentence of the server, with its times in the page's zone. The names in a phrase stay as they are. */
export function LocalTimes({ text }: { text: string | Phrase }) {
  const times = useTimeFormatters();
  const loadedMs = useContext(WrittenAtContext);
  const writtenAt = loadedMs === 0 ? null : toServerMs(loadedMs);
  if (typeof text === "string") return localizeUtcTimesInText(text, times, writtenAt);
  return text
    .map((part) => (part.isName ? part.text : localizeUtcTimesInText(part.text, times, writtenAt)))
    .join("");
}
