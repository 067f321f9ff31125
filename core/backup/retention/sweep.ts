import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { newRetentionRunId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { RequestContext } from "#core/kernel/operations/operation.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { getExpiryCutoff } from "#core/kernel/time/clock.ts";
import { noteFailure } from "#core/kernel/workers/round-state.ts";
import { createSystemRequest } from "#core/platform/audit/index.ts";
import { describeRetentionHolds, type HoldDeps, loadSnapshotHolds, type RetentionHold } from "./holds.ts";
import { pipelineLeastKeptMs } from "./names.ts";
import type { RetentionDatacenter, RetentionService } from "./service.ts";
import type { RetentionRecord, RetentionStore } from "./store.ts";

const checkEveryMs = 600_000;
/**
 * After this many deletions, the rules are applied again, because the latest good snapshot may turn out to be damaged.
 */
const deletionsPerBatch = 50;
const failuresMax = 5;
const runsKeptMs = 400 * 24 * 3_600_000;

type SweepDeps = HoldDeps & {
  store: RetentionStore;
  retention: Pick<RetentionService, "computeGracePeriodEnd" | "loadKeepReasons" | "listDatacenters">;
  snapshots: Pick<
    SnapshotService,
    "readBytesToFree" | "readMissingReserveBytes" | "findLatestAttempt" | "listExpiredPins"
  >;
  /** Run the operations as Snapkeep itself, with their audit entries. */
  remove: (id: string, request: RequestContext) => Promise<unknown>;
  unpin: (id: string, request: RequestContext) => Promise<unknown>;
  /** Ends the holds that are no longer needed, before each round. */
  resumeRetentionIfOnlyMoved?: () => Promise<void>;
  /** Datacenters with a running restore, by `toScopeKey`. */
  listRestoringDatacenters: () => Promise<ReadonlySet<string>>;
  /** Searches the new snapshots of a datacenter for losses. @returns false if that isn't possible yet */
  searchLosses: (dc: RetentionDatacenter) => Promise<boolean>;
  log: Logger;
};

/** `pipeline`: the day for which the snapshot of a folder's token stays. */
type IgnoredHold = RetentionHold | "pipeline";
type JudgedSnapshot = Awaited<ReturnType<RetentionService["loadKeepReasons"]>>[number];
type SweepResult = { deleted: number; freedBytes: number; kept: number; text: string | null };
type DatacenterSweep = { held: RetentionDatacenter; rules: RetentionRecord; swept: SweepResult };

/** Deletes the snapshots that no rule keeps, one datacenter after the other, and records the result. */
export function createSweep(deps: SweepDeps) {
  const { store, retention, snapshots, clock, log } = deps;
  /** When holds were last ignored. A snapshot that failed before that may succeed now. */
  let holdsIgnoredAt = new Date(0);
  const isRestoring = async (dc: RetentionDatacenter): Promise<boolean> =>
    (await deps.listRestoringDatacenters()).has(toScopeKey(dc));

  async function runRound(): Promise<void> {
    const now = new Date(clock.nowMs());
    for (const id of await snapshots.listExpiredPins())
      await deps.unpin(id, createSystemRequest()).catch((error: unknown) => {
        log.info({ err: error, snapshotId: id }, "expired pin could not be removed yet");
      });
    await deps
      .resumeRetentionIfOnlyMoved?.()
      .catch((error: unknown) => log.warn({ err: error }, "hold could not be ended"));
    const rounds: DatacenterSweep[] = [];
    for (const dc of await retention.listDatacenters()) {
      const rules = dc.retention;
      if (signal.aborted || rules === null || !rules.enabled || retention.computeGracePeriodEnd(rules) > now)
        continue;
      if (await isRestoring(dc)) continue;
      const round = { held: dc, rules, swept: { deleted: 0, freedBytes: 0, kept: 0, text: null } };
      rounds.push(round);
      await tryDeleteExpired(round, []);
    }
    await deleteToKeepDiskReserve(rounds);
    await deleteHeldSnapshotsIfDiskFull(rounds);
    for (const { held, swept } of rounds) await recordRun(held, swept, now);
    await store.removeRunsBefore(getExpiryCutoff(clock, runsKeptMs));
  }

  /** Deletes the snapshots that only a notice keeps before the disk is full, so that they never make a new snapshot fail. */
  async function deleteToKeepDiskReserve(rounds: readonly DatacenterSweep[]): Promise<void> {
    let missingBytes = await snapshots.readMissingReserveBytes();
    for (const round of rounds)
      if (missingBytes > 0) missingBytes -= await tryDeleteExpired(round, ["notice"], missingBytes);
  }

  /**
   * A full disk could stop backups forever: no snapshot succeeds, and nothing is deleted until one does. So holds are
   * ignored, one kind after the other, until the next snapshot fits.
   */
  async function deleteHeldSnapshotsIfDiskFull(rounds: readonly DatacenterSweep[]): Promise<void> {
    const attempts = await Promise.all(rounds.map(({ held }) => snapshots.findLatestAttempt(held)));
    // A quota doesn't show in the free space.
    const hasFailed = attempts.some(
      (attempt) => attempt?.failureCode === "storage_full" && attempt.takenAt > holdsIgnoredAt,
    );
    let missingBytes = await snapshots.readBytesToFree(hasFailed);
    if (missingBytes <= 0) return;
    const holdsToIgnoreInOrder: readonly (readonly IgnoredHold[])[] = [
      ["notice"],
      ["notice", "copy"],
      ["notice", "copy", "failure"],
      ["notice", "copy", "failure", "pipeline"],
    ];
    for (const ignoredHolds of holdsToIgnoreInOrder)
      for (const round of rounds)
        if (missingBytes > 0) missingBytes -= await tryDeleteExpired(round, ignoredHolds, missingBytes);
    holdsIgnoredAt = new Date(clock.nowMs());
  }

  /**
   * @returns how many bytes it freed. Without ignored holds, it deletes everything that it can, otherwise `bytesToFree`
   * or slightly more.
   */
  async function tryDeleteExpired(
    round: DatacenterSweep,
    ignoredHolds: readonly IgnoredHold[],
    bytesToFree = Number.POSITIVE_INFINITY,
  ): Promise<number> {
    try {
      return await deleteExpired(round, ignoredHolds, bytesToFree);
    } catch (error) {
      noteFailure();
      log.warn({ err: error, datacenter: round.held.datacenter }, "retention check of a datacenter failed");
      return 0;
    }
  }

  async function deleteExpired(
    { held, rules, swept }: DatacenterSweep,
    ignoredHolds: readonly IgnoredHold[],
    bytesToFree: number,
  ): Promise<number> {
    const failuresById = new Map<string, string>();
    let freedBytes = 0;
    for (;;) {
      const judged = await retention.loadKeepReasons(held, rules);
      const expiredSnapshots = judged
        .filter((snapshot) => !hasReasonToStay(snapshot, ignoredHolds) && !failuresById.has(snapshot.row.id))
        .map(({ row }) => row);
      // Search for losses first: a newer snapshot may lack records that only an expired one still has.
      if (expiredSnapshots.length > 0 && !(await deps.searchLosses(held))) return freedBytes;
      const attempt = await snapshots.findLatestAttempt(held);
      const holds = await loadSnapshotHolds(held, expiredSnapshots, attempt, deps);
      const snapshotsToDelete = expiredSnapshots.filter(
        ({ id, archiveBytes }) =>
          (holds.get(id) ?? []).every((hold) => ignoredHolds.includes(hold)) &&
          // If only copies have the archive, deleting it frees no space.
          (ignoredHolds.length === 0 || archiveBytes > 0),
      );
      swept.kept = judged.length;
      if (ignoredHolds.length === 0)
        swept.text =
          describeUndeletedSnapshots([...failuresById.values()]) ??
          describeRetentionHolds([...holds.values()].flat(), attempt);
      if (snapshotsToDelete.length === 0) return freedBytes;
      // Snapshots without a copy are deleted last.
      const rankForDeletion = (id: string): number => (holds.get(id)?.includes("copy") ? 1 : 0);
      snapshotsToDelete.sort(
        (a, b) => rankForDeletion(a.id) - rankForDeletion(b.id) || a.takenAt - b.takenAt,
      );
      for (const { id, archiveBytes } of snapshotsToDelete.slice(0, deletionsPerBatch)) {
        if (signal.aborted || failuresById.size >= failuresMax || freedBytes >= bytesToFree)
          return freedBytes;
        // A restore can start at any time, and a long history takes minutes to delete.
        if (await isRestoring(held)) return freedBytes;
        try {
          await deps.remove(id, createSystemRequest());
          swept.deleted += 1;
          swept.kept -= 1;
          swept.freedBytes += archiveBytes;
          freedBytes += archiveBytes;
          if (ignoredHolds.length > 0) swept.text = diskSpaceText;
        } catch (error) {
          failuresById.set(id, toAppError(error).userMessage);
          swept.text = describeUndeletedSnapshots([...failuresById.values()]);
        }
      }
    }
  }

  /** Doesn't record runs without a change. */
  async function recordRun(
    { clusterId, clusterName, datacenter }: RetentionDatacenter,
    swept: SweepResult,
    at: Date,
  ): Promise<void> {
    const before = (await store.findLastRuns([{ clusterId, datacenter }])).get(
      toScopeKey({ clusterId, datacenter }),
    );
    if (swept.deleted === 0 && swept.text === (before?.text ?? null)) return;
    const { deleted, freedBytes, kept, text } = swept;
    const run = { id: newRetentionRunId(), clusterId, clusterName, datacenter, at };
    await store.createRun({ ...run, deleted, freedBytes: BigInt(freedBytes), kept, text });
    log.info({ datacenter, deleted, kept, left: text }, "retention");
  }

  const { start, stop, signal } = createRounds(runRound, {
    name: "retention",
    everyMs: checkEveryMs,
    log,
    failure: "retention check failed",
  });

  return { runRound, start, stop };
}

function hasReasonToStay({ row, reasons }: JudgedSnapshot, ignoredHolds: readonly IgnoredHold[]): boolean {
  const isPipelineIgnored =
    ignoredHolds.includes("pipeline") && row.nowByItsClock - row.takenAt >= pipelineLeastKeptMs;
  return reasons.some(({ by }) => by !== "pipeline" || !isPipelineIgnored);
}

const diskSpaceText =
  "The archive disk was full or almost full. Snapshots that no rule keeps were deleted early to make space for the next snapshot.";

function describeUndeletedSnapshots(reasons: readonly string[]): string | null {
  const [first] = reasons;
  return first === undefined
    ? null
    : `${reasons.length === 1 ? "One snapshot was kept" : `${reasons.length} snapshots were kept`}: ${first}`;
}
