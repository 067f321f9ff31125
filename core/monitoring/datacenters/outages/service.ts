import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import { createOneJobPerKey } from "#core/kernel/concurrency/one-job-per-key.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { AlertOffer, OutageAftermath } from "#core/monitoring/alerts/index.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import { findRestoreObstacle } from "#core/platform/clusters/names.ts";
import { listSurvivors, type Quorum } from "../quorum/quorum.ts";
import { readQuorum } from "../quorum/read-quorum.ts";
import type { DatacenterSituation } from "../status/situation.ts";
import { type AccidentDeps, lacksRecordsThatLiveHasAgain } from "./accidents.ts";
import { findHistoryBeforeIndexFall } from "./earlier-history.ts";
import { listOpenOffers, listSnapshotIdsKeptForOutages } from "./offers.ts";
import { describeLostWritesProof, wentBackCausesText } from "./proofs.ts";
import { isOutageOpen, type Outage } from "./store.ts";
import { createOutageTracker, type TrackerDeps } from "./tracker.ts";
import { detectAndRecordLostWrites } from "./went-back.ts";

export type OutageService = ReturnType<typeof createOutageService>;
type Deps = {
  health: Pick<HealthMonitor, "listLastReadings">;
  clusters: Pick<ClusterService, "getClient">;
  log: Logger;
} & TrackerDeps &
  AccidentDeps;
type Health = Datacenter & Pick<DatacenterHealth, "raftIndex" | "recoveredAt" | "since" | "state">;

/** An older list of servers isn't shown, because `peers.json` must not be filled from it. */
const quorumKeptMs = minuteMs;
const askEveryMs = 20_000;

/** Follows each outage, even if its page isn't open: after `peers.json`, no server tells how far it was. */
export function createOutageService(deps: Deps) {
  const { store, clusters, clock, log } = deps;
  const tracker = createOutageTracker(deps);
  const quorums = new Map<string, { quorum: Quorum; atMs: number; since: string | null }>();
  const quorumRequests = createOneJobPerKey();
  let isStopped = false;

  function getCachedQuorum(health: Health, maxAgeMs = quorumKeptMs): Quorum | null {
    const cachedAnswer = health.state === "no_leader" ? quorums.get(toScopeKey(health)) : undefined;
    return cachedAnswer?.since === health.since && clock.monotonicMs() - cachedAnswer.atMs < maxAgeMs
      ? cachedAnswer.quorum
      : null;
  }

  async function readAndCacheQuorum(health: Health): Promise<void> {
    const quorum = await readQuorum(
      await clusters.getClient(health.clusterId),
      health.datacenter,
      clock.nowMs(),
    );
    quorums.set(toScopeKey(health), { quorum, since: health.since, atMs: clock.monotonicMs() });
    if (!isStopped) await tracker.addSurvivors(health, listSurvivors(quorum));
  }

  /** Callers join a request that is running. */
  function refreshQuorumUnlessBusy(health: Health): Promise<void> {
    return quorumRequests.startUnlessBusy(toScopeKey(health), () => readAndCacheQuorum(health));
  }

  async function runRound(): Promise<void> {
    await tracker.update();
    // A server that comes back has been restarted.
    for (const health of deps.health.listLastReadings())
      if (health.state === "unreachable") quorums.delete(toScopeKey(health));
    const due = deps.health
      .listLastReadings()
      .filter((health) => health.state === "no_leader" && getCachedQuorum(health, askEveryMs) === null);
    // Neither the next round nor a stop waits for servers that don't respond.
    for (const health of due)
      refreshQuorumUnlessBusy(health).catch((error: unknown) =>
        log.warn({ err: error }, "servers could not be asked"),
      );
  }
  const rounds = createRounds(runRound, {
    name: "outages",
    everyMs: 5_000,
    log,
    failure: "outages could not be tracked",
  });

  async function readOutageDetails(
    health: Health,
    outages: readonly Outage[],
  ): Promise<DatacenterSituation["outage"]> {
    const unsaved = findRestoreObstacle(health) && {
      ...health,
      since: new Date(health.since ?? 0),
      serverIds: [],
      survivors: [],
    };
    const open = outages.find(isOutageOpen) ?? unsaved;
    return open === null
      ? undefined
      : { ...(await store.readOutageSnapshots(open)), survivors: open.survivors };
  }

  async function listAlertOffers(outages: readonly Outage[]): Promise<AlertOffer[]> {
    const offers: AlertOffer[] = [];
    for (const outage of outages)
      for (const { kind, proof, ...snapshot } of await listOpenOffers(deps, [outage]))
        offers.push({
          ...snapshot,
          clusterId: outage.clusterId,
          datacenter: outage.datacenter,
          newestSnapshotId: proof?.newestSnapshotId ?? snapshot.snapshotId,
          since: outage.since,
          isCertain: kind === "behind",
          isRecurring: proof?.isRecurring ?? false,
          showsAccident: proof?.showsAccident ?? false,
          proofText: proof === undefined ? null : `${describeLostWritesProof(proof)} ${wentBackCausesText}`,
        });
    return offers;
  }

  return {
    /** @param only without it, datacenters that are down add no queries, because a list shows no steps. */
    async loadOutageStates(
      only?: Datacenter,
    ): Promise<
      (
        health: Health,
      ) => Promise<Pick<DatacenterSituation, "isBackBelow" | "nextOffer" | "offer" | "outage" | "quorum">>
    > {
      const byDatacenter = Map.groupBy(await store.listOpenOrOffered(only), toScopeKey);
      return async (health) => {
        const outages = byDatacenter.get(toScopeKey(health)) ?? [];
        const [offer, ...others] = await listOpenOffers(deps, outages);
        const nextOffer = others.find(({ snapshotId }) => snapshotId !== offer?.snapshotId);
        const outage =
          only !== undefined || health.state === "ok" ? await readOutageDetails(health, outages) : undefined;
        return {
          offer,
          nextOffer,
          outage,
          quorum: getCachedQuorum(health),
          isBackBelow: tracker.isBackBelow(health),
        };
      };
    },
    /** Doesn't wait for the next round. Asks the servers if the datacenter has no leader. */
    async refreshOutagesAndQuorum(health: Health): Promise<void> {
      await tracker.update();
      if (health.state === "no_leader") await refreshQuorumUnlessBusy(health);
    },
    /** The search for losses calls this once for each snapshot. */
    async detectLostWritesInSnapshot(dc: Datacenter, snapshotId: string): Promise<void> {
      tracker.onSnapshot(dc);
      await detectAndRecordLostWrites(deps, dc, snapshotId, tracker.recordProof);
    },
    listOffers: async (): Promise<AlertOffer[]> => listAlertOffers(await store.listOpenOrOffered()),
    listKeptSnapshotIds: (dc: Datacenter) => listSnapshotIdsKeptForOutages(deps, dc),
    async readAftermath(dc: Datacenter, since: Date): Promise<OutageAftermath> {
      await tracker.update();
      // An alert can begin a little after its outage.
      const recent = await store.listStartedBetween(
        dc,
        new Date(since.getTime() - minuteMs),
        new Date(clock.nowMs()),
      );
      const closed = recent.filter(({ isClosed }) => isClosed);
      return {
        offers: await listAlertOffers(await store.listOpenOrOffered(dc)),
        hasClosedOffer: closed.length > 0,
        wereWritesRestored: (await Promise.all(closed.map(store.wereOfferedWritesRestored))).every(Boolean),
        isInDoubt: tracker.isInDoubt(dc),
        mayHaveDropped: recent.some(({ mayHaveDropped, offer }) => mayHaveDropped && offer === null),
      };
    },
    /** The raft index from which a datacenter went on instead of continuing an offered snapshot, if that is known. */
    findForkIndex: async (dc: Datacenter, offeredId: string): Promise<number | null> =>
      (await store.listOpenOrOffered(dc)).findLast(({ snapshotId }) => snapshotId === offeredId)?.forkIndex ??
      null,
    /** The raft index that the datacenter had when it was seen not to continue an offered snapshot. */
    findFallenIndex: async (dc: Datacenter, offeredId: string): Promise<number | undefined> =>
      (await store.listOpenOrOffered(dc)).findLast(({ snapshotId }) => snapshotId === offeredId)?.proof
        ?.laterIndex,
    findEarlierHistory: (dc: Datacenter, snapshotId: string) =>
      findHistoryBeforeIndexFall(deps, dc, snapshotId),
    /** Whether a snapshot that is or was offered shows an accident. */
    showsAccident: async (dc: Datacenter, offeredId: string, live?: ContentsIndex): Promise<boolean> =>
      (await store.listWithPossibleDataLoss(dc)).some(
        ({ snapshotId, proof }) => proof?.showsAccident && [snapshotId, proof.snapshotId].includes(offeredId),
      ) ||
      (live !== undefined && lacksRecordsThatLiveHasAgain(deps, dc, offeredId, live, clock.seenMs())),
    /** The time of the latest proof whose offer is still open. */
    async findLatestLostWritesTime(dc: Datacenter): Promise<Date | null> {
      const times = (await store.listOpenOrOffered(dc))
        .map(({ proof }) => proof)
        .filter((proof) => proof !== null)
        .map(({ foundAt }) => Date.parse(foundAt));
      return times.length === 0 ? null : new Date(Math.max(...times));
    },
    listWithPossibleDataLoss: store.listWithPossibleDataLoss,
    async dismissOffer(dc: Datacenter, snapshotId: string, tx: Tx): Promise<void> {
      if (!(await store.dismissOffer(dc, snapshotId, tx)))
        throw createConflictError("This snapshot is no longer offered.");
    },
    runRound,
    start: rounds.start,
    stop(): Promise<void> {
      isStopped = true;
      return rounds.stop();
    },
  };
}
