import type { DatabaseUse, Destination } from "#core/backup/destinations/contract.ts";
import type { createListingTimes, DestinationRecord } from "#core/backup/destinations/index.ts";
import type { OldDatabase } from "#core/backup/retention/index.ts";
import type { GrowthDetector, LossService } from "#core/inspect/changes/index.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import type { Datacenter, Scope } from "#core/kernel/operations/scope.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import type { Supervisor } from "#core/kernel/workers/supervisor.ts";
import type { Severity } from "#core/monitoring/channels/names.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import type { TokenService } from "#core/platform/tokens/index.ts";
import type { DrillStore } from "#core/restore/drills/index.ts";
import type { RestoreRecord, RestoreStore } from "#core/restore/full/index.ts";
import type { SystemStatus } from "./system-status.ts";

/** A snapshot with writes that a datacenter may have lost. */
export type AlertOffer = Datacenter & {
  snapshotId: string;
  takenAt: string;
  /** The offers of one proof share an alert, which is named after the newest of their snapshots. */
  newestSnapshotId: string;
  /** The start of its outage. Without one, when Snapkeep found that the datacenter went back. */
  since: Date;
  /** The datacenter is known to be behind the snapshot. */
  isCertain: boolean;
  isRecurring: boolean;
  showsAccident: boolean;
  proofText: string | null;
};
/** What an outage has left. `isInDoubt`: the leader's raft index looks too low, and the next checks will tell. */
export type OutageAftermath = {
  offers: readonly AlertOffer[];
  isInDoubt: boolean;
  mayHaveDropped: boolean;
  hasClosedOffer: boolean;
  /** Each closed offer had a successful partial restore from its snapshot. */
  wereWritesRestored: boolean;
};

/** The data for the entries of `conditions.ts`. */
export type ConditionContext = SystemStatus & {
  nowMs: number;
  /** Sources for data that only one entry needs. */
  sources: {
    alertStore: {
      listOpenAlerts: () => Promise<readonly { key: string; since: Date }[]>;
      listFailingChannels: () => Promise<readonly { id: string; name: string }[]>;
      findLastActor: (
        actions: string[],
        since: Date,
        about?: Partial<Scope> & { targetId?: string },
      ) => Promise<string | null>;
      hasPendingCopies: (
        where: Partial<Scope> & { destinationId: string; copiedAt?: null },
        before: Date,
      ) => Promise<boolean>;
    };
    copyStore: { listDestinations: () => Promise<readonly DestinationRecord[]> };
    listingTimes: Pick<ReturnType<typeof createListingTimes>, "hasSucceeded">;
    approvals: Pick<ApprovalService, "listOpenChanges" | "findRequestState">;
    audit: Pick<AuditService, "listChainBreaks"> & {
      feeds: Pick<AuditService["feeds"], "listFailures" | "has">;
    };
    clusters: Pick<ClusterService, "list">;
    health: Pick<HealthMonitor, "hasCompared" | "getAddressSides">;
    growth: Pick<GrowthDetector, "findLargestRecordType" | "findSteadyGrowth">;
    drillStore: Pick<DrillStore, "findEnabledSchedule" | "findLatestFinished">;
    losses: Pick<LossService, "listAlerting" | "isSearched" | "readState" | "findByAlertKey" | "postpone">;
    oldDatabase: Pick<OldDatabase, "readView">;
    outages: {
      listOffers: () => Promise<readonly AlertOffer[]>;
      /** @param since the start of the outage's alert */
      readAftermath: (dc: Datacenter, since: Date) => Promise<OutageAftermath>;
    };
    restoreStore: Pick<
      RestoreStore,
      "listBusyDatacenters" | "listUnsettled" | "listWaiting" | "listWithOpenRepairs"
    > & {
      find: (id: string) => Promise<RestoreRecord | null>;
    };
    /** The database backups in each enabled destination. `ageMs`: null until the first attempt since the start. */
    backups: () => Promise<
      readonly ({ id: string; name: string; ageMs: number | null } & Destination["backup"])[]
    >;
    /** Whether each destination gets the database. `fault`: why refused backups couldn't be deleted. */
    databaseUses: () => Promise<
      readonly { id: string; name: string; use: DatabaseUse; isRefused: boolean; fault: string | null }[]
    >;
    managed: Pick<ManagedSettings, "getDeviations" | "getManagedReason" | "getSettingsFileWarning">;
    tokens: Pick<TokenService, "listEndedByHashes" | "listExpiring">;
    supervisor: Pick<Supervisor, "listWorkerStates">;
    proxyFault: () => Promise<string | null>;
    /** Whether the database was checked since the start. */
    isChecked: () => boolean;
    /** The names of the stored values that couldn't be read lately. */
    unreadableValues: () => readonly string[];
  };
};

/** The action that fixes the problem. */
export type ConditionAction =
  /**
   * `failedId`: a snapshot that just failed because there is no leader. Its page lists what the servers still respond.
   */
  | { kind: "take"; label: string; mode: "consistent" | "stale"; failedId: string | null }
  | { kind: "link"; label: string; href: string };

export type AlertContent = {
  severity: Severity;
  /** A complete sentence: "dc1 in prod has no leader." */
  title: string;
  detail: string;
  /** Constant names for what the texts list, separated by commas. Code decides by these, so the texts can change. */
  reasons?: string | null;
  action: ConditionAction;
  /** It asks for a decision that can wait. Channels get it once, and after a day it is a notice. */
  isDeferrable?: true;
};
export type AlertWording = Pick<AlertContent, "title" | "detail" | "reasons">;

/**
 * The location. Together with the condition's name, it identifies an incident in services like PagerDuty, so it must
 * never change for the same problem.
 */
export type AlertLocation = {
  clusterId?: string | null;
  clusterName?: string;
  datacenter?: string | null;
  /** Distinguishes several problems in the same scope. */
  id?: string;
  /** Instead of the usual key. */
  key?: string;
};

/**
 * `as before`: an open alert stays open, and no new one starts. The state is currently unknown, or another alert
 * explains it.
 */
export type AlertFinding = AlertLocation & ({ content: AlertContent } | { content: "as before" });

/** What becomes of an open alert whose problem is no longer found. Its optional fields replace those of the alert. */
export type AlertOutcome =
  /** Snapkeep has seen it work again. */
  | { type: "works" }
  /** It ends for another reason, which channels are told. */
  | { type: "ends"; reason: string; title?: string; severity?: Severity; actionJson?: string }
  /** It ends although nothing is resolved, so channels get no message. */
  | { type: "expires" }
  /**
   * The fault has turned into another or can't be checked, so there are no reminders. With `isNews`, channels get the
   * alert once, unless they already have it with this severity.
   */
  | ({ type: "stays"; isNews?: boolean } & Partial<
      Pick<OpenAlert, "severity" | keyof AlertWording | "actionJson">
    >);
export type OpenAlert = Scope &
  Pick<AlertContent, "severity" | keyof AlertWording> & {
    key: string;
    since: Date;
    actionJson: string | null;
  };
export type AlertOutcomeRule = (
  alert: OpenAlert,
  context: ConditionContext,
) => AlertOutcome | Promise<AlertOutcome>;

export type ConditionKind = {
  /** The name in a channel's settings. */
  label: string;
  /** The highest possible severity. Default: `warning`. Channels with a higher threshold never get it. */
  worst?: Severity;
  /** The permission to see it. Default: `snapshot.read`. */
  seenWith?: Permission;
  /** It affects all clusters, so the permission for any of them is enough. */
  isShared?: true;
  /** For how long after its start channels get reminders, unless it is critical. Default: until it ends. */
  remindsForMs?: number;
  /** Whether it has become worse than a message has said, although its severity is the same. */
  hasSpread?: (now: AlertWording, sent: AlertWording) => boolean;
  find: (context: ConditionContext) => readonly AlertFinding[] | Promise<readonly AlertFinding[]>;
};
