import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { ComparisonService } from "#core/inspect/comparisons/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import type { RaftServers } from "#core/kernel/consul/consul-servers.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import type { FindSnapshotToRestore } from "../choice/service.ts";
import type { RestoreImpact } from "../contract.ts";
import type { PreflightCheckResult } from "./check-result.ts";

export type PreflightDeps = {
  snapshots: SnapshotService;
  contents: ContentsService;
  comparisons: ComparisonService;
  clusters: ClusterService;
  health: HealthMonitor;
  clock: Clock;
  log: Logger;
  fingerprintKey: string;
  findToRestore: FindSnapshotToRestore;
  /** Other operations in the same datacenter. */
  running: (clusterId: string, datacenter: string) => Promise<{ restores: number; partialRestores: number }>;
};

export type PreflightTarget = { snapshotId: string; clusterId: string; datacenter: string };
export type PreflightContext = {
  token: string | undefined;
  signal: AbortSignal;
  /** Gets the checks that have finished so far. */
  onLines: (lines: readonly PreflightCheckResult[]) => void;
  onPhase: (phase: "target" | "taking" | "comparing") => void;
  /** Gets the comparison, for the progress. */
  onComparison: (id: string) => void;
};
export type PreflightFindings = {
  lines: PreflightCheckResult[];
  impact: RestoreImpact | null;
  liveIndex: number | null;
  comparisonId: string | null;
  /** The servers that were checked. */
  servers?: RaftServers;
};
