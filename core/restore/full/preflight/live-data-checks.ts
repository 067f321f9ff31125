import type { ArchiveOutline } from "#core/engine/archive/changes/index.ts";
import type { PreflightCheckResult } from "./check-result.ts";
import { checkDeletedTokens } from "./deleted-tokens-check.ts";
import { checkLostPeerings } from "./external-system-checks.ts";
import { checkFewerRecords } from "./fewer-records-check.ts";
import { checkRollbackPossible } from "./load-check.ts";
import type { AdministratorToken } from "./snapshot-facts.ts";
import { findWorkloadImpact } from "./workloads.ts";
import { checkAffectedWorkloads } from "./workloads-check.ts";

/** The checks that need a snapshot of the target's live data. */
export function checkAgainstLiveData(question: {
  snapshot: ArchiveOutline;
  live: ArchiveOutline;
  /** The management tokens of the snapshot. */
  administrators: readonly AdministratorToken[];
  datacenter: string;
  targetVersion: string | null;
  /** The cluster's setting for alerts about removed records. */
  removalPercent?: number;
  nowMs: number;
}): PreflightCheckResult[] {
  const { snapshot, live, datacenter, targetVersion, removalPercent, nowMs } = question;
  const counts = { snapshot: snapshot.counts, live: live.counts };
  // Even if alerts are disabled, the restore can be a mistake.
  const fewerRecordsWarning = checkFewerRecords(datacenter, counts, removalPercent || 50);
  return [
    checkRollbackPossible(live.inspection.loadFaults, targetVersion),
    ...(fewerRecordsWarning === null ? [] : [fewerRecordsWarning]),
    ...checkDeletedTokens(question),
    ...checkAffectedWorkloads(findWorkloadImpact(question, nowMs)),
    ...checkLostPeerings(question),
  ];
}
