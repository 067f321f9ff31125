import type { IdentityReport } from "#core/engine/archive/identity/index.ts";

/**
 * The data of a datacenter: that of the restored snapshot, that from before the restore, both if nothing that is there
 * now tells them apart, or neither.
 */
export type RestoreVerdict = "snapshot" | "safety" | "both" | "neither";

/**
 * Decides which of the two archives a datacenter has, by the records that it has unchanged from only one of them. That
 * archive must also explain every difference.
 *
 * A restore replaces all records at once, so only one of the archives can have such records. Whatever happens afterwards
 * can't favour the other one: a record that an agent or a user has written since is from neither archive, and one that
 * Consul has reaped isn't there to be counted.
 * @param safety null if there is no safety snapshot.
 */
export function decideRestoreVerdict(
  snapshot: IdentityReport,
  safety: IdentityReport | null,
): RestoreVerdict {
  if (safety === null || snapshot.fromElsewhere < safety.fromElsewhere)
    return snapshot.matches ? "snapshot" : "neither";
  if (safety.fromElsewhere < snapshot.fromElsewhere) return safety.matches ? "safety" : "neither";
  if (snapshot.matches) return safety.matches ? "both" : "snapshot";
  return safety.matches ? "safety" : "neither";
}
