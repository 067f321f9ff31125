import { dayMs } from "#core/kernel/time/durations.ts";
import type { Services } from "../services.ts";

type Deps = Pick<Services, "backups" | "clock" | "copyStore" | "listingTimes" | "oldDatabase" | "ownership">;

const proofMs = 30 * dayMs;

/**
 * Whether the destinations prove that a copied database was only moved, so that it lacks no pin. Each check of a marker,
 * a listing or the backups calls `ruleOutMove` if it finds something newer. This verifies that those checks have run.
 */
export async function checkDatabaseWasOnlyMoved({
  oldDatabase,
  copyStore,
  ownership,
  listingTimes,
  backups,
  clock,
}: Deps): Promise<boolean> {
  const oldDatabaseState = await oldDatabase.readOpenFinding();
  if (oldDatabaseState === null || clock.seenMs() - oldDatabaseState.seenMs < proofMs) return false;
  // Only a backup of the database shows a later pin. Markers and copies don't.
  let hasBackups = false;
  for (const id of oldDatabaseState.witnesses) {
    const destination = await copyStore.findDestination(id);
    if (
      !destination?.enabled ||
      !ownership.wasRecentlyChecked(destination) ||
      !listingTimes.hasSucceeded(destination)
    )
      return false;
    const { backup, databaseUse } = await backups.readBackupStatus(destination);
    if (databaseUse === "none") continue;
    hasBackups = Date.parse(backup?.lastAt ?? "") > oldDatabaseState.atMs;
    if (!hasBackups) return false;
  }
  // Read again, because one of those checks may just have ended.
  return hasBackups && ((await oldDatabase.readOpenFinding())?.witnesses.length ?? 0) > 0;
}
