import type { Services } from "../services.ts";
import type { createAuditIntentCloser } from "./audit-intent-closer.ts";

/**
 * Ends the work that a crashed process left: first the rows of each feature, then their entries in the audit log.
 * Restores whose datacenter has to be compared continue.
 */
export async function cleanUpOrResumeInterruptedWork(
  { comparisons, drills, log, partialRestores, restores, snapshots }: Services,
  openIntents: ReturnType<typeof createAuditIntentCloser>,
): Promise<void> {
  await comparisons.deleteAllTemporaryFiles();
  const snapshotsLeft = await snapshots.cleanUpAfterCrash();
  const restoresLeft = await restores.cleanUpAfterCrash();
  const settled = {
    ...snapshotsLeft,
    recoveries: await partialRestores.resumeInterrupted(),
    drills: await drills.cleanUpAfterCrash(),
    restores: restoresLeft.settled + restoresLeft.openIntents.size,
  };
  // If a row couldn't be updated, its audit entry stays open until the next start.
  const recovered = {
    ...settled,
    acts: settled.left > 0 ? 0 : await openIntents.closeInterrupted(restoresLeft.openIntents),
  };
  if (Object.values(recovered).some((count) => count > 0))
    log.warn({ recovered }, "cleaned up after the previous process");
}
