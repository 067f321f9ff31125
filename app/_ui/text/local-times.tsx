"use client";
import { createContext, useContext } from "react";
import { toLocalTimes } from "./server-times.ts";
import { useTimes } from "./time.tsx";

/** When the texts inside were loaded: "13:07 UTC" means that day, also after midnight. 0: unknown. */
export const WrittenAt = createContext(0);

/** A sentence of the server, with its times in the page's zone. */
export function LocalTimes({ text }: { text: string }) {
  return toLocalTimes(text, useTimes(), useContext(WrittenAt) || null);
}
