import {
  type InfiniteData,
  infiniteQueryOptions,
  keepPreviousData,
  queryOptions,
} from "@tanstack/react-query";
import { type ActionResult, awaitActionData } from "../server-actions/action-result.ts";
import { choosePollInterval } from "./change-stream.ts";

/** The key of a query: its topic in the stream of changes, its path below `/api/v1`, and its input. */
export type ApiQueryKey = readonly [topic: string, path: string, input: object];

type Options<Answer> = {
  input?: object;
  /**
   * Polling interval while the server doesn't report changes. Use a function for data that changes without an event.
   */
  every?: number | false | ((answer: Answer | undefined) => number | false);
};

/**
 * A query to the JSON API, repeated when the server reports a change of `topic`. In the browser, query-client.ts sends
 * it to the API; when the server renders a page, _server/prefetch.tsx runs the operation directly.
 */
export function apiQuery<Answer>(
  topic: string,
  path: string,
  { input = {}, every = 5_000 }: Options<Answer> = {},
) {
  return queryOptions<Answer, Error, Answer, ApiQueryKey>({
    queryKey: [topic, path, input],
    refetchInterval: ({ state }) =>
      typeof every === "function" ? every(state.data) : every !== false && choosePollInterval(every),
  });
}

/**
 * A query that shows the last result while the one for another input loads. Only for results that identify themselves,
 * like the rows of a list: the value of one key must not be shown for another.
 */
export const apiListQuery = <Answer>(...question: Parameters<typeof apiQuery<Answer>>) => ({
  ...apiQuery<Answer>(...question),
  placeholderData: keepPreviousData,
});

/** The same for a list with "load more": each result contains the cursor of the next. */
export function apiPagesQuery<Page extends { nextCursor: string | null }>(
  topic: string,
  path: string,
  input: object,
) {
  return infiniteQueryOptions<Page, Error, InfiniteData<Page>, ApiQueryKey, string | null>({
    queryKey: [topic, path, input],
    initialPageParam: null,
    getNextPageParam: (last) => last.nextCursor,
  });
}

/** A query for an operation that the JSON API doesn't have. The browser calls its server action instead. */
export function actionQuery<Answer>(
  topic: string,
  operation: string,
  action: (input: Record<string, never>) => Promise<ActionResult<Answer>>,
) {
  return queryOptions<Answer, Error, Answer, ApiQueryKey>({
    queryKey: [topic, operation, {}],
    queryFn: () => awaitActionData(action({})),
  });
}

/** Builds a path and encodes its parameters. */
export function apiPath(strings: TemplateStringsArray, ...parts: string[]): string {
  return String.raw({ raw: strings }, ...parts.map(encodeURIComponent));
}
