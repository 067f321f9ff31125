import { getIndexFacts } from "#core/engine/archive/changes/index.ts";
import type { PreflightDeps } from "./preflight/deps.ts";
import type { RestoreRecord } from "./store.ts";

/**
 * Whether a rollback has restored Vault's storage. It has no preflight, and that of the restore that it undoes was about
 * other data. null: this is no rollback that may have replaced data, or the snapshot's index doesn't tell.
 */
export async function hasRestoredVault(
  { contents }: Pick<PreflightDeps, "contents">,
  { returnOf, state, snapshotId }: RestoreRecord,
): Promise<boolean | null> {
  if (returnOf === null || (state !== "succeeded" && state !== "unknown")) return null;
  // The restore's page must still open if the snapshot is deleted, or its disk fails.
  const index = await contents.openWhole(snapshotId, null).catch(() => null);
  return index === null ? null : (getIndexFacts(index).hasVault ?? null);
}
