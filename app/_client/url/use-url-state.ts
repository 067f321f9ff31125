"use client";
import { useSearchParams } from "next/navigation";
import { useCallback, useEffect, useMemo } from "react";
import { createStore } from "../store.ts";
import { readParams, type UrlParam, type UrlParams } from "./url-params.ts";

/** null removes a parameter from the address. */
type Change<State> = { [Name in keyof State]?: State[Name] | null };
/** `push` is a step that Back undoes. */
type HistoryMode = "push" | "replace";

/** Combines quick changes, such as letters of a word. */
const typingMs = 50;
/** Safari refuses more than a hundred changes of the address in half a minute. */
const refusedMs = 2_000;

/**
 * The query string that is about to be written. Next.js updates its own only in the next transition, but a field must show the change at
 * once.
 */
const pendingQuery = createStore<string | null>(null);
let writing: { timer: ReturnType<typeof setTimeout>; path: string } | null = null;
let writtenMs = Number.NEGATIVE_INFINITY;

const readQueryString = (): string => new URLSearchParams(window.location.search).toString();

function cancelScheduledUrlWrite(): void {
  if (writing !== null) clearTimeout(writing.timer);
  writing = null;
}

function writePendingQueryToUrl(historyMode: HistoryMode): void {
  const query = pendingQuery.get();
  const hasLeftPage = writing !== null && writing.path !== window.location.pathname;
  cancelScheduledUrlWrite();
  if (hasLeftPage) {
    pendingQuery.set(null);
    return;
  }
  // Even if the address has this query, it stays pending until Next.js has applied it.
  if (query === null || query === readQueryString()) return;
  writtenMs = performance.now();
  const address = `${window.location.pathname}${query === "" ? "" : `?${query}`}`;
  try {
    if (historyMode === "push") window.history.pushState(null, "", address);
    else window.history.replaceState(null, "", address);
  } catch {
    scheduleUrlWrite(refusedMs);
  }
}

function scheduleUrlWrite(ms: number): void {
  writing ??= {
    timer: setTimeout(() => writePendingQueryToUrl("replace"), ms),
    path: window.location.pathname,
  };
}

/** Back also undoes a change that Next.js hasn't applied yet, so there is nothing left to apply. */
function discardPendingQuery(): void {
  cancelScheduledUrlWrite();
  pendingQuery.set(null);
}
if (typeof window !== "undefined") window.addEventListener("popstate", discardPendingQuery);

/**
 * The state of a page, stored in its address, so that a link shows the same.
 * @param params must be the same object in each render
 */
export function useUrlState<State extends object>(
  params: UrlParams<State>,
): [State, (change: Change<State>, historyMode?: HistoryMode) => void] {
  const followed = useSearchParams().toString();
  const early = pendingQuery.useValue((query) => query);
  useEffect(() => {
    const hasUnwrittenChange = writing !== null && pendingQuery.get() !== followed;
    if (early !== null && !hasUnwrittenChange && followed === readQueryString()) pendingQuery.set(null);
  }, [early, followed]);

  const change = useCallback(
    (next: Change<State>, historyMode: HistoryMode = "replace") => {
      const query = new URLSearchParams(pendingQuery.get() ?? window.location.search);
      for (const [name, value] of Object.entries(next)) {
        const param = params[name as keyof State] as UrlParam<unknown>;
        if (value === undefined) continue;
        if (value === null || value === param.otherwise) query.delete(name);
        else query.set(name, param.write(value));
      }
      pendingQuery.set(query.toString());
      const waitMs = writtenMs + typingMs - performance.now();
      if (historyMode === "push" || waitMs <= 0) writePendingQueryToUrl(historyMode);
      else scheduleUrlWrite(waitMs);
    },
    [params],
  );
  const query = early ?? followed;
  const state = useMemo(() => readParams(params, new URLSearchParams(query)), [params, query]);
  return [state, change];
}
