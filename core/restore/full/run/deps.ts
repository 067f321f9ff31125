import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { ArchiveOutline } from "#core/engine/archive/changes/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import type { RemovableStore } from "#core/engine/storage/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import type { RunningJob } from "#core/platform/jobs/index.ts";
import type { RestoreDetail, RestorePhase, RestoreRow } from "../contract.ts";
import type { PreflightService } from "../preflights.ts";
import type { RestoreRepairs } from "../repairs/service.ts";
import type { RestoreRecord, RestoreStore } from "../store.ts";
import type { RestoreStepRecorder } from "./steps.ts";

/** What channels are told about a restore. */
export type RestoreAnnouncement = RestoreRow & Pick<RestoreDetail, "removed">;

export type RestoreRunDeps = {
  db: Database;
  store: RestoreStore;
  snapshots: SnapshotService;
  contents: ContentsService;
  clusters: ClusterService;
  health: HealthMonitor;
  preflights: PreflightService;
  audit: AuditService;
  clock: Clock;
  log: Logger;
  checks: RemovableStore;
  idleTimeoutMs: number;
  answerTimeoutMs: number;
  /** How long a datacenter is monitored after a restore. */
  watchMs: number;
  /** How long Consul may still apply an archive after an error. */
  settleMs: number;
  /**
   * Saves the auth methods that a safety snapshot may lack, and returns their names. If that fails, nothing is sent.
   */
  saveAuthMethods: (row: RestoreRecord, token: string | undefined) => Promise<string[]>;
  repairs: RestoreRepairs;
  /** Called once for a restore that has succeeded. An unknown outcome has an alert instead. */
  announceRestore: (restore: RestoreAnnouncement) => Promise<void>;
};

/** The typed tokens of this operation. They only exist in memory, so those of an earlier process are lost. */
export type RestoreSecrets = {
  token: string | undefined;
  tokenAfter: string | undefined;
  areLost?: boolean;
  /** For a rollback: the revoked tokens that its caller has accepted. undefined: they couldn't be counted. */
  acceptedTokenIds?: string[];
  /** The request that has asked for the repairs. They run with the permissions of its caller, not of an approver. */
  repairRequest?: AuditSubject;
  /** The same for the request that has asked to save `tokenAfter` as the cluster's token. */
  saveTokenRequest?: AuditSubject;
};

/** For a restore of an earlier process. */
export const lostSecrets: RestoreSecrets = { token: undefined, tokenAfter: undefined, areLost: true };

/** The current state of a restore in its process, newer than the row. */
export type RestoreProgress = {
  phase: RestorePhase;
  bytesSent: number;
  firstByteSent: boolean;
  /** The safety snapshot in progress. */
  safetyId: string | null;
  safetyOutline?: ArchiveOutline;
  watching: AbortController;
  /** The outcome is written. Later states of the row can belong to another comparison. */
  isEnded: boolean;
};

/** A running restore, as passed to each of its steps. */
export type RunningRestore = {
  /** The row at the start of this part of the restore. */
  row: RestoreRecord;
  job: RunningJob<RestoreProgress>;
  secrets: RestoreSecrets;
  subject: AuditSubject;
  steps: RestoreStepRecorder;
};
