import { copyIsUsedText } from "#core/backup/snapshots/names.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { EvidenceReport } from "./contract.ts";
import { allTime, type ScopeFilter } from "./slices.ts";
import type { EvidenceStore } from "./store.ts";

/** `takenMs`: the times by which the report knows its snapshot. */
export type DamageFinding = EvidenceReport["datacenters"][number]["damagedArchives"][number] & {
  takenMs: number[];
};

/**
 * Each time that an archive was found damaged or missing, by `toScopeKey` of its datacenter. After a repair, only the
 * audit log still knows that.
 */
export async function readDamageFindings(
  store: EvidenceStore,
  scope: ScopeFilter,
): Promise<Map<string, DamageFinding[]>> {
  const findings = new Map<string, DamageFinding[]>();
  const entries = await store.listAuditEntries(["snapshot.check"], allTime, ["ok", "failed"], scope);
  for (const [snapshotId, checks] of Map.groupBy(entries, ({ targetId }) => targetId ?? "")) {
    const { isDeleted, times } = await store.readSnapshotTimes(snapshotId);
    for (const [position, check] of checks.entries()) {
      if (check.outcome === "ok") continue;
      const repair = checks
        .slice(position)
        .find(({ outcome, detail }) => outcome === "ok" || detail === copyIsUsedText);
      findings.getOrInsert(toScopeKey(check), []).push({
        snapshotId,
        foundAt: check.at.toISOString(),
        text: check.detail ?? "",
        repairedAt: repair?.at.toISOString() ?? null,
        isDeleted,
        takenMs: times.map(Number),
      });
    }
  }
  return findings;
}
