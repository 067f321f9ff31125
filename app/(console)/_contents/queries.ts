import { apiPagesQuery, apiPath, apiQuery } from "#app/_client/requests/api-query.ts";
import { neverRefetch } from "#app/_client/requests/never-refetch.ts";
import type {
  ChildrenInput,
  ChildrenPage,
  ContentsRecordsPage,
  ContentsSummary,
  KeyValue,
  RecordsInput,
  SearchInput,
  SearchPage,
} from "#core/inspect/contents/contract.ts";

export const contentsSummaryQuery = (id: string) => ({
  ...apiQuery<ContentsSummary>("contents", apiPath`/snapshots/${id}/contents`, { every: false }),
  ...neverRefetch,
});

export const keysPerPage = 200;

/** One page with the contents of a folder. */
export const keyChildrenQuery = ({ id, ...input }: ChildrenInput) => ({
  ...apiQuery<ChildrenPage>("contents", apiPath`/snapshots/${id}/keys`, { input, every: false }),
  ...neverRefetch,
});

export const keySearchQuery = ({ id, ...input }: SearchInput) => ({
  ...apiPagesQuery<SearchPage>("contents", apiPath`/snapshots/${id}/keys/search`, input),
  ...neverRefetch,
});

export const recordsQuery = ({ id, ...input }: RecordsInput) => ({
  ...apiPagesQuery<ContentsRecordsPage>("contents", apiPath`/snapshots/${id}/records`, {
    ...input,
    masked: true,
  }),
  ...neverRefetch,
});

/** Values only stay in memory for a minute after their last use. */
export const keyValueQuery = (id: string, keyId: string) => ({
  ...apiQuery<KeyValue>("contents", apiPath`/snapshots/${id}/value`, {
    input: { keyId, masked: true },
    every: false,
  }),
  ...neverRefetch,
  gcTime: 60_000,
});
