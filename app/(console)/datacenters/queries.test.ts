import { InfiniteQueryObserver, QueryClient } from "@tanstack/react-query";
import { expect, it } from "vitest";
import { timelineQuery } from "./queries.ts";

const createQuery = (key: string, since: "7d" | null = null) => ({
  ...timelineQuery({ clusterId: "c-prod", datacenter: "dc1" }, { since, only: null, key }, "UTC"),
  enabled: false,
});

it.each([
  ["the timeline stays while another period loads", "", "", true],
  ["a folder's history stays while another period loads", "shop/", "shop/", true],
  ["a folder's history doesn't stand in for the timeline", "shop/", "", false],
])("%s", (_, shownKey, nextKey, isKept) => {
  const page = { key: shownKey === "" ? null : { folder: shownKey }, rows: [], nextCursor: null };
  const client = new QueryClient();
  const shownQuery = createQuery(shownKey);
  client.setQueryData<unknown>([...shownQuery.queryKey], { pages: [page], pageParams: [null] });
  const observer = new InfiniteQueryObserver(client, shownQuery);
  observer.setOptions(createQuery(nextKey, "7d"));
  expect(observer.getCurrentResult().isPlaceholderData).toBe(isKept);
});
