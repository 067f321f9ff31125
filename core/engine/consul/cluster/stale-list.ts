import type { ConsulClient } from "../client.ts";
import { parseStalenessHeaders, toHeaderPairs } from "../responses/headers.ts";
import { createMissingIndexError, isFilteredByAcls } from "../responses/incomplete-list.ts";
import { acceptGzip, openDecompressedBody } from "../responses/response-bodies.ts";

export type ListRequest = {
  datacenter: string;
  /** A server whose list has a lower index is behind, or its data was replaced. Only the leader can tell which. */
  leastIndex: number;
  signal: AbortSignal;
};

type OpenList = {
  index: number;
  isFiltered: boolean;
  isFromLeader: boolean;
  /** null: there are no such keys. Otherwise the caller must read it. */
  body: AsyncIterable<Buffer> | null;
};

/** A server that hasn't heard from the leader for this long may lack recent writes. */
const contactMsMax = 5_000;
/** A server with a million keys needs some time before its first byte. */
const timeouts = { firstByteTimeoutMs: 60_000, idleTimeoutMs: 30_000 };

/**
 * Asks any server for a list, to spare the leader. If that server may be behind, asks the leader instead.
 * @param path ends with `?` or `&`
 */
export async function openStaleList(
  client: ConsulClient,
  path: string,
  request: ListRequest,
): Promise<OpenList> {
  const { datacenter, leastIndex, signal } = request;
  for (let isFromLeader = leastIndex === Number.POSITIVE_INFINITY; ; isFromLeader = true) {
    const query = `dc=${encodeURIComponent(datacenter)}&${isFromLeader ? "leader" : "stale"}=`;
    const response = await client.openList(`${path}${query}`, { ...timeouts, signal }, acceptGzip);
    const headers = toHeaderPairs(response);
    const { index, knownLeader, lastContactMs } = parseStalenessHeaders(headers);
    const isCurrent =
      knownLeader === true && (lastContactMs ?? 0) <= contactMsMax && (index ?? 0) >= leastIndex;
    const isUsed = index !== null && (isCurrent || isFromLeader);
    if (!isUsed || response.statusCode === 404) await response.body.dump();
    if (index === null) throw createMissingIndexError();
    if (!isUsed) continue;
    return {
      index,
      isFiltered: isFilteredByAcls(headers),
      isFromLeader,
      body: response.statusCode === 404 ? null : openDecompressedBody(response),
    };
  }
}
