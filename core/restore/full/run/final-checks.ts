import { createConflictError } from "#core/kernel/errors.ts";
import type { PreflightCheckView } from "../contract.ts";
import { isWithoutAcls, parsePreflightChecks } from "../preflight/check-result.ts";
import { listCountedTokenIds, listTokenIds } from "../preflight/deleted-tokens-check.ts";
import type { PreflightTarget } from "../preflight/deps.ts";
import { isEmptyDatacenter } from "../preflight/empty-target.ts";
import { parsePreflightImpact } from "../preflight/impact.ts";
import { describeUnknownTokens, findRevokedTokens } from "../revoked-tokens.ts";
import type { RestoreRecord } from "../store.ts";
import type { RestoreRunDeps, RunningRestore } from "./deps.ts";

const toTarget = ({ snapshotId, clusterId, datacenter }: RestoreRecord): PreflightTarget => ({
  snapshotId,
  clusterId: clusterId ?? "",
  datacenter,
});

/** A rollback has no preflight of its own. */
const getPreflightId = ({ returnOf, preflightId }: RestoreRecord): string | null =>
  returnOf === null ? preflightId : null;

function assertNoNewProblems({ returnOf }: RestoreRecord, newProblems: readonly PreflightCheckView[]): void {
  if (newProblems.length === 0) return;
  const titles = newProblems.map(({ title, detail }) => `${title}. ${detail}`).join(" ");
  const advice = newProblems.find(({ name }) => name === "version")?.todo;
  throw createConflictError(
    `${returnOf === null ? "The target has changed since the preflight" : "The target isn't ready for the rollback"}: ${titles}${advice ? ` ${advice}` : ""}`,
  );
}

/** Repeats the quick checks, which compare no data. @throws AppError `conflict` with what is new. */
export async function assertQuickChecksPass(
  { preflights }: RestoreRunDeps,
  { row, secrets, steps }: RunningRestore,
): Promise<void> {
  await steps.run("preflight", "Checking the leader, servers, token and disk space", async (setText) => {
    assertNoNewProblems(
      row,
      await preflights.recheckForNewProblems(toTarget(row), getPreflightId(row), secrets.token),
    );
    setText("No new problems with the leader, servers, token or disk space. This step doesn't compare data");
  });
}

/**
 * After the safety snapshot: was a token revoked that no accepted warning has counted? Each restore reads the live tokens
 * as its warning did, because Consul's list lacks other namespaces. @throws AppError `conflict` with these tokens.
 */
export async function assertRevokedTokensWereAccepted(
  deps: RestoreRunDeps,
  { row, secrets, job, steps }: RunningRestore,
): Promise<void> {
  const { safetyOutline } = job.progress;
  const undone = row.returnOf === null ? null : await deps.store.find(row.returnOf);
  const preflight = await deps.store.findPreflight(getPreflightId(row) ?? "");
  const lines = parsePreflightChecks(preflight);
  const impact = preflight && parsePreflightImpact(preflight);
  if (isWithoutAcls(lines) || impact?.isTargetEmpty || (safetyOutline && isEmptyDatacenter(safetyOutline)))
    return;
  const acceptedIds = undone === null ? impact && listCountedTokenIds(lines) : secrets.acceptedTokenIds;
  if (!acceptedIds)
    return steps.log(describeUnknownTokens("The checks before this restore couldn't count them"));
  const { warnings, problem } = await findRevokedTokens(deps, {
    ...row,
    undone,
    acceptedIds,
    token: secrets.token,
    liveIds: undone === null ? safetyOutline && listTokenIds(safetyOutline) : undefined,
  });
  assertNoNewProblems(row, warnings);
  if (problem !== null) await steps.log(problem);
}

/** After the safety snapshot: can the servers load the archive's records? @throws AppError `conflict` if not. */
export async function assertServersCanLoad(
  { preflights }: Pick<RestoreRunDeps, "preflights">,
  { row, secrets, job }: RunningRestore,
): Promise<void> {
  const { safetyOutline } = job.progress;
  assertNoNewProblems(
    row,
    await preflights.recheckLoadable(
      toTarget(row),
      getPreflightId(row),
      { token: secrets.token, signal: job.signal },
      safetyOutline,
    ),
  );
}

/** Right before the first byte: is the safety snapshot still there? @throws AppError `conflict`. */
export async function assertSafetySnapshotVerified(
  { store, snapshots }: Pick<RestoreRunDeps, "store" | "snapshots">,
  restoreId: string,
): Promise<void> {
  const safetyId = (await store.find(restoreId))?.safetySnapshotId ?? null;
  if (safetyId === null) return;
  const { state } = await snapshots.openArchive(safetyId);
  if (state !== "verified") throw createConflictError(`The safety snapshot is ${state}.`);
}
