"use client";
import { type DehydratedState, HydrationBoundary } from "@tanstack/react-query";
import { type ReactNode, useEffect, useMemo } from "react";
import { toBrowserMs } from "./server-clock.ts";

/** *Back* renders a page again with its first results. They must not return if the cache has dropped them since. */
const usedStates = new WeakSet<DehydratedState>();

/** Puts the server's results into the cache, which measures their age with the browser's clock. */
export function PrefetchedData({ state, children }: { state: DehydratedState; children: ReactNode }) {
  const redated = useMemo(() => {
    if (usedStates.has(state)) return null;
    const queries = state.queries.map((query) => ({
      ...query,
      state: { ...query.state, dataUpdatedAt: toBrowserMs(query.state.dataUpdatedAt) },
    }));
    return { ...state, queries };
  }, [state]);
  useEffect(() => void usedStates.add(state), [state]);
  return <HydrationBoundary state={redated}>{children}</HydrationBoundary>;
}
