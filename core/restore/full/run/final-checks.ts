import { AppError } from "#core/kernel/errors.ts";
import type { RestoreRunDeps, RunningRestore } from "./deps.ts";

/** Repeats the quick checks, which compare no data. @throws AppError `conflict` with what is new. */
export async function assertQuickChecksPass(
  { preflights }: Pick<RestoreRunDeps, "preflights">,
  { row, secrets, steps }: RunningRestore,
): Promise<void> {
  await steps.run("preflight", "Checking the leader, servers, token and disk space", async (setText) => {
    const { snapshotId, clusterId, datacenter, returnOf } = row;
    const newProblems = await preflights.recheckForNewProblems(
      { snapshotId, clusterId: clusterId ?? "", datacenter },
      returnOf === null ? row.preflightId : null,
      secrets.token,
    );
    if (newProblems.length > 0) {
      const titles = newProblems.map(({ title, detail }) => `${title}. ${detail}`).join(" ");
      throw new AppError({
        code: "conflict",
        userMessage: `${returnOf === null ? "The target has changed since the preflight" : "The target isn't ready for the rollback"}: ${titles}`,
      });
    }
    setText("No new problems with the leader, servers, token or disk space. This step doesn't compare data");
  });
}

/** Right before the first byte: is the safety snapshot still there? @throws AppError `conflict`. */
export async function assertSafetySnapshotVerified(
  { store, snapshots }: Pick<RestoreRunDeps, "store" | "snapshots">,
  restoreId: string,
): Promise<void> {
  const safetyId = (await store.find(restoreId))?.safetySnapshotId ?? null;
  if (safetyId === null) return;
  const { state } = await snapshots.openArchive(safetyId);
  if (state !== "verified")
    throw new AppError({ code: "conflict", userMessage: `The safety snapshot is ${state}.` });
}
