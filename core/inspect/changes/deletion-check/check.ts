import type { NameSet } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { findRestoreObstacle } from "#core/platform/clusters/names.ts";
import type { Turn } from "#core/platform/jobs/index.ts";
import type { DeletionCheck } from "../contract.ts";
import { createUnreadableIndexError, type IndexDeps, openIndexWithRetry } from "../losses/inventory.ts";
import { getLargestLossParts } from "../losses/loss.ts";
import type { LiveNames } from "../losses/missing-parts.ts";
import type { LossStore, SearchableSnapshot } from "../losses/store.ts";
import { formatRecordTypes } from "../names.ts";
import type { LossSearch } from "../search/search.ts";
import { findListsToRead, type ListedKind, type ListsToRead } from "./lists.ts";
import { fetchNameListings, type NameListings } from "./read-names.ts";
import { hasRecreatedNeighbour } from "./recreated-probe.ts";

export type DeletionCheckDeps = IndexDeps & {
  store: LossStore;
  search: LossSearch;
  clusters: Pick<ClusterService, "getClient" | "get">;
  clock: SeenClock;
};
export type CheckedDatacenter = Datacenter & Pick<DatacenterHealth, "state">;

type DeletionCheckBasis = {
  latestId: string;
  wanted: ListsToRead;
  records: number;
  /** The losses whose neighbours were read, each with the time of its last growth. */
  probed: Set<string>;
  /** When one of those keys turned out to be recreated. Only the next snapshot shows its value. */
  recreatedAt?: Date;
};

/** What the process remembers of a datacenter from one check to the next. */
export type DeletionCheckMemory = {
  /** The lists to read while this snapshot is the latest. */
  basis: DeletionCheckBasis | null;
  listings: NameListings;
  /** The latest snapshot at the time when Consul last confirmed the listings. null: the last check failed. */
  listedAfter: string | null;
  /** The digests of the lists that were last searched for losses. null: they have to be searched again. */
  judged: string | null;
};
export const createCheckMemory = (): DeletionCheckMemory => ({
  basis: null,
  listings: new Map(),
  listedAfter: null,
  judged: null,
});

/** `restored`: Snapkeep has just written to the datacenter. */
export type DeletionCheckOccasion = "due" | "watched" | "restored";
export type DeletionCheckResult = Omit<DeletionCheck, "checkedAt">;

const describeDeniedKinds = (kinds: ListedKind[]): string =>
  `The ACL token isn't allowed to read all ${formatRecordTypes(kinds)}, so a deletion only shows in the next snapshot. Give the token the policy from the docs, or turn off “Check for deletions between snapshots” for this cluster.`;
const describePermissionRefusal = ({ userMessage }: AppError): string =>
  `Snapkeep can't ask Consul about its permissions, so a deletion only shows in the next snapshot. ${ensureFullStop(userMessage)}`;
const tooOldText =
  "Consul doesn't know a type of config entry that a snapshot has, so a deleted config entry only shows in the next snapshot. Check the Consul versions of the servers, and of the agent that Snapkeep connects to.";

const recreatedText =
  "Keys beside the deleted ones were recreated, and the next snapshot shows whether they have other values.";

const emptyResult = { keys: null, problem: null, notChecked: [] };

/** The names that are newer than the latest snapshot. */
export function selectLiveNames({ basis, listings, listedAfter }: DeletionCheckMemory): LiveNames {
  if (listedAfter !== basis?.latestId) return new Map();
  return new Map(
    [...listings]
      .map(([kind, { names }]) => (names === null ? null : ([kind, names] as const)))
      .filter((entry) => entry !== null),
  );
}

/** Checks one datacenter once. */
export function createDeletionCheckRunner(deps: DeletionCheckDeps, signal: AbortSignal) {
  const { store, search, clusters, clock } = deps;

  /** The snapshots of losses can have types that the latest one lacks. */
  async function* openRelevantIndexes(
    dc: Datacenter,
    latest: SearchableSnapshot,
  ): AsyncGenerator<ContentsIndex> {
    const { base } = await search.findBaseSnapshot(dc, latest, new Date(clock.nowMs()));
    const losses = (await store.listOpenOrBackSince(dc, latest.takenAt)).filter((loss) =>
      getLargestLossParts(loss).some(({ kind }) => kind !== "kv"),
    );
    for (const id of new Set([(base ?? latest).id, latest.id, ...losses.map((loss) => loss.snapshotId)])) {
      const index = await openIndexWithRetry(deps, id);
      if (index !== null) yield index;
      else if (id === latest.id) throw createUnreadableIndexError();
    }
  }

  async function lookForRecreatedKeys(
    dc: Datacenter,
    basis: DeletionCheckBasis,
    liveNames: NameSet,
  ): Promise<void> {
    for (const { id, missingInId, grewAt } of await store.listOpen(dc)) {
      const growth = `${id} ${grewAt.getTime()}`;
      if (basis.recreatedAt !== undefined || missingInId !== null || basis.probed.has(growth)) continue;
      const loss = await store.findTracked(id);
      if (
        loss &&
        (await hasRecreatedNeighbour(deps, loss, liveNames, await clusters.getClient(dc.clusterId), signal))
      )
        basis.recreatedAt = new Date(clock.nowMs());
      basis.probed.add(growth);
    }
  }

  /**
   * @param isRestored whether a restore has begun since the check did. It may have changed the lists while they were read.
   * @throws AppError if Consul or the latest snapshot can't be read
   */
  return async (
    dc: CheckedDatacenter,
    memory: DeletionCheckMemory,
    occasion: DeletionCheckOccasion,
    isRestored: () => boolean,
    turn: Turn,
  ): Promise<DeletionCheckResult> => {
    const latest = await store.findLatestTakenUntil(dc, clock.seenMs());
    if (latest === null) return { ...emptyResult, state: "waiting" };
    if (memory.basis?.latestId !== latest.id) memory.basis = null;
    await search.summarizeAndSearchSnapshots(dc);
    if (!(await clusters.get(dc.clusterId)).liveCheck) {
      Object.assign(memory, createCheckMemory());
      return { ...emptyResult, state: "off" };
    }
    if (memory.basis === null) {
      memory.judged = null;
      memory.basis = {
        latestId: latest.id,
        probed: new Set(),
        ...(await findListsToRead(openRelevantIndexes(dc, latest))),
      };
    }
    const { basis } = memory;
    if (findRestoreObstacle(dc) !== null) throw createUnavailableError(dc);
    const { listings, isTooOld, refusal } = await fetchNameListings({
      datacenter: dc.datacenter,
      wanted: basis.wanted,
      before: memory.listings,
      signal,
      turn,
      client: await clusters.getClient(dc.clusterId),
      needsNames: occasion === "watched" || !memory.judged,
      asksLeader: occasion === "restored",
    });
    memory.listings = listings;
    memory.listedAfter = latest.id;
    const listDigests = [...memory.listings].map(([kind, { digest }]) => `${kind} ${digest}`).join();
    if (memory.judged !== listDigests && !isRestored())
      memory.judged = (await search.searchLiveLists(dc, latest, memory.listings)).isSettled
        ? listDigests
        : null;
    // If a snapshot has arrived while the lists were read, it is searched instead of them.
    if (memory.judged === null) await search.summarizeAndSearchSnapshots(dc);
    const liveNames = listings.get("kv")?.names;
    if (liveNames && !isRestored()) await turn.waitFor(lookForRecreatedKeys(dc, basis, liveNames));
    const notChecked = [...basis.wanted.keys()].filter((kind) => !memory.listings.has(kind));
    const keys = memory.listings.get("kv")?.count ?? null;
    if (basis.recreatedAt !== undefined)
      return { state: "waiting", keys, problem: recreatedText, notChecked };
    if (notChecked.length === 0) return { ...emptyResult, keys, state: "checked" };
    const denied = notChecked.filter((kind) => !(isTooOld && kind === "config-entry"));
    const problem = denied.length > 0 ? describeDeniedKinds(denied) : tooOldText;
    return {
      state: "partial",
      keys,
      problem: refusal === null ? problem : describePermissionRefusal(refusal),
      notChecked,
    };
  };
}

const createUnavailableError = ({ state }: CheckedDatacenter): AppError =>
  state === "no_leader"
    ? new AppError("consul_no_leader", "The datacenter has no leader.")
    : new AppError("consul_unreachable", "The datacenter is unreachable.");
