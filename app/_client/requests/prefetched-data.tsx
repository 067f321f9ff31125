"use client";
import { type DehydratedState, HydrationBoundary } from "@tanstack/react-query";
import { type ReactNode, useMemo } from "react";
import { toBrowserMs } from "./server-clock.ts";

/** Puts the server's results into the cache, which measures their age with the browser's clock. */
export function PrefetchedData({ state, children }: { state: DehydratedState; children: ReactNode }) {
  const redated = useMemo(() => {
    const queries = state.queries.map((query) => ({
      ...query,
      state: { ...query.state, dataUpdatedAt: toBrowserMs(query.state.dataUpdatedAt) },
    }));
    return { ...state, queries };
  }, [state]);
  return <HydrationBoundary state={redated}>{children}</HydrationBoundary>;
}
