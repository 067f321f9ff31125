import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import type { Loss } from "#core/inspect/changes/contract.ts";
import { type CurrentLosses, lossNewsMs } from "#core/inspect/changes/index.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import type { Safeguard } from "#core/monitoring/protection/contract.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { SnapshotChoice } from "#core/restore/full/contract.ts";
import type { NewerStaleSnapshot, OutageOffer } from "../contract.ts";
import type { OutageSnapshots, Survivor } from "../outages/survivors.ts";
import type { Quorum } from "../quorum/quorum.ts";

/** Everything that a status depends on. */
export type DatacenterSituation = {
  /** `dc1`, or `staging/dc1`. */
  name: string;
  health: DatacenterHealth;
  lastGood:
    | ({ id: string; takenAt: string } & Partial<Pick<SnapshotRow, "loadProblem" | "missingAuthMethods">>)
    | null;
  /** The latest attempt, if it has left a snapshot that Consul can't load. */
  unloadable?: Pick<SnapshotRow, "id" | "loadProblem">;
  /** A copy in a destination that is later than `lastGood`. It may be stale, so it makes no status better. */
  laterCopy?: { id: string; takenAt: string };
  toRestore: SnapshotChoice | null;
  /** Consul's words if it rejects the ACL token now, or did so for the latest snapshot. */
  denial: string | null;
  live: Pick<CurrentLosses, "check" | "losses" | "large">;
  /** The open alerts of the datacenter, of its cluster and of Snapkeep itself, in this order. */
  alerts: readonly AlertView[];
  facts: readonly Pick<Safeguard, "at" | "name" | "state">[];
  /** null: the servers haven't been asked yet. */
  quorum: Quorum | null;
  /** From the start of an outage until Snapkeep knows which servers have the leader. */
  outage?: OutageSnapshots & { survivors: readonly Survivor[] };
  newerStale?: NewerStaleSnapshot;
  offer?: OutageOffer;
  /** The older snapshot that is offered after that one. */
  nextOffer?: OutageOffer;
  /** The leader came back from an outage with a lower raft index than the latest snapshot has. */
  isBackBelow?: boolean;
  /** A card has the latest snapshot's age in a field that ticks, so its sentence leaves the age out. */
  isOnCard?: boolean;
  nowMs: number;
};

/** The part that the steps of an outage depend on. */
export type OutageSituation = Pick<DatacenterSituation, "quorum" | "outage" | "newerStale" | "nowMs"> & {
  health: Pick<DatacenterHealth, "clusterId" | "consulVersion" | "isListed" | "problem" | "since" | "state">;
};

/** The loss that the status is about. A notice never is. */
export function findLossForHeadline({ losses, large }: DatacenterSituation["live"]): Loss | undefined {
  return losses.find((loss) =>
    large === null ? loss.leads && loss.severity !== "notice" : loss.severity === "critical",
  );
}

/** The losses of the last three days, and older ones that still lead, such as a critical one. */
export const listRecentLosses = ({ live, nowMs }: DatacenterSituation): Loss[] =>
  live.losses.filter(({ leads, firstSeenAt }) => leads || nowMs - Date.parse(firstSeenAt) < lossNewsMs);
