import { keepPreviousData, useInfiniteQuery } from "@tanstack/react-query";
import { useEffect, useMemo } from "react";
import { apiPagesQuery } from "#app/_client/api-query.ts";
import type { FoundKeys } from "#core/inspect/changes/contract.ts";
import { bestKeysFirst } from "#core/inspect/changes/names.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { keySearchOf } from "./finds.ts";

const limit = 5;

/** Searches the keys of all datacenters, in as many requests as that takes. `note` says why results may be missing. */
export function useFoundKeys(words: string, datacenters: readonly DatacenterHealth[]) {
  const { q, among, isNarrowed } = keySearchOf(words, datacenters);
  const [first, second] = isNarrowed ? among : [];
  const where = first && { datacenter: first.datacenter, ...(second ? {} : { clusterId: first.clusterId }) };
  const { data, isError, isFetching, isPlaceholderData, hasNextPage, fetchNextPage } = useInfiniteQuery({
    // No change has this topic, because a search can read the indexes of hundreds of datacenters.
    ...apiPagesQuery<FoundKeys>("found-keys", "/keys", { q, limit, ...where }),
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
  const all = useMemo(
    () => (data?.pages ?? []).flatMap(({ rows }) => rows).sort(bestKeysFirst(q)),
    [data, q],
  );
  const rows = useMemo(() => all.slice(0, limit), [all]);
  const hasMore = all.length > limit || data?.pages.some((page) => page.hasMore);
  const notes = [
    isError && "Could not search the keys of all datacenters.",
    goesOn && "Searching keys in more datacenters…",
    hasMore &&
      !isNarrowed &&
      `More keys match. To search one datacenter, type its name first: ${among.at(-1)?.datacenter} ${q}`,
  ];
  return {
    rows,
    isSearching: isFetching || goesOn,
    hasBegun: data !== undefined && !isPlaceholderData,
    note: notes.find((note) => typeof note === "string") ?? null,
  };
}
