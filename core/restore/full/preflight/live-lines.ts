import type { ArchiveOutline } from "#core/engine/archive/changes/index.ts";
import { checkDeletedTokens } from "./deleted-tokens-line.ts";
import { checkFewerRecords } from "./fewer-line.ts";
import type { PreflightCheckResult } from "./line.ts";
import { checkRollbackPossible } from "./load-line.ts";
import { checkLostPeerings } from "./outside-lines.ts";
import type { AdministratorToken } from "./snapshot-facts.ts";
import { findWorkloadImpact } from "./workloads.ts";
import { checkAffectedWorkloads } from "./workloads-line.ts";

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
    checkRollbackPossible(live.loadFaults, targetVersion),
    ...(fewerRecordsWarning === null ? [] : [fewerRecordsWarning]),
    ...checkDeletedTokens(question),
    ...checkAffectedWorkloads(findWorkloadImpact(question, nowMs)),
    ...checkLostPeerings(question),
  ];
}
