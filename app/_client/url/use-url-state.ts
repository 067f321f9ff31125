"use client";
import { useSearchParams } from "next/navigation";
import { useCallback, useEffect, useMemo } from "react";
import { createStore } from "../store.ts";
import { createAddressPace } from "./address-pace.ts";
import { readParams, type UrlParam, type UrlParams } from "./url-params.ts";

/** null removes a parameter from the address. */
type Change<State> = { [Name in keyof State]?: State[Name] | null };
/** `push` is a step that Back undoes. */
type HistoryMode = "push" | "replace";

/**
 * The query string that is about to be written. Next.js updates its own only in the next transition, but a field must show the change at
 * once.
 */
const pendingQuery = createStore<string | null>(null);
/** The write that waits for its turn. */
let writing: { timer: ReturnType<typeof setTimeout>; path: string; historyMode: HistoryMode } | null = null;
const pace = createAddressPace();

const readQueryString = (): string => new URLSearchParams(window.location.search).toString();

function cancelScheduledUrlWrite(): void {
  if (writing !== null) clearTimeout(writing.timer);
  writing = null;
}

/** @param isUrgent Back and links need the address at once. */
function writePendingQueryToUrl(historyMode: HistoryMode, isUrgent = historyMode === "push"): void {
  cancelScheduledUrlWrite();
  const query = pendingQuery.get();
  // Even if the address has this query, it stays pending until Next.js has applied it.
  if (query === null || query === readQueryString()) return;
  const path = window.location.pathname;
  const waitMs = pace.computeWaitMs(performance.now(), isUrgent);
  if (waitMs > 0) {
    writing = { timer: setTimeout(resumeUrlWrite, waitMs), path, historyMode };
    return;
  }
  pace.noteWrite(performance.now());
  const address = `${path}${query === "" ? "" : `?${query}`}`;
  if (historyMode === "push") window.history.pushState(null, "", address);
  else window.history.replaceState(null, "", address);
}

function resumeUrlWrite(isUrgent?: boolean): void {
  discardQueryOfLeftPage();
  if (writing !== null) writePendingQueryToUrl(writing.historyMode, isUrgent);
}

function discardQueryOfLeftPage(): void {
  if (writing !== null && writing.path !== window.location.pathname) discardPendingQuery();
}

/** A later write would cancel the navigation, and Back would lack the last change. */
function writeUrlBeforeLink({ target }: MouseEvent): void {
  if (target instanceof Element && target.closest("a[href]") !== null) resumeUrlWrite(true);
}

/** Back also undoes a change that Next.js hasn't applied yet, so there is nothing left to apply. */
function discardPendingQuery(): void {
  cancelScheduledUrlWrite();
  pendingQuery.set(null);
}
if (typeof window !== "undefined") {
  window.addEventListener("popstate", discardPendingQuery);
  window.addEventListener("click", writeUrlBeforeLink, true);
}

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
    discardQueryOfLeftPage();
    const hasUnwrittenChange = writing !== null && pendingQuery.get() !== followed;
    if (early !== null && !hasUnwrittenChange && followed === readQueryString()) pendingQuery.set(null);
  }, [early, followed]);

  const change = useCallback(
    (next: Change<State>, historyMode: HistoryMode = "replace") => {
      discardQueryOfLeftPage();
      const query = new URLSearchParams(pendingQuery.get() ?? window.location.search);
      for (const [name, value] of Object.entries(next)) {
        const param = params[name as keyof State] as UrlParam<unknown>;
        if (value === undefined) continue;
        if (value === null || value === param.otherwise) query.delete(name);
        else query.set(name, param.write(value));
      }
      pendingQuery.set(query.toString());
      writePendingQueryToUrl(writing?.historyMode === "push" ? "push" : historyMode);
    },
    [params],
  );
  const query = early ?? followed;
  const state = useMemo(() => readParams(params, new URLSearchParams(query)), [params, query]);
  return [state, change];
}
