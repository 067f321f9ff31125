"use client";

import { useMantineColorScheme } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useLayoutEffect, useMemo, useState } from "react";
import { getJson } from "#app/_client/requests/api.ts";
import { usePermissionCheck } from "#app/_client/session/viewer.tsx";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { snapshotListQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { withQuery } from "#app/_client/url/with-query.ts";
import popup from "#app/_ui/popups/popup.module.css";
import { type ManualSection, searchCharsMax } from "#app/_ui/text/manual-sections.ts";
import { HighlightedText } from "#app/_ui/text/marked.tsx";
import { formatExactSnapshotName } from "#app/_ui/text/snapshot-name.ts";
import { formatSnapshotNote } from "#app/_ui/text/snapshot-note.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { toTimeRangeFilter } from "#app/_ui/text/time-range.ts";
import { usersQuery } from "#app/(console)/access/index.ts";
import { openTakeDialog } from "#app/(console)/snapshots/index.ts";
import { signOutAndReload } from "#app/sign-in/index.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { buildSearchResults, parseSearchedDay } from "./build-results.ts";
import css from "./search-result.module.css";
import type { GlobalSearchResult } from "./search-result.ts";
import { useFoundKeys } from "./use-found-keys.ts";

type Props = {
  id: string;
  typed: string;
  /** The line that Enter opens; -1: none yet. */
  at: number;
  /** @param isSettled whether the results are for the complete input */
  onFinds: (results: readonly GlobalSearchResult[], isSettled: boolean) => void;
  onChoose: (result: GlobalSearchResult) => void;
};

const typingPauseMs = 150;
const snapshotsMax = 5;

const docsSearchQuery = (q: string) => ({
  queryKey: ["manual", q],
  queryFn: () =>
    getJson<ManualSection[]>(withQuery("/manual/sections.json", { q }), { signedOutIsFine: true }),
  enabled: q !== "",
  placeholderData: keepPreviousData,
  staleTime: Number.POSITIVE_INFINITY,
});

const toOptionId = (list: string, at: number): string => `${list}-${at}`;

const scrollIntoList = (option: HTMLElement | null): void => option?.scrollIntoView({ block: "nearest" });

/** The search results while the user types. */
export function GlobalSearchResults({ id, typed, at, onFinds, onChoose }: Props) {
  const { data } = useQuery(datacentersQuery);
  const [debouncedText] = useDebouncedValue(typed.trim(), typingPauseMs);
  const times = useTimeFormatters();
  const day = parseSearchedDay(debouncedText, times);
  const snapshots = useQuery({
    ...snapshotListQuery({
      ...(day === null ? { q: debouncedText } : toTimeRangeFilter(day)),
      limit: snapshotsMax,
    }),
    enabled: debouncedText !== "",
    refetchInterval: false,
  });
  const keys = useFoundKeys(debouncedText, data?.datacenters ?? []);
  const may = usePermissionCheck();
  const users = useQuery({ ...usersQuery, enabled: may("access.manage", everywhere) });
  const sections = useQuery(docsSearchQuery(debouncedText.slice(0, searchCharsMax)));
  const { setColorScheme } = useMantineColorScheme();
  // Mantine's function is new in each render, but each of them does the same.
  const [actions] = useState({ setScheme: setColorScheme, openTakeDialog, signOut: signOutAndReload });
  const results = useMemo(() => {
    const snapshotOptions = (snapshots.data?.rows ?? []).map((row) => ({
      id: row.id,
      label: `${formatExactSnapshotName(row, times)}${row.note === "" ? "" : ` · ${formatSnapshotNote(row, times)}`}`,
      hint: "snapshot",
      href: `/snapshots/${row.id}`,
    }));
    const usernames = users.data?.people.map(({ name }) => name);
    const sources = {
      may,
      actions,
      keys: keys.rows,
      snapshots: snapshotOptions,
      usernames,
      sections: sections.data,
    };
    return buildSearchResults(typed, data?.datacenters ?? [], sources, times);
  }, [typed, data, snapshots.data, keys.rows, may, actions, users.data, sections.data, times]);
  // Enter doesn't wait for the last datacenter if something has been found.
  const hasAnswer = !keys.isSearching || (keys.hasBegun && results[0]?.isFallback !== true);
  const isLoading = snapshots.isFetching || users.isLoading || sections.isFetching;
  const isSettled = debouncedText === typed.trim() && !isLoading && hasAnswer;
  // Before the list is painted, so that an arrow key works immediately.
  useLayoutEffect(() => onFinds(results, isSettled), [results, isSettled, onFinds]);
  if (results.length === 0) return null;
  return (
    <div className={css.finds}>
      <div id={id} role="listbox" aria-label="Search results">
        {results.map((result, index) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the field has the keys
          // biome-ignore lint/a11y/useFocusableInteractive: the field keeps the focus
          <div
            key={result.id}
            id={toOptionId(id, index)}
            role="option"
            aria-selected={index === at}
            ref={index === at ? scrollIntoList : undefined}
            className={`${popup.item} ${css.find}`}
            // Prevents the field from losing the focus, which would close the list.
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => onChoose(result)}
          >
            <span>{result.label}</span>
            <span className={popup.hint}>{result.hint}</span>
            {result.line !== undefined && (
              <span className={css.line}>
                <HighlightedText text={result.line} />
              </span>
            )}
          </div>
        ))}
      </div>
      {keys.note !== null && (
        <p className={popup.note} role="status">
          {keys.note}
        </p>
      )}
    </div>
  );
}
