import { randomUUID } from "node:crypto";
import { createNameSet, type NameSet } from "#core/engine/archive/changes/index.ts";
import {
  type ConsulClient,
  hasConsulErrorText,
  type ListRequest,
  openStaleList,
  readFullyReadableResources,
} from "#core/engine/consul/index.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import type { Turn } from "#core/platform/jobs/index.ts";
import {
  consulNameLists,
  type ListedKind,
  type ListsToRead,
  readKeyNames,
  readRecordNames,
} from "./lists.ts";

/** `names` is null after its memory was needed for another datacenter. */
type NameListing = { index: number; count: number; digest: string; names: NameSet | null };
export type NameListings = ReadonlyMap<ListedKind, NameListing>;

type NameListsRequest = {
  client: ConsulClient;
  datacenter: string;
  wanted: ListsToRead;
  /** The lists of the last check. */
  before: NameListings;
  /** Whether the names are needed even if they haven't changed. */
  needsNames: boolean;
  /** After a restore, any other server may still have the old data. */
  asksLeader: boolean;
  signal: AbortSignal;
  turn: Turn;
};

/** Its index moves with every write and deletion of a key, and Consul doesn't have to list anything for it. */
const noSuchKey = `/v1/kv/snapkeep-live-check-${randomUUID()}?`;
const leaderOnlyIndex = Number.POSITIVE_INFINITY;
const isDenied = (error: unknown): boolean => isAppError(error, "consul_denied");

/**
 * Reads the names in a datacenter. The result lacks every list that the token may not see in full, and the config entries
 * if `isTooOld`: Consul doesn't know one of their kinds, as after a downgrade. With a `refusal`, it is unknown what the
 * token may see, and there are no lists.
 * @throws AppError if Consul doesn't respond, or responds with any other error.
 */
export async function fetchNameListings(
  reading: NameListsRequest,
): Promise<{ listings: NameListings; isTooOld: boolean; refusal: AppError | null }> {
  const { client, datacenter, wanted, before } = reading;
  const fetchCanReadPredicate = async () => {
    const resources = await reading.turn.waitFor(readFullyReadableResources(client, datacenter));
    if (isAppError(resources)) return resources;
    return (kind: ListedKind) => consulNameLists[kind].needs.every((resource) => resources.has(resource));
  };
  const couldRead = await fetchCanReadPredicate();
  if (isAppError(couldRead)) return { listings: new Map(), isTooOld: false, refusal: couldRead };
  const newListings = new Map<ListedKind, NameListing>();
  let isTooOld = false;
  for (const [kind, { paths, leastIndex }] of wanted) {
    if (!couldRead(kind)) continue;
    const minimumIndex = reading.asksLeader
      ? leaderOnlyIndex
      : Math.max(leastIndex, before.get(kind)?.index ?? 0);
    const request = { datacenter, leastIndex: minimumIndex, signal: reading.signal };
    const pendingListing =
      kind === "kv" ? fetchKeyListing(reading, request) : fetchRecordListing(reading, kind, paths, request);
    const listing = await pendingListing.catch((error: unknown) => {
      if (hasConsulErrorText("unknownConfigKind", error)) isTooOld = true;
      else if (!isDenied(error)) throw error;
      return null;
    });
    if (listing !== null) newListings.set(kind, listing);
  }
  if ([...newListings].every(([kind, { digest }]) => before.get(kind)?.digest === digest))
    return { listings: newListings, isTooOld, refusal: null };
  // The token may have lost a permission while the lists were read.
  const canRead = await fetchCanReadPredicate();
  if (isAppError(canRead)) return { listings: new Map(), isTooOld, refusal: canRead };
  return { listings: new Map([...newListings].filter(([kind]) => canRead(kind))), isTooOld, refusal: null };
}

async function openList({ client, turn }: NameListsRequest, path: string, request: ListRequest) {
  const list = await turn.waitFor(openStaleList(client, path, request));
  return { ...list, body: list.body && turn.streamYieldingTurnOnStall(list.body) };
}

async function fetchKeyListing(reading: NameListsRequest, request: ListRequest): Promise<NameListing | null> {
  const { before, needsNames } = reading;
  const probe = await openList(reading, noSuchKey, request);
  if (probe.body !== null) throw createNotConsulError();
  const previousListing = before.get("kv");
  if (previousListing?.index === probe.index && (previousListing.names !== null || !needsNames))
    return previousListing;
  const leastIndex = probe.isFromLeader ? leaderOnlyIndex : probe.index;
  const { index, isFiltered, body } = await openList(reading, consulNameLists.kv.path, {
    ...request,
    leastIndex,
  });
  const names = await readKeyNames(body);
  return isFiltered ? null : toNameListing(index, names);
}

async function fetchRecordListing(
  reading: NameListsRequest,
  kind: Exclude<ListedKind, "kv">,
  paths: readonly string[],
  request: ListRequest,
): Promise<NameListing | null> {
  const names = createNameSet();
  let index = 0;
  let count = 0;
  for (const path of paths) {
    const list = await openList(reading, path, request);
    if (list.body === null) throw createNotConsulError();
    count += await readRecordNames(kind, list.body, names);
    if (list.isFiltered) return null;
    index = list.index;
  }
  return { ...toNameListing(index, names), count };
}

const createNotConsulError = () => new AppError("consul_error", "This address doesn't seem to be Consul.");

const toNameListing = (index: number, names: NameSet): NameListing => ({
  index,
  count: names.size(),
  digest: names.digest(),
  names,
});
