"use client";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { contentsParams, type SnapshotTab, toTabParams } from "./contents-params.ts";
import { isTableKind, type TableKind } from "./kinds.ts";

/** The state of the page in the URL, so that a link shows the same key or record. */
export function useContentsUrl() {
  const [state, setState] = useUrlState(contentsParams);
  const kind = isTableKind(state.records) ? state.records : null;
  const namesKeys = state.key !== null || state.prefix !== null || state.pattern !== "";
  const tab: SnapshotTab | null = kind !== null ? "records" : (state.tab ?? (namesKeys ? "keys" : null));
  return {
    /** null: the address doesn't choose one. */
    tab,
    prefix: state.prefix,
    keyId: state.key,
    pattern: state.pattern,
    kind,
    record: kind === null ? null : state.record,
    text: state.text,
    showTab: (next: SnapshotTab, historyMode: "push" | "replace" = "push") =>
      setState({ ...toTabParams(next), record: null, text: null }, historyMode),
    showKey: (key: string | null) => setState({ key, ...(key === null ? {} : { prefix: null }) }),
    showFolder: (prefix: string | null) => setState({ prefix, key: null }),
    search: (pattern: string) => setState({ pattern: pattern === "" ? null : pattern, key: null }),
    /** Opening a table adds a history entry, so that Back closes it. */
    showTable: (records: TableKind, text = "") =>
      setState({ tab: null, records, record: null, text: text === "" ? null : text }, "push"),
    filterTable: (text: string) => setState({ text: text === "" ? null : text, record: null }),
    showRecord: (record: string | null) => setState({ record }),
  };
}

export type ContentsUrl = ReturnType<typeof useContentsUrl>;
