import { queryOptions } from "@tanstack/react-query";
import { ApiError, getJson } from "#app/_client/requests/api.ts";
import type { Viewer } from "#core/platform/access/contract.ts";

/** The signed-in user; null at the start of the setup. */
export const sessionQuery = queryOptions({
  queryKey: ["session"],
  queryFn: ({ signal }) =>
    getJson<Viewer>("/api/v1/session", { signal, signedOutIsFine: true }).catch((error: unknown) => {
      if (error instanceof ApiError && error.status === 401) return null;
      throw error;
    }),
  staleTime: Number.POSITIVE_INFINITY,
});
