import type { DeletionService } from "#core/backup/deletion/index.ts";
import { loadSharedHoldFinder, type SharedHoldDeps } from "#core/backup/retention/index.ts";
import { graceMs } from "#core/backup/retention/names.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { type Driver, isNoResponse } from "#core/engine/storage/index.ts";
import { type AppError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { Drivers } from "../drivers.ts";
import { readEncryptionLimits } from "../encryption/unencrypted.ts";
import type { RetainedCopy } from "../queries/retained-copies-sql.ts";
import type { CopyRecord, CopyStore, DestinationRecord } from "../store.ts";
import { planMissingCopies, selectCopiesToDelete } from "./copy-rules.ts";
import { hasUnreadableRules, parseDestinationRules, toCopyRetention } from "./destination-rules.ts";
import type { Locks } from "./locks.ts";

const checkEveryMs = 600_000;
const retryMs = 3_600_000;
/** After this many deletions, the rules are applied again. */
const deletionsPerBatch = 50;
const failuresMax = 5;

type CopyRetentionDeps = SharedHoldDeps & {
  store: CopyStore;
  locks: Locks;
  drivers: Pick<Drivers, "isEncrypted">;
  snapshots: Pick<SnapshotService, "findLatestAttempt">;
  deletion: Pick<DeletionService, "claimCopyIfSafeToDelete" | "claimCopyIfHourHasAnother" | "removeCopy">;
  /** Reads another copy, to prove that it can replace a deleted one. */
  verifyOtherCopy: (copy: CopyRecord) => Promise<void>;
  clock: SeenClock;
  log: Logger;
};

/** Decides which copies to create, and deletes expired ones. */
export function createCopyRetention(deps: CopyRetentionDeps) {
  const { store, locks, drivers, snapshots, deletion, verifyOtherCopy, clock, log } = deps;
  const lastCheckMsById = new Map<string, number>();
  /** The destinations that were checked since a snapshot was last deleted. */
  const upToDate = new Set<string>();
  /** A check reads all copies. If they outlive their snapshots, a deleted snapshot is no reason for one. */
  const isRetentionCheckDue = ({ id, rulesJson, outliveDays }: DestinationRecord): boolean =>
    Math.abs(clock.nowMs() - (lastCheckMsById.get(id) ?? Number.NEGATIVE_INFINITY)) >= checkEveryMs ||
    (!upToDate.has(id) && (rulesJson !== null || outliveDays === 0));
  const isDeletableNow = ({ lockedUntil, nextTryAt }: RetainedCopy): boolean =>
    Math.max(lockedUntil ?? 0, nextTryAt ?? 0) <= clock.nowMs();

  /**
   * Before copying: skips copies that the destination's rules would delete immediately, and plans those that they want
   * again.
   */
  async function requeueOrSkipCopiesByRules(destination: DestinationRecord): Promise<void> {
    const { id } = destination;
    const now = new Date(clock.nowMs());
    if (isRetentionCheckDue(destination) && drivers.isEncrypted(destination))
      await store.queueEncryptedCopies(id, await readEncryptionLimits(deps));
    const rules = parseDestinationRules(destination);
    if (rules === null || !(isRetentionCheckDue(destination) || (await store.findNextWaitingCopy(id, now))))
      return;
    for await (const { copies, ...datacenter } of store.readRetainedCopiesByDatacenter(id, clock)) {
      const findLossHold = await deps.loadLossHoldFinder(datacenter);
      const withHolds = copies.map((copy) =>
        findLossHold(datacenter, { id: copy.snapshotId, takenAt: copy.takenAt }) === null
          ? copy
          : { ...copy, isNeeded: true },
      );
      const { spared, wanted } = planMissingCopies(withHolds, rules, clock.nowMs());
      await store.changeStatesAndResetRetries(toIds(spared), "waiting", "expired");
      await store.changeStatesAndResetRetries(toIds(wanted), "expired", "waiting");
    }
  }

  /** After copying: deletes expired copies and extends locks. */
  async function deleteExpiredAndExtendLocks(destination: DestinationRecord, driver: Driver): Promise<void> {
    const { id, updatedAt, createdAt, seenAt, outliveDays } = destination;
    if (!isRetentionCheckDue(destination) || hasUnreadableRules(destination)) return;
    const nowMs = clock.nowMs();
    lastCheckMsById.set(id, nowMs);
    upToDate.add(id);
    for (const copy of await store.listInterruptedDeletions(id, new Date(nowMs))) {
      // The condition for the deletion may no longer be true after a restart.
      if (await claimForDeletion(destination, copy)) await deleteClaimed(driver, copy);
      else await store.update(copy.id, { state: "waiting", nextTryAt: null });
    }
    await store.removeExpired(id);
    // Nothing is deleted within the grace period after a change. A new destination has no change to revert.
    const isNew = updatedAt.getTime() === createdAt.getTime();
    if (isNew || clock.seenMs() - (seenAt ?? updatedAt).getTime() >= graceMs) {
      const seenBefore = new Date(clock.seenMs() - outliveDays * dayMs);
      await deleteCopies(
        destination,
        driver,
        toIds(await store.listOutlivedCopies(destination, seenBefore, new Date(nowMs))),
      );
      await deleteCopiesByRules(destination, driver);
    }
    await locks.extendDestinationLocks(destination, driver);
  }

  /** Deletes the copies whose time is over, one datacenter after the other, and the oldest first. */
  async function deleteCopiesByRules(destination: DestinationRecord, driver: Driver): Promise<void> {
    const failedIds = new Set<string>();
    for await (const { copies: initialCopies, ...datacenter } of store.readRetainedCopiesByDatacenter(
      destination.id,
      clock,
    )) {
      const triedIds = new Set<string>();
      for (
        let copies = initialCopies;
        ;
        copies = await store.listRetainedCopies(destination.id, datacenter, clock)
      ) {
        const expiredCopies = selectCopiesToDelete(
          copies,
          toCopyRetention(destination),
          clock.nowMs(),
        ).filter((copy) => isDeletableNow(copy) && !triedIds.has(copy.id));
        if (expiredCopies.length === 0) break;
        const listHolds = await loadHoldFinder(datacenter);
        const copiesWithoutHold = expiredCopies.filter(
          (copy) => listHolds({ ...copy, id: copy.snapshotId, receivedAt: copy.startedAt }).length === 0,
        );
        const batchIds = toIds(
          copiesWithoutHold.sort((a, b) => a.takenAt - b.takenAt).slice(0, deletionsPerBatch),
        );
        if (!(await deleteCopies(destination, driver, batchIds, failedIds))) return;
        if (copiesWithoutHold.length <= deletionsPerBatch) break;
        for (const id of batchIds) triedIds.add(id);
      }
    }
  }

  async function loadHoldFinder({ clusterId, datacenter }: Scope) {
    const isTaken = clusterId !== null && datacenter !== null;
    const attempt = isTaken ? await snapshots.findLatestAttempt({ clusterId, datacenter }) : null;
    return loadSharedHoldFinder({ clusterId, datacenter }, attempt, deps);
  }

  /** Every deletion passes here, and a hold can begin at any time. @returns whether the copy can be deleted. */
  async function claimForDeletion(destination: DestinationRecord, copy: CopyRecord): Promise<boolean> {
    const takenAt = copy.takenAt.getTime();
    const snapshotTimes = {
      id: copy.snapshotId,
      takenAt,
      receivedAt: copy.startedAt?.getTime() ?? takenAt,
      seenAt: copy.seenAt?.getTime() ?? takenAt,
    };
    if ((await loadHoldFinder(copy))(snapshotTimes).length > 0) return false;
    return isOutlivingSnapshot(destination, copy)
      ? deletion.claimCopyIfHourHasAnother(copy, verifyOtherCopy)
      : deletion.claimCopyIfSafeToDelete(copy, verifyOtherCopy);
  }

  /** Whether a copy is within the days that its destination keeps it after its snapshot. */
  function isOutlivingSnapshot(
    { rulesJson, outliveDays }: DestinationRecord,
    { leftAt, leftSeenAt }: CopyRecord,
  ): boolean {
    if (rulesJson !== null || leftAt === null) return false;
    const passedMs =
      leftSeenAt === null ? clock.nowMs() - leftAt.getTime() : clock.seenMs() - leftSeenAt.getTime();
    return passedMs < outliveDays * dayMs;
  }

  /** @returns false if the work was aborted, or too many deletions have failed. */
  async function deleteCopies(
    destination: DestinationRecord,
    driver: Driver,
    ids: readonly string[],
    failedIds = new Set<string>(),
  ): Promise<boolean> {
    for (const id of ids) {
      if (driver.signal.aborted || failedIds.size >= failuresMax) return false;
      const copy = await store.find(id);
      if (copy === null || !(await claimForDeletion(destination, copy))) continue;
      if (!(await deleteClaimed(driver, copy))) failedIds.add(id);
    }
    return true;
  }

  async function deleteClaimed(driver: Driver, copy: CopyRecord): Promise<boolean> {
    const { id, leftAt } = copy;
    try {
      await deletion.removeCopy(driver, copy);
    } catch (error) {
      // After a stop or without a response, it is unknown whether the copy was deleted. It is deleted again later.
      if (!driver.signal.aborted && !isNoResponse(error))
        await postponeDeletion(driver, copy, toAppError(error));
      return false;
    }
    if (leftAt === null) await store.noteCopyDeleted(id);
    else await store.remove(id);
    log.info({ copy: id }, "expired copy deleted");
    return true;
  }

  /** The deletion is repeated after the foreign lock ends, or in one hour, after the copy was verified again. */
  async function postponeDeletion(driver: Driver, copy: CopyRecord, failure: AppError): Promise<void> {
    const { id, state } = copy;
    // The row may have the version of a duplicate now, which has its own lock.
    const { version } = (await store.find(id)) ?? copy;
    const lock = await locks.readLockColumns(driver, { ...copy, version }).catch(() => null);
    const isLocked = (lock?.lockedUntil?.getTime() ?? 0) > clock.nowMs();
    // The failure can have come after the deletion. Unless the copy is seen to exist, it stays claimed, and is deleted again.
    if (!isLocked && !(await checkCopyExists(driver, copy.objectName, version)))
      return log.warn(
        { copy: id, text: failure.userMessage },
        "deletion of an expired copy was not confirmed",
      );
    const text = isLocked ? "The copy has expired, but someone extended its lock." : failure.userMessage;
    const retryFields = isLocked
      ? {}
      : { said: failure.said, checkedAt: null, nextTryAt: new Date(clock.nowMs() + retryMs) };
    await store.update(id, { state, text, ...lock, ...retryFields });
    log.warn({ copy: id, text }, "expired copy could not be deleted");
  }

  return {
    requeueOrSkipCopiesByRules,
    deleteExpiredAndExtendLocks,
    /** Call it after snapshots were deleted. */
    scheduleCheck: () => upToDate.clear(),
  };
}

async function checkCopyExists(driver: Driver, objectName: string, version: string | null): Promise<boolean> {
  const source = await driver.open(objectName, version).catch(() => null);
  source?.on("error", () => undefined).destroy();
  return source !== null;
}

const toIds = (copies: readonly { id: string }[]): string[] => copies.map(({ id }) => id);
