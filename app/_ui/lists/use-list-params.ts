"use client";
import { listParams, toPagedListInput } from "#app/_client/url/list-params.ts";
import { useUrlState } from "#app/_client/url/use-url-state.ts";

/** The part of a list that the URL names, with the `input` for its query. */
export function useListParams() {
  const [params, setParams] = useUrlState(listParams);
  return {
    ...params,
    input: toPagedListInput(params),
    toCursor: (next: string | null) => setParams({ cursor: next }, "push"),
  };
}
