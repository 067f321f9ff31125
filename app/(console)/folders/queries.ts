import { queryOptions } from "@tanstack/react-query";
import { apiPath, apiQuery } from "#app/_client/requests/api-query.ts";
import { neverRefetch } from "#app/_client/requests/never-refetch.ts";
import type { FolderRevert } from "#core/restore/folders/contract.ts";
import { selectionsMax } from "#core/restore/partial/names.ts";

export const isRevertRunning = ({ state }: FolderRevert): boolean =>
  state === "planning" || state === "applying";

/** Members have no stream of changes, so it polls while something can happen. */
export const revertQuery = (id: string) =>
  queryOptions({
    ...apiQuery<FolderRevert>("recoveries", apiPath`/folders/reverts/${id}`, {
      input: { limit: selectionsMax },
    }),
    refetchInterval: ({ state: { data } }) => {
      if (data !== undefined && isRevertRunning(data)) return 500;
      return data?.requestState === "waiting" && 5_000;
    },
  });

/** Each request for values is audited, and those of a plan never change. */
export const revertValuesQuery = (id: string) =>
  queryOptions({
    ...apiQuery<FolderRevert>("recoveries", apiPath`/folders/reverts/${id}`, {
      input: { limit: selectionsMax, values: true, masked: true },
    }),
    ...neverRefetch,
    gcTime: 0,
  });
