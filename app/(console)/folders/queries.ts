import { queryOptions } from "@tanstack/react-query";
import { apiPath, apiQuery } from "#app/_client/requests/api-query.ts";
import type { FolderRevert } from "#core/restore/folders/contract.ts";

export const isRevertRunning = ({ state }: FolderRevert): boolean =>
  state === "planning" || state === "applying";

/** Members have no stream of changes, so it polls while something can happen. */
export const revertQuery = (id: string) =>
  queryOptions({
    ...apiQuery<FolderRevert>("recoveries", apiPath`/folders/reverts/${id}`, { input: { limit: 200 } }),
    refetchInterval: ({ state: { data } }) => {
      if (data !== undefined && isRevertRunning(data)) return 500;
      return data?.requestState === "waiting" && 5_000;
    },
  });
