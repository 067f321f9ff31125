import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { createFieldError, nullIfExpected } from "#core/kernel/errors.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { type PreflightCheckView, preflightValidMs, type WithoutSafety } from "./contract.ts";
import type { RestoreStore } from "./store.ts";

type Target = { clusterId: string | null; datacenter: string };
type Deps = { store: RestoreStore; snapshots: SnapshotService; clock: Clock };

/**
 * These failures of a safety snapshot don't prove that the datacenter can't provide one: another token or attempt may
 * succeed.
 */
const inconclusiveFailures = new Set<string | null>([
  "cancelled",
  "stopping",
  "consul_denied",
  "unauthenticated",
]);

/**
 * Whether a restore can run without a safety snapshot. That is only allowed if there is evidence that none can be
 * taken: a preflight that could not read the live state, or a safety snapshot that just failed.
 * @param lines the checks of the preflight; empty for a rollback, which has none.
 */
export async function checkMaySkipSafety(
  deps: Deps,
  dc: Target,
  lines: readonly PreflightCheckView[],
): Promise<WithoutSafety> {
  const failedImpactCheck = lines.find(({ name, result }) => name === "impact" && result !== "pass");
  if (failedImpactCheck !== undefined) return { allowed: true, why: `${failedImpactCheck.title}.` };
  const failedRestoreId = await findRestoreWithFailedSafety(deps, dc);
  if (failedRestoreId !== null)
    return { allowed: true, why: `The safety snapshot of restore ${failedRestoreId} failed.` };
  return {
    allowed: false,
    why: `you can only skip it after a safety snapshot of ${dc.datacenter} has failed.`,
  };
}

/** @returns the restore whose safety snapshot failed, if no later one succeeded. */
async function findRestoreWithFailedSafety(
  { store, snapshots, clock }: Deps,
  dc: Target,
): Promise<string | null> {
  const nowMs = clock.nowMs();
  // A failure in the future is from a wrong clock, and would allow skipping the snapshot until that time.
  const span = { since: new Date(nowMs - preflightValidMs), until: new Date(nowMs) };
  for (const { id, safetySnapshotId } of await store.listWithSafetySnapshot(dc, span)) {
    const safety = await snapshots.get(safetySnapshotId ?? "").catch(nullIfExpected);
    if (safety === null || inconclusiveFailures.has(safety.failureCode)) continue;
    return safety.state === "failed" ? id : null;
  }
  return null;
}

/**
 * @throws AppError `invalid_input` if a user wants to skip the safety snapshot without evidence that none can be taken.
 */
export function assertMaySkipSafety(reason: string | undefined, { allowed, why }: WithoutSafety): void {
  if (reason === undefined || allowed) return;
  const userMessage = `A safety snapshot is required: ${why}`;
  throw createFieldError("withoutSafetyReason", userMessage);
}
