import { AppError } from "#core/kernel/errors.ts";
import type { Restoring, RunDeps } from "./deps.ts";

/** Checks that the target has not changed since the preflight. @throws AppError `conflict` with the changes. */
export async function assertUnchangedSincePreflight(
  { preflights }: Pick<RunDeps, "preflights">,
  { row, secrets, steps }: Restoring,
): Promise<void> {
  await steps.take("preflight", "Rechecking the target", async (say) => {
    const { snapshotId, clusterId, datacenter, returnOf } = row;
    const found = await preflights.recheck(
      { snapshotId, clusterId: clusterId ?? "", datacenter },
      returnOf === null ? row.preflightId : null,
      secrets.token,
    );
    if (found.length > 0) {
      const titles = found.map(({ title, detail }) => `${title}. ${detail}`).join(" ");
      throw new AppError({
        code: "conflict",
        userMessage: `${returnOf === null ? "The target has changed since the preflight" : "The target isn't ready for the rollback"}: ${titles}`,
      });
    }
    say("No changes since the preflight");
  });
}

/** Right before the first byte: is the safety snapshot still there? @throws AppError `conflict`. */
export async function assertSafetySnapshot(
  { store, snapshots }: Pick<RunDeps, "store" | "snapshots">,
  restoreId: string,
): Promise<void> {
  const safetyId = (await store.find(restoreId))?.safetySnapshotId ?? null;
  if (safetyId === null) return;
  const { state } = await snapshots.openArchive(safetyId);
  if (state !== "verified")
    throw new AppError({ code: "conflict", userMessage: `The safety snapshot is ${state}.` });
}
