"use client";

import { type QueryKey, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { streamUntilSilent } from "../requests/until-silent.ts";

export type StreamedQueryResults = [QueryKey, unknown][];

/** The response of an action that started a long operation. */
export type FollowedActionResponse = {
  id: string;
  /** The query for its state. */
  queryKey: QueryKey;
  results: AsyncIterable<StreamedQueryResults>;
};

/** The server reports a change up to a second later, and the page already has it. */
const lateChangeMs = 2_000;
/** The server sends results four times a second. */
const silentMs = 5_000;

/** Stores the results that an action streams. The query of `followedId` should be disabled. */
export function useStreamedResults() {
  const client = useQueryClient();
  const [followedId, setFollowedId] = useState<string | null>(null);

  async function streamResultsIntoCache({ id, queryKey, results }: FollowedActionResponse): Promise<void> {
    setFollowedId(id);
    try {
      for await (const batch of streamUntilSilent(results, silentMs))
        for (const [key, data] of batch) client.setQueryData(key, data);
      await new Promise((resolve) => setTimeout(resolve, lateChangeMs));
      // That report has marked the state as outdated. Setting it again saves a request.
      client.setQueryData<{ state: string }>(queryKey, (last) =>
        last?.state === "running" ? undefined : last,
      );
    } catch {
      // The connection was cut. The query requests the rest.
    }
    setFollowedId((current) => (current === id ? null : current));
  }

  return { followedId, streamResultsIntoCache };
}
