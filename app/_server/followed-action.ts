import "server-only";
import { setTimeout as sleep } from "node:timers/promises";
import { QueryClient } from "@tanstack/react-query";
import type { ApiQueryKey } from "#app/_client/requests/api-query.ts";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import type {
  FollowedActionResponse,
  StreamedQueryResults,
} from "#app/_client/server-actions/use-streamed-results.ts";
import type { Operations } from "#core/runtime/index.ts";
import { createServerAction } from "./action.ts";
import { loadQuery, type QueryToLoad } from "./load-query.ts";
import { hasSameSessionAndRoles } from "./session.ts";

const everyMs = 250;

type Follow<State> = {
  /** The query for the state of the operation. */
  query: (id: string) => { queryKey: ApiQueryKey };
  /** What the page shows after the end. */
  next?: (state: State) => Promise<readonly QueryToLoad[]>;
};

/**
 * Creates a server action that starts a long operation. Its response streams the results of the page's queries until
 * the operation has ended, so the browser needn't request them.
 */
export function createStreamingServerAction<Name extends keyof Operations, State extends { state: string }>(
  name: Name,
  follow: Follow<State>,
) {
  const start = createServerAction(name);
  return async (input: Parameters<typeof start>[0]): Promise<ActionResult<FollowedActionResponse>> => {
    const result = await start(input);
    if (!result.ok) return result;
    const { id } = result.data as { id: string };
    return {
      ok: true,
      data: { id, queryKey: follow.query(id).queryKey, results: streamQueryResults(id, follow) },
    };
  };
}

async function* streamQueryResults<State extends { state: string }>(
  id: string,
  { query, next }: Follow<State>,
): AsyncGenerator<StreamedQueryResults> {
  // Otherwise the browser requests the rest, with its current permissions.
  while (await hasSameSessionAndRoles()) {
    const client = new QueryClient();
    const { queryKey } = query(id);
    await loadQuery(client, { queryKey });
    const state = client.getQueryData<State>(queryKey);
    if (state === undefined) return;
    const isRunning = state.state === "running";
    if (!isRunning && next !== undefined)
      await Promise.all((await next(state)).map((nextQuery) => loadQuery(client, nextQuery)));
    yield client.getQueriesData({}).filter(([, data]) => data !== undefined);
    if (!isRunning) return;
    await sleep(everyMs);
  }
}
