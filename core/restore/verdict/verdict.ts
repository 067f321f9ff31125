import type { IdentityReport } from "#core/engine/archive/identity/index.ts";

/**
 * The data of a datacenter: that of the restored snapshot, that from before the restore, both if they are equal, or
 * neither.
 */
export type RestoreVerdict = "snapshot" | "safety" | "both" | "neither";

/**
 * Decides which of the two archives a datacenter matches. It must match with a reason for every difference, and be
 * closer than the other one. The second condition matters after a restore into an empty datacenter: everything has a
 * higher index than before, so the empty state matches, too, but is far away.
 * @param safety null if there is no safety snapshot.
 * @param areAlike whether the two archives have the same data; only called if both match and are equally close.
 */
export async function verdictOf(
  snapshot: IdentityReport,
  safety: IdentityReport | null,
  areAlike: () => Promise<boolean> = async () => false,
): Promise<RestoreVerdict> {
  if (safety === null) return snapshot.matches ? "snapshot" : "neither";
  const [left, right] = [distance(snapshot), distance(safety)];
  if (left < right) return snapshot.matches ? "snapshot" : "neither";
  if (right < left) return safety.matches ? "safety" : "neither";
  if (!snapshot.matches || !safety.matches) return "neither";
  return left === 0 || (await areAlike()) ? "both" : "neither";
}

function distance({ moved, writtenSince, unexplained }: IdentityReport): number {
  return moved + writtenSince + unexplained;
}
