import { type ActionResult, awaitActionData } from "../server-actions/action-result.ts";
import { getJson } from "./api.ts";
import type { apiQuery } from "./api-query.ts";

/** An action is sent now or fails now, so it doesn't wait long for this. */
const timeoutMs = 10_000;

/**
 * Reads what is saved now. The page's own queries can be some seconds behind.
 * @param source a query, or a server action for what the JSON API doesn't have.
 */
export function fetchFreshBeforeSave<Answer>(
  source:
    | ReturnType<typeof apiQuery<Answer>>
    | ((input: Record<string, never>) => Promise<ActionResult<Answer>>),
): Promise<Answer> {
  const signal = AbortSignal.timeout(timeoutMs);
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () =>
      reject(new Error("Snapkeep isn't responding, so nothing was saved. Try again.")),
    );
    const answer =
      typeof source === "function"
        ? awaitActionData(source({}))
        : getJson<Answer>(`/api/v1${source.queryKey[1]}`, { signal });
    answer.then(resolve, reject);
  });
}
