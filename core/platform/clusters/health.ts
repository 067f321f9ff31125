import { setTimeout as sleep } from "node:timers/promises";
import type { Tx } from "#core/engine/db/index.ts";
import { toServerIds } from "#core/kernel/consul/consul-servers.ts";
import { createConflictError, createNotFoundError } from "#core/kernel/errors.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { compareDatacenters } from "#core/kernel/text/compare-names.ts";
import type { ClusterView, DatacenterHealth, DatacenterList, LargeLossFacts } from "./contract.ts";
import { createHealthRounds, type HealthRoundDeps } from "./health-rounds.ts";
import { createKnownDatacenters, type KnownDatacenter } from "./known-datacenters.ts";
import { readNeededDatacenters } from "./needed-datacenters.ts";
import { type HealthReading, readHealth } from "./read-health.ts";
import { type KnownServers, readKnownServers } from "./servers/known.ts";
import type { Answerer } from "./servers/own-servers.ts";

/** A more recent response isn't requested again. */
const freshMs = 4_000;
/** After a start, a page waits this long for the first responses. Then it gets the last known state. */
const firstResponseMs = 1_500;

export type HealthMonitor = ReturnType<typeof createHealthMonitor>;

type HealthDeps = HealthRoundDeps & {
  /** The datacenters with a large loss. */
  listLargeLosses: () => Promise<readonly (Datacenter & { removal: LargeLossFacts })[]>;
  /** Adds the RPOs that follow from the schedules of these datacenters. */
  addCurrentRpos: (
    datacenters: DatacenterHealth[],
    clusters: readonly ClusterView[],
  ) => Promise<DatacenterHealth[]>;
};

/** Has the last known state of every datacenter, also during restarts and outages. */
export function createHealthMonitor(deps: HealthDeps) {
  const { clusters, seen, clock } = deps;
  const knownDatacenters = createKnownDatacenters(clock);
  const rounds = createHealthRounds(deps, knownDatacenters);
  const { refresh, getLastRoundMs } = rounds;

  async function withLargeLosses(readings: readonly KnownDatacenter[]): Promise<DatacenterHealth[]> {
    const largeLosses = await deps.listLargeLosses();
    return readings.map(
      ({ sinceMs: _, stateBefore: __, raftServers: ___, indexAskedMs: ____, trail, ...health }) => ({
        ...health,
        ...(trail?.movedAddress ? { movedAddress: trail.movedAddress } : {}),
        removal: largeLosses.find((other) => toScopeKey(other) === toScopeKey(health))?.removal ?? null,
      }),
    );
  }

  return {
    /** Returns the known state, and refreshes it if it is old. The first call waits for responses. */
    async listDatacenters(): Promise<DatacenterList> {
      const ageMs = Math.abs(clock.nowMs() - getLastRoundMs());
      // A server that doesn't respond must not delay the page that reports it.
      if (getLastRoundMs() === 0)
        await Promise.race([refresh(), sleep(firstResponseMs, undefined, { ref: false })]);
      else if (knownDatacenters.list().length === 0) await refresh();
      else if (ageMs > freshMs) rounds.refreshInBackground();
      const lastReadings = await withLargeLosses(knownDatacenters.list());
      // A round that started before a cluster was removed or renamed still has its old data.
      const current = await clusters.list();
      const names = new Map(current.map(({ id, name }) => [id, name]));
      const datacenters = lastReadings
        .map((reading) => {
          const clusterName = names.get(reading.clusterId);
          return clusterName === undefined ? null : { ...reading, clusterName };
        })
        .filter((reading) => reading !== null)
        .sort(compareDatacenters);
      const checkedAt = getLastRoundMs() === 0 ? null : new Date(getLastRoundMs()).toISOString();
      return {
        datacenters: await deps.addCurrentRpos(datacenters, current),
        unreached: knownDatacenters
          .listUnreached()
          .filter((unreachedCluster) => names.has(unreachedCluster.clusterId)),
        checkedAt,
      };
    },

    /** @param token reads the servers if the saved one lacks the permission, or if Consul rejects it, as new servers do. */
    async check(clusterId: string, datacenter: string, token?: string): Promise<DatacenterHealth> {
      await rounds.loadSavedState();
      const cluster = await clusters.get(clusterId);
      const client = await clusters.getClient(clusterId);
      const reading = (await rounds.ownServers.createHealthReader(cluster, client)(datacenter)) ?? {
        state: "unknown",
      };
      const asksAgain =
        token !== undefined && (reading.tokenProblem !== undefined || reading.lacksOperatorRead);
      knownDatacenters.recordHealthReading(cluster, datacenter, {
        // Whether Consul knows the other token says nothing about the cluster's own.
        ...(asksAgain && withoutProblems(await readHealth(client, datacenter, token))),
        ...reading,
      });
      const noted = await withLargeLosses([
        knownDatacenters.get(toScopeKey({ clusterId, datacenter })) as KnownDatacenter,
      ]);
      // The RPO can change while Consul is slow to respond, and the outdated one would be recorded as a change back.
      const [checked] = await deps.addCurrentRpos(noted, [await clusters.get(clusterId)]);
      return checked as DatacenterHealth;
    },

    /** Removes a datacenter from the list and keeps its snapshots. @throws AppError `conflict`. */
    async remove(dc: Datacenter, tx: Tx): Promise<void> {
      const knownDatacenter = knownDatacenters.get(toScopeKey(dc));
      if (knownDatacenter === undefined) throw createNotFoundError("datacenter");
      if (knownDatacenter.isListed)
        throw createConflictError(
          `Consul still lists ${dc.datacenter}. Remove it from Consul first, or remove the cluster.`,
        );
      if ((await readNeededDatacenters(deps.reliance, seen)).hasOwnSchedule(dc))
        throw createConflictError(`${dc.datacenter} has its own schedule. Remove the schedule first.`);
      await seen.setRemoved(toScopeKey(dc), true, tx);
    },

    readSnapshotServers: deps.readSnapshotServers,

    /** The servers of all connected datacenters, without asking. */
    async listKnownServers(): Promise<KnownServers[]> {
      await rounds.loadSavedState();
      return readKnownServers(deps, knownDatacenters.list());
    },

    /** @throws AppError `consul_error` if an answer is known to be from other servers than the datacenter's. */
    async assertOwnServers(dc: Datacenter, answerer: Answerer): Promise<void> {
      await rounds.loadSavedState();
      await rounds.ownServers.assertAnsweredByOwnServers(dc, answerer);
    },

    /** Whether the cluster's addresses were compared since it was saved. */
    hasCompared: rounds.hasCompared,

    /** The groups of addresses that disagree about a cluster's servers, without asking. */
    getAddressSides: rounds.getAddressSides,

    /** Accepts that a datacenter has the servers of another connected one. @throws AppError `conflict`. */
    async dismissServerChange(dc: Datacenter): Promise<void> {
      await rounds.loadSavedState();
      const trail = knownDatacenters.get(toScopeKey(dc))?.trail;
      if (!trail?.movedAddress)
        throw createConflictError(`${dc.datacenter} has no change of servers to dismiss.`);
      trail.movedAddress = null;
      await seen.write(knownDatacenters.toSavedState());
      deps.onNews();
    },

    /** The names of a cluster's known datacenters. Sends no request. */
    listDatacenterNames: (clusterId: string) =>
      knownDatacenters.listInCluster(clusterId).map((entry) => entry.datacenter),

    /** All known datacenters with their last state. Sends no request. */
    listLastStates: () =>
      knownDatacenters.list().map(({ clusterId, datacenter, state }) => ({ clusterId, datacenter, state })),

    /** The same with all facts. During an outage, `serverIds` are those from before it. */
    listLastReadings: () =>
      knownDatacenters.list().map((dc) => ({ ...dc, serverIds: toServerIds(dc.raftServers) })),

    isUnreachable: (dc: Datacenter): boolean => knownDatacenters.get(toScopeKey(dc))?.state === "unreachable",

    refresh,
    refreshAfterChange: rounds.refreshAfterChange,
    start: rounds.start,
    stop: rounds.stop,
  };
}

const withoutProblems = ({ problem, tokenProblem, unclearAnswer, ...facts }: HealthReading): HealthReading =>
  facts;
