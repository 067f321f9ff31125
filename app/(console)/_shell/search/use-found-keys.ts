import { keepPreviousData, useInfiniteQuery } from "@tanstack/react-query";
import { useEffect, useMemo } from "react";
import { apiPagesQuery } from "#app/_client/requests/api-query.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { FoundKeys } from "#core/inspect/changes/contract.ts";
import { createKeyHitComparator } from "#core/inspect/changes/names.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { parseKeySearch } from "./build-results.ts";

const limit = 5;

/** Searches the keys of all datacenters, in as many requests as that takes. `note` says why results may be missing. */
export function useFoundKeys(words: string, datacenters: readonly DatacenterHealth[]) {
  const { q, among, isNarrowed } = parseKeySearch(words, datacenters);
  const [first, second] = isNarrowed ? among : [];
  const scopeFilter = first && {
    datacenter: first.datacenter,
    ...(second ? {} : { clusterId: first.clusterId }),
  };
  const { data, isError, isFetching, isPlaceholderData, hasNextPage, fetchNextPage } = useInfiniteQuery({
    // The server never reports this topic, because repeating a search can read hundreds of indexes.
    ...apiPagesQuery<FoundKeys>("found-keys", "/keys", { q, limit, ...scopeFilter }),
    placeholderData: keepPreviousData,
    refetchOnWindowFocus: false,
    gcTime: 0,
    enabled: q !== "",
  });
  const goesOn = hasNextPage && !isPlaceholderData && !isError;
  // biome-ignore lint/correctness/useExhaustiveDependencies: after every page.
  useEffect(() => {
    if (goesOn && !isFetching) void fetchNextPage();
  }, [goesOn, isFetching, fetchNextPage, data]);
  const matchingKeys = useMemo(() => {
    // A key that was deleted twice can be on two pages. The first has its latest deletion.
    const byKey = Map.groupBy(
      data?.pages.flatMap(({ rows }) => rows) ?? [],
      (row) => `${toScopeKey(row)} ${row.keyId}`,
    );
    return [...byKey.values()]
      .flatMap((duplicates) => duplicates.slice(0, 1))
      .sort(createKeyHitComparator(q));
  }, [data, q]);
  const rows = useMemo(() => matchingKeys.slice(0, limit), [matchingKeys]);
  const hasMore = matchingKeys.length > limit || data?.pages.some((page) => page.hasMore);
  const unread = data?.pages.reduce((sum, page) => sum + page.unread, 0) ?? 0;
  const example = among.length > 1 ? among.at(-1) : undefined;
  const howToNarrow =
    isNarrowed || example === undefined
      ? "Type more of the name."
      : `Type more of the name, or a datacenter first: ${formatDatacenterLabel(example)} ${q}`;
  const notes = [
    isError && "Could not search the keys of all snapshots.",
    goesOn && "Searching keys in more snapshots…",
    unread > 0 && `${formatCountWithNoun(unread, "snapshot")} could not be searched.`,
    hasMore && `More keys match. ${howToNarrow}`,
  ];
  return {
    rows,
    isSearching: isFetching || goesOn,
    hasBegun: data !== undefined && !isPlaceholderData,
    note: notes.filter(Boolean).join(" ") || null,
  };
}
