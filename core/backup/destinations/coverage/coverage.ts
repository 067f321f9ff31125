import { isSameScope } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { isPartlyInReach, type Reach } from "#core/platform/access/contract.ts";
import type { AssessedCoverage, CopyCoverage, CoverageState, SharedLoss } from "../contract.ts";
import type { Drivers } from "../drivers.ts";
import type {
  CoverageDatacenterRow,
  CoverageGap,
  CoverageGapRow,
  StoredTime,
} from "../queries/coverage-store.ts";
import type { CopyStore, DestinationRecord } from "../store.ts";
import { describeCopyFault, isOnHold } from "../views.ts";
import { assessHostLoss } from "./host-loss.ts";

type DestinationCoverage = CopyCoverage["datacenters"][number]["copies"][number];
type CopyScope = { clusterId: string | null; datacenter: string | null };

const isEnabledForScope = (destination: DestinationRecord, { clusterId, datacenter }: CopyScope): boolean =>
  destination.enabled &&
  (destination.clusterId === null || destination.clusterId === clusterId) &&
  (destination.datacenter === null || destination.datacenter === datacenter);
/** A datacenter lists the destinations that have a copy of it, or should get one. */
const hasCopyOrIsEnabled = (
  destination: DestinationRecord,
  dc: CopyScope,
  latestAt: StoredTime | null,
): boolean => latestAt !== null || isEnabledForScope(destination, dc);
const toIso = (stored: StoredTime | null): string | null =>
  stored === null ? null : new Date(stored).toISOString();

/** Compares a datacenter's copies in a destination with its snapshots. @param gapCounts null: none is missing. */
function computeCoverageState(latestAt: StoredTime | null, gapCounts: CoverageGapRow | null): CoverageState {
  if (gapCounts === null) return latestAt === null ? "none" : "good";
  if (Number(gapCounts.bad ?? 0) === 0 && Number(gapCounts.tried ?? 0) === 0) return "copying";
  if (latestAt !== null) return "late";
  return Number(gapCounts.bad ?? 0) > 0 ? "damaged" : "none";
}

/** Shows what would be left after the loss of this host. */
export function createCoverage(deps: {
  store: Pick<
    CopyStore,
    | "listDestinations"
    | "countMissingCopies"
    | "listLatestGoodCopies"
    | "countSnapshotsByDatacenter"
    | "listCopyProblems"
  >;
  drivers: Pick<Drivers, "isEncrypted">;
  detectSharedLoss: (destination: DestinationRecord) => Promise<SharedLoss | null>;
  clock: Clock;
}) {
  const { store, drivers, detectSharedLoss, clock } = deps;

  /** @param includesProviderText include the error messages of the storage providers. */
  return async (reach: Reach, includesProviderText: boolean): Promise<AssessedCoverage> => {
    const now = new Date(clock.nowMs());
    const records = await store.listDestinations();
    const destinations = await Promise.all(
      records.map(async (record) => ({ record, lostWith: await detectSharedLoss(record) })),
    );
    const offHost = destinations.filter(
      (destination) => destination.lostWith === null && !isOnHold(destination.record),
    );
    const offHostIds = offHost.map(({ record }) => record.id);
    const visibleDatacenters = (await store.countSnapshotsByDatacenter(offHostIds, now)).filter((dc) =>
      isPartlyInReach(reach, dc),
    );
    const latestCopies = await store.listLatestGoodCopies(now);

    const findLatestCopyTime = (dc: CopyScope, id: string): StoredTime | null =>
      latestCopies.find((row) => row.destinationId === id && isSameScope(row, dc))?.latestAt ?? null;
    const gaps: CoverageGap[] = visibleDatacenters.flatMap(({ clusterId, datacenter, latestAt }) =>
      records
        .map((record) => {
          const latestCopyTime = findLatestCopyTime({ clusterId, datacenter }, record.id);
          const isUpToDate = latestAt === null || (latestCopyTime !== null && latestCopyTime >= latestAt);
          return isUpToDate || !hasCopyOrIsEnabled(record, { clusterId, datacenter }, latestCopyTime)
            ? null
            : { clusterId, datacenter, destinationId: record.id, latestAt: latestCopyTime };
        })
        .filter((gap) => gap !== null),
    );
    const gapCounts = await store.countMissingCopies(gaps);

    const summarizeCopies = (dc: CoverageDatacenterRow): DestinationCoverage[] =>
      records
        .map((record) => {
          const latestAt = findLatestCopyTime(dc, record.id);
          if (!hasCopyOrIsEnabled(record, dc, latestAt)) return null;
          const at = gaps.findIndex((gap) => gap.destinationId === record.id && isSameScope(gap, dc));
          const gap = gapCounts.find((row) => Number(row.position) === at) ?? null;
          const state = isOnHold(record) ? "held" : computeCoverageState(latestAt, gap);
          const behind = Number(gap?.behind ?? 0n);
          return { destinationId: record.id, state, latestAt: toIso(latestAt), behind };
        })
        .filter((cell) => cell !== null);
    const findLatestOffHostTime = (dc: CoverageDatacenterRow): StoredTime | null =>
      offHostIds.reduce<StoredTime | null>((last, id) => {
        const latestCopyTime = findLatestCopyTime(dc, id);
        return latestCopyTime !== null && (last === null || latestCopyTime > last) ? latestCopyTime : last;
      }, null);

    const datacenters = visibleDatacenters.map((dc) => ({
      clusterId: dc.clusterId,
      clusterName: dc.clusterName,
      datacenter: dc.datacenter,
      snapshots: Number(dc.snapshots),
      onlyHere: Number(dc.onlyHere),
      latestAt: toIso(dc.latestAt),
      latestAwayAt: toIso(findLatestOffHostTime(dc)),
      copies: summarizeCopies(dc),
    }));
    const usedDestinationIds = new Set(
      datacenters.flatMap(({ copies }) => copies.map((copy) => copy.destinationId)),
    );
    /** The name of another cluster's destination can reveal that cluster. */
    const isVisible = ({ id, clusterId, datacenter }: DestinationRecord): boolean =>
      clusterId === null || usedDestinationIds.has(id) || isPartlyInReach(reach, { clusterId, datacenter });

    const coverage: CopyCoverage = {
      destinations: destinations
        .filter(({ record }) => isVisible(record))
        .map(({ record, lostWith }) => ({
          id: record.id,
          name: record.name,
          lostWith,
          isSealed: drivers.isEncrypted(record),
        })),
      datacenters,
      troubles: (await store.listCopyProblems())
        .filter((trouble) => isPartlyInReach(reach, trouble))
        // The destination's own message already explains why they fail.
        .filter(
          ({ destinationId }) => !records.some((record) => record.id === destinationId && isOnHold(record)),
        )
        .map(({ clusterId: _, said, copies, bytes, takenAt, nextTryAt, text, ...rest }) => ({
          ...rest,
          copies: Number(copies),
          bytes: Number(bytes),
          takenAt: new Date(takenAt).toISOString(),
          nextTryAt: toIso(nextTryAt),
          text: describeCopyFault({ text, said }, includesProviderText),
        })),
    };
    return { ...coverage, answer: assessHostLoss(coverage, clock.nowMs()) };
  };
}
