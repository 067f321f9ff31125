import { isDeepStrictEqual } from "node:util";
import { createTurns } from "#core/kernel/concurrency/turns.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import { findRestoreObstacle } from "#core/platform/clusters/names.ts";
import { judgeOutageEnding } from "./ending.ts";
import type { TakenSnapshot } from "./history-store.ts";
import { createLeaderWatch } from "./leader-watch.ts";
import { isOfferExpired } from "./offers.ts";
import {
  areLostWritesExplained,
  type ProofDeps,
  saveLostWritesProofAndOffer,
  type WentBackSighting,
} from "./proofs.ts";
import { isOutageOpen, type Outage } from "./store.ts";
import {
  mergeWithEarlierSighting,
  pickMostAdvancedSnapshot,
  type RaftSnapshot,
  type Survivor,
} from "./survivors.ts";

export type OutageHealthReading = Pick<
  ReturnType<HealthMonitor["listLastReadings"]>[number],
  | keyof Datacenter
  | "state"
  | "sinceMs"
  | "checkedAt"
  | "servers"
  | "serverIds"
  | "raftIndex"
  | "indexAskedMs"
  | "consulVersion"
>;
export type TrackerDeps = ProofDeps & {
  health: { listLastReadings: () => readonly OutageHealthReading[] };
  clusters: Pick<ClusterService, "exists">;
};

/** The timeline shows an outage for as long as its alert. */
const keptMs = 400 * dayMs;

/** Stores an outage when the health check finds it, and later what it leaves to restore. */
export function createOutageTracker(deps: TrackerDeps) {
  const { store, health, clusters, clock } = deps;
  const leaders = createLeaderWatch(deps);
  /** The datacenters whose leader seems to be below their latest snapshot, until another check settles it. */
  const doubtfulDatacenters = new Set<string>();
  /** While all is well, tracking needs no query. */
  let mayHaveRows = true;
  const { inTurn } = createTurns();

  /** Having been seen during the outage doesn't make a server old: new ones respond before their first election, too. */
  async function endOutage(outage: Outage, reading: OutageHealthReading): Promise<void> {
    // Without operator:read, only the next good snapshot shows which servers have the leader.
    const ids =
      (await store.findGoodSnapshotAfter(outage))?.serverIds ?? (reading.servers && reading.serverIds);
    if (ids === undefined) return;
    const snapshots = await store.readOutageSnapshots(outage);
    const serverIds =
      outage.serverIds.length > 0 ? outage.serverIds : (pickMostAdvancedSnapshot(snapshots)?.serverIds ?? []);
    const formerIds = [...serverIds, ...(await store.filterFormerServerIds(ids, outage))];
    const oldIds = ids.filter((id) => formerIds.includes(id));
    const ending = judgeOutageEnding({ ...outage, serverIds }, oldIds, snapshots, reading.consulVersion);
    // An open outage keeps its snapshots.
    if (ending.offer === null && doubtfulDatacenters.has(toScopeKey(outage))) return;
    // After an earlier outage has gone back, the servers' indexes are from another history than the snapshot's.
    const earlier = await store.listStartedBetween(
      outage,
      new Date(snapshots.good?.takenAt ?? outage.since),
      outage.since,
    );
    const isKnown = earlier.some(
      ({ offer, snapshotId }) => offer !== null && snapshotId === ending.snapshotId,
    );
    await store.end(outage, isKnown && oldIds.length > 0 ? {} : ending, new Date(clock.seenMs()));
    await store.removeEndedBefore(new Date(clock.seenMs() - keptMs));
  }

  /**
   * A leader can come and go between two health checks. A good snapshot from that time ends one outage, and is the one
   * that the survivors of the next outage may be behind.
   */
  async function findGoodSnapshotSince(
    since: Date,
    reading: OutageHealthReading,
  ): Promise<RaftSnapshot | null> {
    const good = await store.findGoodSnapshotAfter({ ...reading, since });
    return good !== null && good.takenAt < (reading.checkedAt ?? "") ? good : null;
  }

  async function recordOutageStart(reading: OutageHealthReading): Promise<void> {
    const good = await findGoodSnapshotSince(new Date(reading.sinceMs), reading);
    const since = new Date(good?.takenAt ?? reading.sinceMs);
    await store.begin({ ...reading, since }, (good ?? reading).serverIds);
  }

  async function noteLeaderless(outage: Outage, { state, checkedAt }: OutageHealthReading): Promise<void> {
    const lastedMs = Date.parse(checkedAt ?? "") - outage.since.getTime();
    if (state === "no_leader" && lastedMs >= minuteMs && !outage.wasLeaderless)
      await store.setLeaderless(outage);
  }

  async function beginAndEndOutages(healthReadings: readonly OutageHealthReading[]): Promise<void> {
    const readings = new Map(healthReadings.map((reading) => [toScopeKey(reading), reading]));
    const troubled = [...readings.values()].filter((reading) => findRestoreObstacle(reading) !== null);
    if (troubled.length === 0 && !mayHaveRows) return;
    const outages = await store.listOpenOrOffered();
    mayHaveRows = outages.length + troubled.length > 0;
    const openKeys = new Set<string>();
    for (const outage of outages) {
      const reading = readings.get(toScopeKey(outage));
      const isRemoved = reading === undefined && !(await clusters.exists(outage.clusterId));
      if (isRemoved) await store.remove(outage);
      else if (isOfferExpired(outage, clock)) await store.closeOffer(outage);
      else if (isOutageOpen(outage) && reading !== undefined) {
        const hasEnded =
          reading.state === "ok" || (await findGoodSnapshotSince(outage.since, reading)) !== null;
        if (hasEnded) await endOutage(outage, reading);
        else {
          openKeys.add(toScopeKey(outage));
          await noteLeaderless(outage, reading);
        }
      }
    }
    for (const reading of troubled) if (!openKeys.has(toScopeKey(reading))) await recordOutageStart(reading);
  }

  async function recordProof(
    dc: Datacenter,
    snapshot: TakenSnapshot,
    later: WentBackSighting,
  ): Promise<void> {
    if (await areLostWritesExplained(deps, dc, snapshot, later)) return;
    // The outage ends first, because only it knows the fork.
    const reading = health.listLastReadings().find((candidate) => toScopeKey(candidate) === toScopeKey(dc));
    doubtfulDatacenters.delete(toScopeKey(dc));
    for (const outage of await store.listStartedBetween(dc, snapshot.takenAt, later.takenAt))
      if (reading !== undefined && isOutageOpen(outage)) await endOutage(outage, reading);
    mayHaveRows = true;
    await saveLostWritesProofAndOffer(deps, dc, snapshot, later);
    await store.removeEndedBefore(new Date(clock.seenMs() - keptMs));
  }

  async function recordProofIfLeaderIsBehind(reading: OutageHealthReading): Promise<void> {
    const below = await leaders.detectLeaderBelowSnapshot(reading);
    const { raftIndex, serverIds } = reading;
    const sighting = {
      raftIndex: raftIndex ?? 0,
      serverIds,
      takenAt: new Date(clock.nowMs()),
      durationMs: 0,
    };
    if (below?.isCertain === false) doubtfulDatacenters.add(toScopeKey(reading));
    else doubtfulDatacenters.delete(toScopeKey(reading));
    if (below?.isCertain && (await clusters.exists(reading.clusterId)))
      await recordProof(reading, below.snapshot, sighting);
  }

  async function update(): Promise<void> {
    const readings = health.listLastReadings();
    for (const reading of readings) await recordProofIfLeaderIsBehind(reading);
    await beginAndEndOutages(readings);
  }

  async function addSurvivors(dc: Datacenter, running: readonly Survivor[]): Promise<void> {
    const outage = (await store.listOpenOrOffered(dc)).find(isOutageOpen);
    if (outage === undefined) return;
    const byId = new Map(outage.survivors.map((survivor) => [survivor.id, survivor]));
    for (const survivor of running)
      if (survivor.id !== "") byId.set(survivor.id, mergeWithEarlierSighting(survivor, outage.survivors));
    if (!isDeepStrictEqual([...byId.values()], outage.survivors))
      await store.setSurvivors(outage, [...byId.values()]);
  }

  return {
    update: (): Promise<void> => inTurn(update),
    recordProof: (dc: Datacenter, snapshot: TakenSnapshot, later: WentBackSighting): Promise<void> =>
      inTurn(() => recordProof(dc, snapshot, later)),
    onSnapshot: leaders.onSnapshot,
    isBackBelow: leaders.hasRecoveredBelowSnapshot,
    isInDoubt: (dc: Datacenter): boolean => doubtfulDatacenters.has(toScopeKey(dc)),
    addSurvivors: (dc: Datacenter, running: readonly Survivor[]): Promise<void> =>
      inTurn(() => addSurvivors(dc, running)),
  };
}
