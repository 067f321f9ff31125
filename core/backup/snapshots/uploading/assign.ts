import { extractServers, type RaftServers } from "#core/kernel/consul/consul-servers.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { formatArchiveFolderRequestLine, isFoundCopy } from "../found-copy.ts";
import { parseStoredSnapshotMeta, parseTimeFromRaftId } from "../history/rows.ts";
import type { ClusterAssignment, SnapshotRecord, SnapshotStore } from "../store.ts";
import { findPreviousAccessorId } from "./previous-accessor.ts";

export type AssignOptions = {
  /** Whether the file is already in the archive folder and can stay there. */
  readonly isInStore: boolean;
  /** The cluster that the user has named, if any. */
  readonly cluster: { clusterId: string | null; clusterName: string } | null;
};

export type AssignDeps = {
  clusters: ClusterList;
  /** Keeps the snapshots up to now until an administrator releases them. */
  holdEarlier: () => Promise<void>;
};

type Archive = Pick<SnapshotRecord, "id" | "datacenter" | "takenAt" | "metaJson" | "requestLine">;

/**
 * Decides which cluster an imported archive belongs to. Retention applies as soon as it has one, and the pin of a file
 * in the archive folder may have been lost with its previous row. So the hold always comes first.
 */
export function createClusterAssigner(store: SnapshotStore, { clusters, holdEarlier }: AssignDeps) {
  const findDatacenter = createDatacenterFinder(store, clusters);

  /** Finds the datacenter of a file from the archive folder, if that is certain. */
  async function findOriginalAssignment(archive: Archive): Promise<ClusterAssignment | null> {
    const meta = parseStoredSnapshotMeta(archive.metaJson ?? "");
    const dc = await findDatacenter(extractServers(meta), archive.datacenter);
    if (dc === null) return null;
    const tokenAccessorId = await findPreviousAccessorId(
      store,
      dc,
      parseTimeFromRaftId(meta?.id ?? "") ?? archive.takenAt,
    );
    const requestLine = isFoundCopy(archive)
      ? archive.requestLine
      : formatArchiveFolderRequestLine(archive.id);
    return { ...dc, tokenAccessorId, requestLine };
  }

  function toNamedClusterAssignment(
    { datacenter }: Archive,
    { cluster }: AssignOptions,
  ): ClusterAssignment | null {
    if (cluster === null || cluster.clusterId === null) return null;
    return { clusterId: cluster.clusterId, clusterName: cluster.clusterName, datacenter };
  }

  async function holdEarlierIfAssigned(
    assignment: ClusterAssignment | null,
  ): Promise<ClusterAssignment | null> {
    if (assignment !== null) await holdEarlier();
    return assignment;
  }

  return {
    /** The changes to the row of an archive that is new to the history. */
    async chooseClusterForNewArchive(
      archive: Archive,
      options: AssignOptions,
    ): Promise<ClusterAssignment | null> {
      if (!options.isInStore) return null;
      return holdEarlierIfAssigned(
        options.cluster === null
          ? await findOriginalAssignment(archive)
          : toNamedClusterAssignment(archive, options),
      );
    },
    /** The same for a snapshot in the history. A file from elsewhere says nothing about the database, so a pin is enough. */
    async chooseClusterForKnownSnapshot(
      row: SnapshotRecord,
      options: AssignOptions,
    ): Promise<ClusterAssignment | null> {
      if (row.clusterId !== null) return null;
      const namedAssignment = toNamedClusterAssignment(row, options);
      if (!options.isInStore) return namedAssignment && { ...namedAssignment, pinned: true };
      return holdEarlierIfAssigned((await findOriginalAssignment(row)) ?? namedAssignment);
    },
  };
}

export type ClusterList = { list: () => Promise<readonly { id: string; name: string }[]> };
type Matches = Awaited<ReturnType<SnapshotStore["listDatacentersWithServers"]>>;

/**
 * Finds the datacenter of a file: the only one whose snapshots have one of its servers.
 * The raft address has to match, too, because a clone that was connected after the backup has the same IDs.
 */
export function createDatacenterFinder(store: SnapshotStore, clusters: ClusterList) {
  // The query reads the whole history, and most archives have the same servers.
  const matchesByServers = new Map<string, Matches>();

  /** @param nameInArchive the datacenter of the archive's nodes, if that is known. */
  return async (
    servers: RaftServers,
    nameInArchive: string | null,
  ): Promise<(Datacenter & { clusterName: string }) | null> => {
    const key = JSON.stringify(servers);
    const matches = matchesByServers.get(key) ?? (await store.listDatacentersWithServers(servers));
    matchesByServers.set(key, matches);
    const [match] = matches;
    if (matches.length > 1 || !match?.datacenter) return null;
    if (nameInArchive !== null && nameInArchive !== match.datacenter) return null;
    const cluster = (await clusters.list()).find(({ id }) => id === match.clusterId);
    return cluster
      ? { clusterId: cluster.id, clusterName: cluster.name, datacenter: match.datacenter }
      : null;
  };
}
