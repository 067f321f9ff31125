import {
  type CopyStore,
  type createListingTimes,
  type Drivers,
  listOnlyArchives,
} from "#core/backup/destinations/index.ts";
import type { EncryptionState } from "#core/backup/destinations/names.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { SnapshotState } from "#core/backup/snapshots/names.ts";
import { readTokenSelf } from "#core/engine/consul/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import type { ErrorCode } from "#core/kernel/errors.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import type { ClusterView, DatacenterHealth, UnreachedCluster } from "#core/platform/clusters/contract.ts";
import { type ClusterService, type HealthMonitor, readCertificate } from "#core/platform/clusters/index.ts";

const sizesCompared = 11;

type VerifiedSnapshot = {
  id: string;
  takenAt: string;
  archiveBytes: number | null;
  verifiedAt: string | null;
};

/** A datacenter's data for alerts and metrics. Times in ISO 8601. */
export type MonitoredDatacenter = {
  clusterId: string;
  clusterName: string;
  datacenter: string;
  health: Pick<
    DatacenterHealth,
    | "misroutedAddress"
    | "movedAddress"
    | "newServersSince"
    | "problem"
    | "recoveredAt"
    | "serversHealthy"
    | "serversTotal"
    | "serversVoting"
    | "since"
    | "state"
    | "tokenProblem"
    | "unclearAnswer"
    | "unhealthySince"
  >;
  removal: DatacenterHealth["removal"];
  objectiveMinutes: number;
  lastGood: VerifiedSnapshot | null;
  /** The latest verified snapshot, if Consul can't load it. It is later than `lastGood`. */
  unloadable?: VerifiedSnapshot;
  /** Only without `lastGood`: the time of the latest good snapshot that was uploaded or imported. */
  importedAt?: string;
  lastAttempt: {
    id: string;
    takenAt: string;
    state: SnapshotState;
    failureCode: ErrorCode | null;
    failureText: string | null;
  } | null;
  /** A snapshot with a date in the future. */
  ahead: { id: string; takenAt: string } | null;
  /** The sizes of the latest good snapshots, newest first. */
  sizes: readonly number[];
  /** The latest snapshot that a drill or a restore has proven. */
  lastProven: { at: string; ms: number | null } | null;
  /** Copies that are bad, or that have failed for a day, the reason, and the snapshots without any good archive. */
  copies: { bad: number; text: string | null; lostSnapshotIds?: string[] };
  /** The destinations of those copies, if all of them are only late. */
  awaitedDestinations?: readonly string[];
  /** Copies whose lock ends within a day because it could not be extended. */
  unlocked: { count: number; text: string | null };
};

export type SnapkeepStatus = {
  store: { state: "ok" | "low" | "full" | "missing"; freeBytes: number | null };
  recordsFault: string | null;
  /** Archives that the history doesn't list; null: not known yet. */
  unlisted: number | null;
  /** Of each cluster's CA, and of Snapkeep as its client. */
  certificates: readonly (CredentialExpiry & { isClient?: boolean })[];
  tokens: readonly CredentialExpiry[];
  /** Clusters that have never responded, so that their datacenters are unknown. */
  unreached: readonly UnreachedCluster[];
  /** Only destinations with a problem: on hold, with the reason, not responding, or without a new copy for a day. */
  destinations: readonly {
    id: string;
    name: string;
    held: string | null;
    failingSince: string | null;
    text: string | null;
  }[];
  /**
   * What the listings of destinations found: snapshots that wait to be accepted, why there is no listing, and how many archives
   * exist only in a disabled destination whose copies no longer count.
   */
  listings: readonly {
    id: string;
    name: string;
    unaccepted: number;
    fault: string | null;
    unchecked: number;
    /** Files that stayed readable in an encrypted destination. */
    unencrypted: Awaited<ReturnType<CopyStore["readUnencryptedFiles"]>>;
    /** null: it is disabled. */
    encryption: EncryptionState | null;
  }[];
};

/** `validUntil`: an ISO time, `never`, or `unknown`. */
type Validity = { validUntil: string; lifetimeMs?: number };
/** When a token or certificate of a cluster expires. */
export type CredentialExpiry = { clusterId: string; clusterName: string } & Validity;

export type SystemStatus = { datacenters: MonitoredDatacenter[]; snapkeep: SnapkeepStatus };

/** Collects the data for alerts and metrics: the current state of each datacenter that Consul or the history knows. */
export function createSystemStatusReader(deps: {
  clusters: Pick<ClusterService, "getClient" | "list">;
  health: Pick<HealthMonitor, "listDatacenters">;
  snapshots: Pick<
    SnapshotService,
    "findLatestProofs" | "readLatest" | "findLatestUploadTime" | "countUnlistedArchives"
  >;
  copyStore: Pick<
    CopyStore,
    | "listDestinations"
    | "listLateCopies"
    | "findLatestFault"
    | "listOnlyCopies"
    | "countUnacceptedSnapshots"
    | "readUnencryptedFiles"
    | "listFailedLocks"
  >;
  archives: Pick<ArchiveStore, "list">;
  drivers: Pick<Drivers, "describeUnresponsive" | "getEncryptionState">;
  listingTimes: Pick<ReturnType<typeof createListingTimes>, "describeListingFailure">;
  clock: Clock;
}) {
  const { clusters, health, snapshots, copyStore, clock } = deps;
  const tokens = new Map<string, { askedMs: number; changedAt: string; ends: Validity }>();

  /**
   * When a cluster's own token expires in Consul, requested once an hour. If Consul can't respond, the last result is
   * used.
   */
  async function fetchTokenValidity({ id, updatedAt }: ClusterView): Promise<Validity> {
    const cachedEntry = tokens.get(id);
    const before = cachedEntry?.changedAt === updatedAt ? cachedEntry : undefined;
    // A short-lived token in a file may have been renewed.
    const keptMs = Math.min(hourMs, (before?.ends.lifetimeMs ?? Number.POSITIVE_INFINITY) / 50);
    if (before !== undefined && clock.monotonicMs() - before.askedMs < keptMs) return before.ends;
    const ends = await clusters
      .getClient(id)
      .then((client) => readTokenSelf(client))
      .then(
        (self) => toValidity(self?.createdAt, self?.expiresAt),
        () => before?.ends ?? { validUntil: "unknown" },
      );
    tokens.set(id, { askedMs: clock.monotonicMs(), changedAt: updatedAt, ends });
    return ends;
  }

  /** Destinations on hold, folders that hang, and those that stored nothing for a day although copies were waiting. */
  async function listTroubledDestinations(
    yesterday: Date,
  ): Promise<SystemStatus["snapkeep"]["destinations"]> {
    const enabledDestinations = (await copyStore.listDestinations()).filter(({ enabled }) => enabled);
    const troubled = enabledDestinations.map(async (destination) => {
      const { id, name, heldFor, heldText, failingSince } = destination;
      if (heldFor !== null && heldFor !== "confirmed" && heldFor !== "unreachable")
        return [{ id, name, held: heldText ?? "", failingSince: null, text: null }];
      const unreachableText =
        deps.drivers.describeUnresponsive(destination) ?? (heldFor === "unreachable" ? heldText : null);
      if (failingSince === null || (failingSince > yesterday && unreachableText === null)) return [];
      const text = unreachableText ?? (await copyStore.findLatestFault(id))?.text ?? null;
      return [{ id, name, held: null, failingSince: failingSince.toISOString(), text }];
    });
    return (await Promise.all(troubled)).flat();
  }

  async function readListingStatuses(): Promise<SystemStatus["snapkeep"]["listings"]> {
    const pendingStatuses = (await copyStore.listDestinations()).map(async (destination) => {
      const { id, name, enabled, heldFor } = destination;
      const isInUse = enabled && heldFor === null && deps.drivers.describeUnresponsive(destination) === null;
      const fault = isInUse ? deps.listingTimes.describeListingFailure(destination) : null;
      const unchecked =
        !enabled && heldFor !== null
          ? (await listOnlyArchives({ store: copyStore, archives: deps.archives }, id)).length
          : 0;
      const unencrypted = await copyStore.readUnencryptedFiles(id);
      return {
        id,
        name,
        unaccepted: await copyStore.countUnacceptedSnapshots(id),
        fault,
        unchecked,
        unencrypted,
        encryption: enabled ? deps.drivers.getEncryptionState(destination) : null,
      };
    });
    return Promise.all(pendingStatuses);
  }

  async function gatherStatus(): Promise<SystemStatus> {
    const yesterday = new Date(clock.nowMs() - 24 * hourMs);
    const tomorrow = new Date(clock.nowMs() + 24 * hourMs);
    const destinations = await listTroubledDestinations(yesterday);
    const [seen, latest, proven, clusterViews, late, unlocked] = await Promise.all([
      health.listDatacenters(),
      snapshots.readLatest(sizesCompared),
      snapshots.findLatestProofs(),
      clusters.list(),
      copyStore.listLateCopies(yesterday),
      copyStore.listFailedLocks(tomorrow),
    ]);
    const datacenters = seen.datacenters.map(async (datacenterHealth): Promise<MonitoredDatacenter> => {
      const { clusterId, clusterName, datacenter, objectiveMinutes, removal } = datacenterHealth;

      const dc = { clusterId, datacenter };
      const key = toScopeKey(dc);
      const good = latest.good.get(key) ?? null;
      const verified = latest.verified.get(key);
      const isInDatacenter = (copy: CopyFault) =>
        copy.clusterId === clusterId && copy.datacenter === datacenter;
      const lateCopies = late.filter(
        (copy) =>
          isInDatacenter(copy) &&
          // The destination's alert already explains why they are waiting.
          !(copy.state === "waiting" && destinations.some(({ id }) => id === copy.destinationId)),
      );
      const unlockedCopies = unlocked.filter(isInDatacenter);
      return {
        ...dc,
        clusterName,
        health: datacenterHealth,
        objectiveMinutes,
        removal,
        lastGood: good,
        unloadable: verified?.isUnloadable ? verified : undefined,
        importedAt: good === null ? (await snapshots.findLatestUploadTime(dc))?.toISOString() : undefined,
        ahead: latest.ahead.get(key) ?? null,
        lastAttempt: latest.attempts.get(key) ?? null,
        sizes: latest.sizes.get(key) ?? [],
        copies: {
          bad: lateCopies.length,
          text: findFirstFaultText(lateCopies),
          lostSnapshotIds: [...new Set(lateCopies.map((copy) => copy.lostSnapshotId))].filter(
            (id) => id !== null,
          ),
        },
        awaitedDestinations: lateCopies.every(({ state }) => state === "waiting" || state === "copying")
          ? [...new Set(lateCopies.map(({ destinationId }) => destinationId))]
          : undefined,
        unlocked: { count: unlockedCopies.length, text: findFirstFaultText(unlockedCopies) },
        lastProven: proven.get(key) ?? null,
      };
    });
    return {
      datacenters: await Promise.all(datacenters),
      snapkeep: {
        store: latest.store,
        recordsFault: latest.recordsFault,
        destinations,
        listings: await readListingStatuses(),
        unlisted: await snapshots.countUnlistedArchives(),
        unreached: seen.unreached,
        tokens: await Promise.all(
          clusterViews
            .filter(({ hasToken }) => hasToken)
            .map(async (cluster) => ({
              clusterId: cluster.id,
              clusterName: cluster.name,
              ...(await fetchTokenValidity(cluster)),
            })),
        ),
        certificates: clusterViews
          .filter(({ addresses }) => addresses.some((address) => !address.startsWith("http://")))
          .flatMap(({ id: clusterId, name: clusterName, caPem, clientCertPem }) => [
            { clusterId, clusterName, ...readCertificateValidity(caPem) },
            { clusterId, clusterName, isClient: true, ...readCertificateValidity(clientCertPem) },
          ]),
      },
    };
  }

  let changes = 0;
  let cachedStatus: SystemStatus | null = null;
  /** Reads all data again. */
  async function gatherAndCacheStatus(): Promise<SystemStatus> {
    const before = changes;
    const facts = await gatherStatus();
    if (changes === before) cachedStatus = facts;
    return facts;
  }
  return {
    gatherAndCacheStatus,
    /** Returns the last result if nothing has changed since. With a hundred datacenters, reading takes a second. */
    readCached: async (): Promise<SystemStatus> => cachedStatus ?? gatherAndCacheStatus(),
    /** Call it when the underlying data has changed. */
    invalidate(): void {
      changes += 1;
      cachedStatus = null;
    },
  };
}

type CopyFault = { clusterId: string | null; datacenter: string | null; text: string | null };

const findFirstFaultText = (faults: readonly CopyFault[]): string | null =>
  faults.find(({ text }) => text !== null)?.text ?? null;

const toValidity = (from: string | null | undefined, until: string | null | undefined): Validity => ({
  validUntil: until ?? "never",
  ...(from && until ? { lifetimeMs: Date.parse(until) - Date.parse(from) } : {}),
});

function readCertificateValidity(pem: string): Validity {
  const certificate = pem === "" ? null : readCertificate(pem);
  return toValidity(certificate?.validFrom, certificate && new Date(certificate.validTo).toISOString());
}
