import type { IdentityReport } from "#core/engine/archive/identity/index.ts";

/**
 * The data of a datacenter: that of the restored snapshot, that from before the restore, both if nothing that is there
 * now tells them apart, or neither.
 */
export type RestoreVerdict = "snapshot" | "safety" | "both" | "neither";

/**
 * Decides which of the two archives a datacenter has, by the records that it has unchanged from only one of them. That
 * archive must also explain every difference, except for records that are missing now.
 *
 * A restore replaces all records at once, so only one of the archives can have such records. Whatever happens afterwards
 * can't favour the other one: a record that an agent or a user has written since is from neither archive, and one that
 * Consul has reaped isn't there to be counted.
 * @param safety null if there is no safety snapshot.
 * @param isAnswered Consul responded with 200.
 */
export function decideRestoreVerdict(
  snapshot: IdentityReport,
  safety: IdentityReport | null,
  isAnswered = false,
): RestoreVerdict {
  if (safety !== null && isAppliedDespiteMissingRecords(snapshot, safety, isAnswered)) return "snapshot";
  if (safety === null || snapshot.fromElsewhere < safety.fromElsewhere)
    return snapshot.matches ? "snapshot" : "neither";
  if (safety.fromElsewhere < snapshot.fromElsewhere) return safety.matches ? "safety" : "neither";
  if (snapshot.matches) return safety.matches ? "both" : "snapshot";
  return safety.matches ? "safety" : "neither";
}

const onlyLacksRecords = ({ unexplained, missing }: IdentityReport): boolean => unexplained === missing;

/**
 * Only keys leave tombstones, so a config entry that an application has deleted looks as if it was never restored. Then
 * the other records have to prove the restore: one has arrived, or Consul has confirmed it and previous keys are gone.
 */
function isAppliedDespiteMissingRecords(
  snapshot: IdentityReport,
  safety: IdentityReport,
  isAnswered: boolean,
): boolean {
  if (!onlyLacksRecords(snapshot) || snapshot.fromElsewhere > safety.fromElsewhere) return false;
  return snapshot.fromElsewhere < safety.fromElsewhere || (isAnswered && !onlyLacksRecords(safety));
}
