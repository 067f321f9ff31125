import { type MutationOptions, QueryClient } from "@tanstack/react-query";
import { sendAfterPendingActions } from "../server-actions/sending.ts";
import { retryAfterReauthentication } from "../session/confirmation.ts";
import { withQuery } from "../url/with-query.ts";
import { ApiError, getJson } from "./api.ts";
import type { ApiQueryKey } from "./api-query.ts";
import { choosePollInterval } from "./change-stream.ts";

const freshMs = 2_000;

/** Every action of every page is a mutation, so none can forget to ask for a recent sign-in. */
class ConfirmingClient extends QueryClient {
  // biome-ignore lint/suspicious/noExplicitAny: the signature of the library.
  override defaultMutationOptions<T extends MutationOptions<any, any, any, any>>(options?: T): T {
    const defaulted = super.defaultMutationOptions(options);
    const { mutationFn } = defaulted;
    // The library passes its own result through here again.
    if (mutationFn === undefined || defaulted === options) return defaulted;
    const mutateWithConfirmation: typeof mutationFn = (...input) =>
      retryAfterReauthentication(() => sendAfterPendingActions(() => mutationFn(...input)));
    return { ...defaulted, mutationFn: mutateWithConfirmation };
  }
}

/** Shows old data while new data loads, and doesn't retry rejected requests. */
export function createQueryClient(): QueryClient {
  return new ConfirmingClient({
    defaultOptions: {
      queries: {
        queryFn: ({ queryKey, pageParam, signal }) => {
          const [, path, input] = queryKey as unknown as ApiQueryKey;
          // For a list with "load more", the cursor from the last result.
          const page = typeof pageParam === "string" ? { cursor: pageParam } : {};
          return getJson(withQuery(`/api/v1${path}`, { ...input, ...page }), { signal });
        },
        // Data from the server-rendered page is valid until the server reports a change.
        staleTime: () => choosePollInterval(freshMs),
        refetchOnWindowFocus: true,
        // By default, the library pauses without an error while the browser says that it is offline.
        networkMode: "always",
        refetchOnReconnect: true,
        retry: (failures, error) => failures < 2 && (!(error instanceof ApiError) || error.retryable),
        retryDelay: (attempt) => Math.min(1_000 * 2 ** attempt, 8_000),
      },
      // Only the user repeats a failed action. By default, the library would keep one until the network returns.
      mutations: { retry: false, networkMode: "always" },
    },
  });
}
