import { isCopyOrigin } from "#core/inspect/origin/names.ts";
import type { RestoreRecord, RestoreStore } from "../store.ts";
import { parseRestoreOrigin } from "../stored-origin.ts";

/**
 * A copy and its rollback exchange the data of two datacenters. So what only one side has was neither started, stopped nor
 * deleted. null: the restore goes back in time.
 */
export type CopyRole = "copy" | "rollback" | null;

type RestoreKey = Pick<
  RestoreRecord,
  "clusterId" | "datacenter" | "snapshotId" | "sendNumber" | "originJson"
>;

/** The safety snapshot of the previous restore reverses it, also in a new restore. Reversing a rollback copies again. */
export async function resolveCopyRole(
  store: Pick<RestoreStore, "findPreviousReplacing">,
  restore: RestoreKey,
): Promise<CopyRole> {
  if (isCopyOrigin(parseRestoreOrigin(restore))) return "copy";
  const previousRestore = await store.findPreviousReplacing(restore);
  if (previousRestore?.safetySnapshotId !== restore.snapshotId) return null;
  const reversed = await resolveCopyRole(store, previousRestore);
  return reversed && (reversed === "copy" ? "rollback" : "copy");
}
