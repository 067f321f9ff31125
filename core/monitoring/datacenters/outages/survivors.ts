import { isOlder, parseConsulVersion } from "#core/kernel/consul/consul-version.ts";

/** A snapshot with its place in the raft log of the servers that gave it. */
export type RaftSnapshot = {
  id: string;
  takenAt: string;
  raftIndex: number;
  serverIds: readonly string[];
  /** The HTTP address that gave it, if that was during the outage. */
  takenFrom: string | null;
};

/**
 * The last good snapshot before an outage, and the stale ones after it, highest index first. No other indexes can be
 * compared: empty servers start at zero, `peers.json` uses indexes again, and a restore raises them.
 */
export type OutageSnapshots = { good: RaftSnapshot | null; stale: readonly RaftSnapshot[] };

/** A server that was running during an outage. `httpAddress` can be that of a client agent which had no other server. */
export type Survivor = { id: string; httpAddress: string | null; index: number | null };

/** Whether some servers have all writes that Snapkeep has in a snapshot. */
type SurvivorStanding = "current" | "behind" | "unknown";

export function pickNewerStaleSnapshot({ good, stale: [highest] }: OutageSnapshots): RaftSnapshot | null {
  return highest !== undefined && highest.raftIndex > (good?.raftIndex ?? 0) ? highest : null;
}

export const pickMostAdvancedSnapshot = (snapshots: OutageSnapshots): RaftSnapshot | null =>
  pickNewerStaleSnapshot(snapshots) ?? snapshots.good;

const filterTakenFromAddress = (snapshots: readonly RaftSnapshot[], address: string | null): RaftSnapshot[] =>
  snapshots.filter(({ takenFrom }) => address !== null && takenFrom === address);

/** One current survivor is enough, because raft prefers the longer log in an election. */
export function judgeSurvivors(survivors: readonly Survivor[], snapshots: OutageSnapshots): SurvivorStanding {
  const neededIndex = pickMostAdvancedSnapshot(snapshots)?.raftIndex ?? 0;
  const indexes = survivors
    .map(
      ({ index, httpAddress }) => index ?? filterTakenFromAddress(snapshots.stale, httpAddress)[0]?.raftIndex,
    )
    .filter((index) => index !== undefined);
  if (indexes.some((index) => index >= neededIndex)) return "current";
  return indexes.length > 0 && indexes.length === survivors.length ? "behind" : "unknown";
}

/**
 * The highest index of these servers, or null if one is unknown. Of a server's stale snapshots, the lowest counts: with
 * a fork that is too high, a later hotfix would look like an old value.
 */
export function computeForkIndex(survivors: readonly Survivor[], { stale }: OutageSnapshots): number | null {
  const indexes = survivors
    .map(({ index, httpAddress }) => index ?? filterTakenFromAddress(stale, httpAddress).at(-1)?.raftIndex)
    .filter((index) => index !== undefined);
  return indexes.length > 0 && indexes.length === survivors.length ? Math.max(...indexes) : null;
}

/**
 * Adds what was seen earlier in the outage, because a restarted server may not tell its index. The first index counts:
 * a log only grows under a leader, which after `peers.json` writes other entries with the same indexes.
 */
export function mergeWithEarlierSighting(survivor: Survivor, earlier: readonly Survivor[]): Survivor {
  const before = earlier.find(({ id }) => id === survivor.id);
  return {
    id: survivor.id,
    httpAddress: survivor.httpAddress ?? before?.httpAddress ?? null,
    index: before?.index ?? survivor.index,
  };
}

/** While it applies peers.json, a recent Consul can't assign virtual IPs, and skips the log entries that need one. */
export function mayDropConfigEntries(consulVersion: string | null): boolean {
  const version = parseConsulVersion(consulVersion);
  return version === null || !isOlder(version, [1, 22, 0]);
}
