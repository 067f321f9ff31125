import type { IdentityReport } from "#core/engine/archive/identity/index.ts";

/**
 * The data of a datacenter: that of the restored snapshot, that from before the restore, both if they are equal, or
 * neither.
 */
export type RestoreVerdict = "snapshot" | "safety" | "both" | "neither";

/**
 * Decides which of the two archives a datacenter matches. An archive wins if every difference from it is explained, and
 * if it has fewer differences than the other archive.
 *
 * The second condition matters after a restore into an empty datacenter. All restored records have a higher index than
 * the empty safety snapshot, so they count as written later, and the safety snapshot matches too. But it has thousands
 * of differences, and the restored snapshot has almost none.
 * @param safety null if there is no safety snapshot.
 * @param areAlike whether the two archives have the same data; only called if both match and are equally close.
 */
export async function decideRestoreVerdict(
  snapshot: IdentityReport,
  safety: IdentityReport | null,
  areAlike: () => Promise<boolean> = async () => false,
): Promise<RestoreVerdict> {
  if (safety === null) return snapshot.matches ? "snapshot" : "neither";
  const snapshotDistance = countDifferences(snapshot);
  const safetyDistance = countDifferences(safety);
  if (snapshotDistance < safetyDistance) return snapshot.matches ? "snapshot" : "neither";
  if (safetyDistance < snapshotDistance) return safety.matches ? "safety" : "neither";
  if (!snapshot.matches || !safety.matches) return "neither";
  return snapshotDistance === 0 || (await areAlike()) ? "both" : "neither";
}

function countDifferences({ moved, writtenSince, unexplained }: IdentityReport): number {
  return moved + writtenSince + unexplained;
}
