import { setTimeout as sleep } from "node:timers/promises";
import { readDatacenters } from "#core/engine/consul/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { conflict, noSuch, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import type {
  ClusterView,
  DatacenterHealth,
  DatacenterList,
  RemovalFacts,
  UnreachedCluster,
} from "./contract.ts";
import { type Needed, type Reliance, readNeeded } from "./needed.ts";
import { type Found, readHealth } from "./read-health.ts";
import type { SeenDatacenter, SeenDatacenters } from "./seen.ts";
import type { ClusterService } from "./service.ts";

/** The intervals with and without an open page. */
const watchedEveryMs = 5_000;
const roundEveryMs = 15_000;
/** A more recent response isn't requested again. */
const freshMs = 4_000;
/** After a start, a page waits this long for the first responses. Then it gets the last known state. */
const firstLookMs = 1_500;

type Known = Omit<DatacenterHealth, "removal"> & {
  sinceMs: number;
  stateBefore: DatacenterHealth["state"];
  serverIds: readonly string[];
};
export type HealthMonitor = ReturnType<typeof createHealthMonitor>;

export type HealthDeps = {
  clusters: ClusterService;
  seen: SeenDatacenters;
  reliance: Reliance;
  /** The datacenters that lost a large part of their records. */
  removals: () => Promise<readonly (Datacenter & { removal: RemovalFacts })[]>;
  /** Whether an open page waits for changes. */
  isWatched: () => boolean;
  /** A visible change. The raft index and the last contact don't count, because they change all the time. */
  onNews: () => void;
  clock: Clock;
  log: Logger;
};

/**
 * Stores the last known state of every datacenter, also during restarts and outages. Runs one round at a time. A slow
 * cluster only delays itself.
 */
export function createHealthMonitor(deps: HealthDeps) {
  const { clusters, seen, clock, log } = deps;
  const known = new Map<string, Known>();
  /** Clusters of which no datacenter is known, since none ever answered. */
  const unreached = new Map<string, UnreachedCluster>();
  let recalled: Promise<void> | null = null;
  let lastRoundMs = 0;
  let told = "";
  let filesProblem: string | null = null;
  let running: Promise<void> | null = null;
  let timer: NodeJS.Timeout | null = null;

  function note(cluster: ClusterView, datacenter: string, found: Found): void {
    const key = keyOf({ clusterId: cluster.id, datacenter });
    const nowMs = clock.nowMs();
    const before = known.get(key);
    const sinceMs = before?.stateBefore === found.state ? before.sinceMs : nowMs;
    known.set(key, {
      clusterId: cluster.id,
      clusterName: cluster.name,
      datacenter,
      leader: null,
      problem: null,
      serversTotal: null,
      serversHealthy: null,
      // Earlier data stays useful during an outage.
      consulVersion: before?.consulVersion ?? null,
      raftIndex: before?.raftIndex ?? null,
      serverIds: before?.serverIds ?? [],
      isListed: before?.isListed ?? true,
      ...found,
      objectiveMinutes: cluster.objectiveMinutes,
      checkedAt: new Date(nowMs).toISOString(),
      since: new Date(sinceMs).toISOString(),
      sinceMs,
      stateBefore: found.state,
    });
  }

  /** Starts with the stored state of the last process. The state of each datacenter is unknown until it responds. */
  async function recall(): Promise<void> {
    const [all, before, needed] = await Promise.all([
      clusters.list(),
      seen.read(),
      readNeeded(deps.reliance, seen),
    ]);
    const byKey = new Map<string, Datacenter & Partial<SeenDatacenter>>();
    for (const one of [...needed.datacenters, ...before]) byKey.set(keyOf(one), one);
    for (const [key, { clusterId, datacenter, state, since, consulVersion, raftIndex }] of byKey) {
      const cluster = all.find(({ id }) => id === clusterId);
      if (cluster === undefined) continue;
      note(cluster, datacenter, {
        state: "unknown",
        consulVersion: consulVersion ?? null,
        raftIndex: raftIndex ?? null,
      });
      const noted = known.get(key);
      if (noted === undefined) continue;
      noted.checkedAt = null;
      noted.stateBefore = state ?? "unknown";
      noted.sinceMs = since ? Date.parse(since) : noted.sinceMs;
    }
  }

  async function remember(): Promise<void> {
    const all = [...known.values()].map(({ stateBefore, serverIds: _, lastContactMs: __, ...one }) => ({
      ...one,
      state: stateBefore,
    }));
    await seen.write(
      all.sort((a, b) => a.clusterId.localeCompare(b.clusterId) || a.datacenter.localeCompare(b.datacenter)),
    );
  }

  function tellNews(): void {
    const shown = [...known.values()].map(
      ({ raftIndex: _, checkedAt: __, lastContactMs: ___, ...rest }) => rest,
    );
    const now = JSON.stringify([shown, [...unreached.values()]]);
    if (now === told) return;
    told = now;
    deps.onNews();
  }

  /** Datacenters that Consul doesn't list stay as long as backups depend on them. */
  function noteUnlisted(cluster: ClusterView, names: readonly string[], needed: Needed): void {
    const before = [...known.values(), ...needed.datacenters].filter(
      ({ clusterId }) => clusterId === cluster.id,
    );
    for (const one of before) {
      if (names.includes(one.datacenter)) continue;
      if (needed.has(one))
        note(cluster, one.datacenter, { state: "unreachable", problem: unlistedText, isListed: false });
      else known.delete(keyOf(one));
    }
  }

  async function checkCluster(cluster: ClusterView, needed: Needed): Promise<void> {
    const client = await clusters.client(cluster.id);
    let names: string[];
    try {
      names = await readDatacenters(client);
    } catch (error) {
      const problem = toAppError(error).userMessage;
      const before = [...known.values()].filter((entry) => entry.clusterId === cluster.id);
      for (const entry of before) note(cluster, entry.datacenter, { state: "unreachable", problem });
      if (before.length === 0) {
        const since = unreached.get(cluster.id)?.since ?? new Date(clock.nowMs()).toISOString();
        unreached.set(cluster.id, { clusterId: cluster.id, clusterName: cluster.name, problem, since });
      }
      log.debug({ clusterId: cluster.id, problem }, "cluster unreachable");
      return;
    }
    unreached.delete(cluster.id);
    await Promise.all(
      names.map(async (name) => note(cluster, name, { ...(await readHealth(client, name)), isListed: true })),
    );
    noteUnlisted(cluster, names, needed);
  }

  /** Logs each reason once. */
  function tellOfFiles(problem: string | null): void {
    if (problem !== null && problem !== filesProblem)
      log.warn({ problem }, "renewed credential file could not be loaded");
    filesProblem = problem;
  }

  async function round(): Promise<void> {
    recalled ??= recall();
    await recalled;
    const [all, needed] = await Promise.all([clusters.list(), readNeeded(deps.reliance, seen)]);
    tellOfFiles(all.find((cluster) => cluster.source === "environment")?.filesProblem ?? null);
    await Promise.all(
      all.map((cluster) =>
        checkCluster(cluster, needed).catch((error: unknown) =>
          log.warn({ err: error, clusterId: cluster.id }, "health check failed"),
        ),
      ),
    );
    // A removed datacenter that Consul lists again is monitored again.
    for (const key of needed.removed) if (known.get(key)?.isListed) await seen.setRemoved(key, false);
    const ids = new Set(all.map((cluster) => cluster.id));
    for (const [key, entry] of known) if (!ids.has(entry.clusterId)) known.delete(key);
    for (const id of unreached.keys()) if (!ids.has(id)) unreached.delete(id);
    lastRoundMs = clock.nowMs();
    tellNews();
    await remember();
  }

  function refresh(): Promise<void> {
    running ??= round().finally(() => {
      running = null;
    });
    return running;
  }

  async function withRemovals(all: readonly Known[]): Promise<DatacenterHealth[]> {
    const removals = await deps.removals();
    return all.map(({ sinceMs: _, stateBefore: __, serverIds: ___, ...one }) => ({
      ...one,
      removal: removals.find((other) => keyOf(other) === keyOf(one))?.removal ?? null,
    }));
  }

  return {
    /** Returns the known state, and refreshes it if it is old. The first call waits for responses. */
    async datacenters(): Promise<DatacenterList> {
      const ageMs = Math.abs(clock.nowMs() - lastRoundMs);
      // A server that doesn't respond must not delay the page that reports it.
      if (lastRoundMs === 0) await Promise.race([refresh(), sleep(firstLookMs, undefined, { ref: false })]);
      else if (known.size === 0) await refresh();
      else if (ageMs > freshMs)
        void refresh().catch((error: unknown) => log.warn({ err: error }, "health round failed"));
      // A round that started before a cluster was removed or renamed still has its old data.
      const names = new Map((await clusters.list()).map(({ id, name }) => [id, name]));
      const datacenters = (await withRemovals([...known.values()]))
        .flatMap((one) => {
          const clusterName = names.get(one.clusterId);
          return clusterName === undefined ? [] : [{ ...one, clusterName }];
        })
        .sort(
          (a, b) => a.clusterName.localeCompare(b.clusterName) || a.datacenter.localeCompare(b.datacenter),
        );
      const checkedAt = lastRoundMs === 0 ? null : new Date(lastRoundMs).toISOString();
      return {
        datacenters,
        unreached: [...unreached.values()].filter((one) => names.has(one.clusterId)),
        checkedAt,
      };
    },

    async check(clusterId: string, datacenter: string): Promise<DatacenterHealth> {
      const cluster = await clusters.get(clusterId);
      note(cluster, datacenter, await readHealth(await clusters.client(clusterId), datacenter));
      const [checked] = await withRemovals([known.get(keyOf({ clusterId, datacenter })) as Known]);
      return checked as DatacenterHealth;
    },

    /** Removes a datacenter from the list and keeps its snapshots. @throws AppError `conflict`. */
    async remove(dc: Datacenter, tx: Tx): Promise<void> {
      const found = known.get(keyOf(dc));
      if (found === undefined) throw noSuch("datacenter");
      if (found.isListed)
        throw conflict(
          `Consul still lists ${dc.datacenter}. Remove it from Consul first, or remove the cluster.`,
        );
      if ((await readNeeded(deps.reliance, seen)).hasOwnSchedule(dc))
        throw conflict(`${dc.datacenter} has its own schedule. Remove the schedule first.`);
      await seen.setRemoved(keyOf(dc), true, tx);
    },

    /** The name of the cluster that has one of these servers, or null. */
    clusterOf: (serverIds: readonly string[]): string | null =>
      [...known.values()].find((one) => one.serverIds.some((id) => serverIds.includes(id)))?.clusterName ??
      null,

    /** Names under which datacenters were seen, without asking. */
    seen: (clusterId: string) =>
      [...known.values()].filter((entry) => entry.clusterId === clusterId).map((entry) => entry.datacenter),

    /** All known datacenters with their last state, without asking. */
    lastKnown: () =>
      [...known.values()].map(({ clusterId, datacenter, state }) => ({ clusterId, datacenter, state })),

    refresh,
    start(): void {
      const look = () =>
        void refresh().catch((error: unknown) => log.warn({ err: error }, "health round failed"));
      timer ??= setInterval(() => {
        const ageMs = Math.abs(clock.nowMs() - lastRoundMs);
        // Half a step early is on time.
        if (deps.isWatched() || ageMs >= roundEveryMs - watchedEveryMs / 2) look();
      }, watchedEveryMs);
      timer.unref();
      look();
    },
    async stop(): Promise<void> {
      if (timer !== null) clearInterval(timer);
      timer = null;
      await running;
    },
  };
}

const unlistedText =
  "Consul doesn't list this datacenter. If it was shut down for good, remove it on the Clusters page.";
