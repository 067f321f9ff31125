import { createTurns } from "#core/kernel/concurrency/turns.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { noteProgress } from "#core/kernel/workers/round-state.ts";
import type { ClusterView } from "./contract.ts";
import type { KnownDatacenters } from "./known-datacenters.ts";
import { type Listings, readDatacenterNamesByAddress } from "./listings.ts";
import { type BackupReliance, type NeededDatacenters, readNeededDatacenters } from "./needed-datacenters.ts";
import { toFailedHealthReading } from "./read-health.ts";
import type { SavedDatacenters } from "./saved-datacenters.ts";
import { createAddressComparisons } from "./servers/comparisons.ts";
import type { KnownServersDeps } from "./servers/known.ts";
import { createOwnServers } from "./servers/own-servers.ts";

/** The intervals with and without an open page. */
const watchedEveryMs = 5_000;
const roundEveryMs = 15_000;
/** For each cluster. All at once, the checks of a large federation would take the connections of its snapshots. */
const checksAtOnce = 8;
const failure = "health round failed";

export type HealthRoundDeps = KnownServersDeps & {
  seen: SavedDatacenters;
  reliance: BackupReliance;
  /** Whether an open page waits for changes. */
  isWatched: () => boolean;
  /** A visible change. The raft index and the last contact don't count, because they change all the time. */
  onNews: () => void;
  clock: Clock;
  log: Logger;
};

/**
 * Checks all datacenters regularly and stores the result. A round checks all clusters at once, and the next round waits
 * until the slowest one has responded or timed out.
 */
export function createHealthRounds(deps: HealthRoundDeps, knownDatacenters: KnownDatacenters) {
  const { clusters, seen, clock, log } = deps;
  const stopping = new AbortController();
  const { signal } = stopping;
  const comparisons = createAddressComparisons(deps, knownDatacenters, signal);
  const ownServers = createOwnServers(clusters, knownDatacenters, comparisons);
  let hasLoadedState = false;
  let lastRoundMs = 0;
  let lastAnnouncedJson = "";
  let filesProblem: string | null = null;
  let running: Promise<void> | null = null;
  /** One round at a time, so that a result for old settings can't replace a newer one. */
  const turns = createTurns();
  /** The IDs of the clusters that have changed since their last check. */
  const changedClusterIds = new Set<string>();

  async function loadSavedState(): Promise<void> {
    if (hasLoadedState) return;
    const stored = await Promise.all([
      clusters.list(),
      seen.read(),
      readNeededDatacenters(deps.reliance, seen),
    ]);
    // Another caller may have been faster, and a check may have followed.
    if (!hasLoadedState) knownDatacenters.restoreSavedState(...stored);
    hasLoadedState = true;
  }

  function announceChanges(): void {
    const datacenterStates = knownDatacenters
      .list()
      .map(({ raftIndex: _, checkedAt: __, lastContactMs: ___, indexAskedMs: ____, ...rest }) => rest);
    const now = JSON.stringify([datacenterStates, knownDatacenters.listUnreached()]);
    if (now === lastAnnouncedJson) return;
    lastAnnouncedJson = now;
    deps.onNews();
  }

  /** After a stop, a failed request says nothing about its datacenter: Snapkeep has closed the connection. */
  async function checkCluster(cluster: ClusterView, needed: NeededDatacenters): Promise<void> {
    const client = await clusters.getClient(cluster.id);
    const expectedNames = knownDatacenters
      .getExpectedDatacenters(cluster, needed)
      .map(({ datacenter }) => datacenter);
    let listings: Listings;
    try {
      listings = await readDatacenterNamesByAddress(client, expectedNames, (names) =>
        knownDatacenters.areNamesFromOtherCluster(cluster.id, names),
      );
    } catch (error) {
      if (signal.aborted) return;
      const failedHealth = toFailedHealthReading(error);
      knownDatacenters.noteFailure(cluster, failedHealth);
      log.debug({ clusterId: cluster.id, problem: failedHealth.problem }, "cluster unreachable");
      return;
    }
    knownDatacenters.noteReached(cluster);
    const names = [...new Set([...listings.values()].flat())];
    const readHealth = ownServers.createHealthReader(cluster, client, {
      listings,
      onCompared: () => refreshAfterChange(cluster.id),
    });
    const remainingNames = names.values();
    const checkRemainingDatacenters = async () => {
      for (const name of remainingNames) {
        const reading = await readHealth(name);
        if (signal.aborted) return;
        if (reading !== null)
          knownDatacenters.recordHealthReading(cluster, name, { ...reading, isListed: true });
        noteProgress();
      }
    };
    await Promise.all(Array.from({ length: checksAtOnce }, checkRemainingDatacenters));
    knownDatacenters.markOrForgetUnlisted(cluster, names, needed);
  }

  /** Ends at a stop, and leaves its requests to end when the clients are closed. */
  async function checkAll(clustersToCheck: readonly ClusterView[], needed: NeededDatacenters): Promise<void> {
    if (signal.aborted) return;
    const checks = clustersToCheck.map((cluster) =>
      checkCluster(cluster, needed)
        .then(() => comparisons.startIfDue(cluster))
        .catch((error: unknown) => log.warn({ err: error, clusterId: cluster.id }, "health check failed")),
    );
    await new Promise((resolve) => {
      signal.addEventListener("abort", resolve);
      void Promise.all(checks)
        .then(resolve)
        .then(() => signal.removeEventListener("abort", resolve));
    });
  }

  /** Logs each reason once. */
  function logFilesProblem(problem: string | null): void {
    if (problem !== null && problem !== filesProblem)
      log.warn({ problem }, "renewed credential file could not be loaded");
    filesProblem = problem;
  }

  /** @param only the IDs of the clusters to check, if not all. */
  async function runRound(only?: readonly string[]): Promise<void> {
    changedClusterIds.clear();
    await loadSavedState();
    const [allClusters, needed] = await Promise.all([
      clusters.list(),
      readNeededDatacenters(deps.reliance, seen),
    ]);
    logFilesProblem(allClusters.find((cluster) => cluster.filesProblem)?.filesProblem ?? null);
    await checkAll(
      allClusters.filter(({ id }) => only?.includes(id) ?? true),
      needed,
    );
    if (signal.aborted) return;
    // A removed datacenter that Consul lists again is monitored again.
    for (const key of needed.removed)
      if (knownDatacenters.get(key)?.isListed) await seen.setRemoved(key, false);
    knownDatacenters.keepOnly(allClusters);
    if (only === undefined) lastRoundMs = clock.nowMs();
    announceChanges();
    await seen.write(knownDatacenters.toSavedState());
  }

  async function checkChangedClusters(): Promise<void> {
    // The command line changes clusters, too, and sends no requests.
    if (changedClusterIds.size > 0 && rounds.isStarted()) await runRound([...changedClusterIds]);
  }

  function refresh(): Promise<void> {
    running ??= turns
      .inTurn(() => runRound())
      .finally(() => {
        running = null;
      });
    return running;
  }

  const warn = (error: unknown): void => log.warn({ err: error }, failure);
  const refreshInBackground = (): void => void refresh().catch(warn);

  /** A changed cluster shows at once. The others aren't asked, because a script can add hundreds in a row. */
  function refreshAfterChange(clusterId: string): void {
    changedClusterIds.add(clusterId);
    turns.inTurn(checkChangedClusters).catch(warn);
  }

  async function refreshIfDue(): Promise<void> {
    const ageMs = Math.abs(clock.nowMs() - lastRoundMs);
    // A timer that fires up to half an interval early still counts as due.
    if (deps.isWatched() || ageMs >= roundEveryMs - watchedEveryMs / 2) await refresh();
  }
  const rounds = createRounds(refreshIfDue, {
    name: "health",
    everyMs: watchedEveryMs,
    firstAfterMs: 0,
    log,
    failure,
  });

  return {
    /** When the last round ended. 0: none has. */
    getLastRoundMs: () => lastRoundMs,
    ownServers,
    hasCompared: comparisons.hasCompared,
    getAddressSides: comparisons.getAddressSides,
    loadSavedState,
    refresh,
    refreshInBackground,
    refreshAfterChange,
    start: rounds.start,
    /** Aborts the running round, which then stores nothing. */
    async stop(): Promise<void> {
      stopping.abort();
      await rounds.stop();
      await turns.idle();
    },
  };
}
