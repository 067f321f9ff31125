import "server-only";
import { noop, type QueryClient } from "@tanstack/react-query";
import type { ApiQueryKey } from "#app/_client/requests/api-query.ts";
import { toQuery } from "#app/_client/url/with-query.ts";
import type { Operations } from "#core/runtime/index.ts";
import { readRequestContext } from "./request.ts";
import { getRuntime } from "./runtime.ts";
import { getCurrentCaller } from "./session.ts";

/** A query of the browser, which may be one with "load more". */
export type QueryToLoad = { queryKey: ApiQueryKey; initialPageParam?: unknown };

/** Stores the result of a query in the client, unless it is there already. After an error, the browser asks again. */
export function loadQuery(
  client: QueryClient,
  { queryKey, initialPageParam }: QueryToLoad,
): Promise<unknown> {
  const common = { queryKey, queryFn: executeQuery, staleTime: "static" } as const;
  return initialPageParam === undefined
    ? client.query(common).catch(noop)
    : client.infiniteQuery({ ...common, initialPageParam, getNextPageParam: noop }).catch(noop);
}

/** Runs the operation behind a query, by the rules of the JSON API. @returns the same JSON. */
async function executeQuery({ queryKey }: { queryKey: ApiQueryKey }): Promise<unknown> {
  const [, path, input] = queryKey;
  const { name, params } = resolveOperation(path);
  const operationInput = { ...Object.fromEntries(toQuery(input)), ...params };
  const context = { ...(await readRequestContext("route")), isAhead: true as const };
  const output = await getRuntime().execute(name, await getCurrentCaller(), operationInput, context);
  return JSON.parse(JSON.stringify(output));
}

/** A path of the API, or the name of an operation that isn't part of it. */
function resolveOperation(path: string): { name: keyof Operations; params?: Record<string, string> } {
  if (!path.startsWith("/")) return { name: path as keyof Operations };
  const match = getRuntime().matchEndpoint("GET", path);
  if (!("endpoint" in match)) throw new Error(`The API has no ${path}`);
  return { name: match.endpoint.operation, params: match.params };
}
