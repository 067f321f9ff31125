import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { nullIfNotFound } from "#core/kernel/errors.ts";
import { everywhere, pickScope, type Scope } from "#core/kernel/operations/scope.ts";
import { parseStoredPlanFacts } from "./rows.ts";
import type { PartialRestoreRecord } from "./store.ts";

/** The scope of a plan's snapshot. Deleting that snapshot never gives more users access to the plan. */
export async function readPlanSourceScope(
  snapshots: Pick<SnapshotService, "readScope">,
  plan: PartialRestoreRecord,
): Promise<Scope> {
  const currentScope = await snapshots.readScope(plan.snapshotId).catch(nullIfNotFound);
  if (currentScope !== null) return currentScope;
  const { snapshotScope, origin } = parseStoredPlanFacts(plan);
  if (snapshotScope !== null) return snapshotScope;
  // An older plan has no stored scope, so the snapshot may have been from anywhere.
  if (plan.appliedAt === null) return everywhere;
  // A team must still see and undo its own restores, so only a source that is known to be another one hides them.
  return pickScope(origin?.source?.clusterId ? origin.source : plan);
}
