"use client";

import { useDebouncedValue } from "@mantine/hooks";
import { useCallback } from "react";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { useNow } from "#app/_ui/text/time.tsx";
import {
  type AuditFilters,
  auditUrlParams,
  hasAuditFilter,
  toAuditFilterInput,
  toAuditListInput,
} from "../_lib/filters.ts";
import { timeStepMs } from "../_lib/time-range.ts";

/** A page of the list, identified by its cursor. The newest one has none. */
type PageCursor = string | null;

const typingPauseMs = 250;

/** The state of the page in the URL. */
export function useAuditUrl() {
  const [state, setState] = useUrlState(auditUrlParams);
  const nowMs = useNow(timeStepMs);
  // The field updates immediately, but the request waits until the user pauses.
  const [q] = useDebouncedValue(state.q, typingPauseMs);
  const hasNoOpenEntry = state.entry === null;
  /** Opening an entry adds a history entry. Moving to the next one doesn't. */
  const open = useCallback(
    (entry: number | null, cursor?: PageCursor) =>
      setState({ entry, ...(cursor === undefined ? {} : { cursor }) }, hasNoOpenEntry ? "push" : "replace"),
    [setState, hasNoOpenEntry],
  );

  return {
    filters: state satisfies AuditFilters,
    filtered: hasAuditFilter(state),
    /** A filter for one action or for its start shows both of its entries. */
    showsBeginnings: state.correlation !== null || state.outcome === "intent",
    entry: state.entry,
    input: toAuditListInput({ ...state, q }, nowMs),
    nowMs,
    /** The filter of the visible rows, without the page. */
    exportInput: () => toAuditFilterInput(state, nowMs),
    /** A cursor is only valid for its filter. Typing in the search adds no history entries. */
    change(next: Partial<AuditFilters & { entry: null }>) {
      const typing = Object.keys(next).length === 1 && "q" in next;
      setState({ cursor: null, ...next }, typing ? "replace" : "push");
    },
    page: (cursor: PageCursor) => setState({ cursor }, "push"),
    open,
  };
}

export type AuditUrl = ReturnType<typeof useAuditUrl>;
