import type { DeletionService } from "#core/backup/deletion/index.ts";
import type { RetentionService, SharedHoldDeps } from "#core/backup/retention/index.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { Driver } from "#core/engine/storage/index.ts";
import { createOneJobPerKey } from "#core/kernel/concurrency/one-job-per-key.ts";
import { createTurns } from "#core/kernel/concurrency/turns.ts";
import { waitAtMost } from "#core/kernel/concurrency/wait-at-most.ts";
import { type AppError, formatFullMessage, toAppError } from "#core/kernel/errors.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { Drivers } from "../drivers.ts";
import { createCopyRetention } from "../expiry/copy-retention.ts";
import { createLocks } from "../expiry/locks.ts";
import { createListing, type ListingDeps } from "../listing/listing.ts";
import { createCopyReader } from "../local-archives/copy-reader.ts";
import { createLocalArchiveRemoval } from "../local-archives/remove-local-archives.ts";
import { destinationPatienceMs } from "../names.ts";
import { readMarker } from "../ownership/marker.ts";
import type { DestinationOwnership } from "../ownership/ownership.ts";
import type { CopyRecord, CopyStore, DestinationRecord } from "../store.ts";
import { createCopyChecks } from "../verification/checks.ts";
import { createArchiveRepair } from "../verification/repair.ts";
import { createOtherCopyVerifier } from "../verification/verify-other-copy.ts";
import { type QueueDeps, queueCopies } from "./queue-copies.ts";
import { createCopyWriter } from "./write-copy.ts";

const checkEveryMs = 15_000;
const repairJobKey = "repair";

type CopierDeps = ListingDeps &
  SharedHoldDeps & {
    store: CopyStore;
    drivers: Pick<Drivers, "isEncrypted" | "usesRuleBasedLocks" | "open">;
    ownership: DestinationOwnership;
    deletion: DeletionService;
    wasTakenDuringLoss: QueueDeps["wasTakenDuringLoss"];
    snapshots: SnapshotService;
    contents: { openForSinglePass(id: string, signal: AbortSignal | null): Promise<ContentsIndex | null> };
    retention: Pick<RetentionService, "loadKeepReasons" | "findEffectiveRules">;
    hasSeveralHosts: boolean;
    clock: SeenClock;
  };

/** Keeps all destinations complete. Each one runs one operation at a time, in the order of `writeVerifyAndExpireCopies`. */
export function createCopier(deps: CopierDeps) {
  const { clock, log } = deps;
  const { contents, deletion, drivers, hasSeveralHosts, listingTimes } = deps;
  const { loadLossHoldFinder, oldDatabase, ownership, snapshots, store } = deps;
  const stopping = new AbortController();
  const locks = createLocks(deps);
  const checks = createCopyChecks({ store, deletion, snapshots, clock, log, locks });
  const fromCopies = createCopyReader({
    store,
    drivers,
    log,
    signal: stopping.signal,
    checkCopy: checkUnreadableCopy,
  });
  const writer = createCopyWriter({
    store,
    drivers,
    ownership,
    deletion,
    snapshots,
    oldDatabase,
    clock,
    log,
    checks,
    locks,
    fromCopies,
  });
  const listing = createListing(deps);
  const verifyOtherCopy = createOtherCopyVerifier({ store, ownership, checks, withDriver });
  const retention = createCopyRetention({
    loadLossHoldFinder,
    oldDatabase,
    store,
    drivers,
    snapshots,
    deletion,
    clock,
    log,
    locks,
    verifyOtherCopy,
  });
  const localArchives = createLocalArchiveRemoval({
    store,
    snapshots,
    contents,
    hasSeveralHosts,
    loadLossHoldFinder,
    clock,
    log,
    verifyCopy: checks.verifyBeforeDeletion,
  });
  const repair = createArchiveRepair({ snapshots, clock, log });
  const destinationJobs = createOneJobPerKey();
  const roundTurns = createTurns();
  const getNow = (): Date => new Date(clock.nowMs());
  const createFailureLogger =
    ({ name }: DestinationRecord) =>
    (error: unknown): void => {
      const failure = toAppError(error);
      // The text of an internal error only refers to the log.
      const cause =
        failure.code === "internal"
          ? { err: failure.cause ?? error }
          : { reason: formatFullMessage(failure) };
      log.warn({ destination: name, ...cause }, "destination unavailable");
    };
  snapshots.setCopyReader(fromCopies);

  async function writeVerifyAndExpireCopies(destination: DestinationRecord): Promise<void> {
    // No copy exists yet that could show this failure, so it is recorded on the destination.
    using driver = await queueCopies(deps, destination)
      .then(() => drivers.open(destination, stopping.signal))
      .catch(async (error: unknown) => {
        throw await noteFailingOrPutOnHold(destination, toAppError(error));
      });
    const wasUnreachable = destination.failingSince !== null && !ownership.isRightLocation(destination);
    const canWrite = await checkUsableAndNoteFailure(destination, driver);
    // After a long outage, the next attempt of a copy can be half a day away.
    if (wasUnreachable && canWrite) await store.retryWaitingCopies(destination.id, getNow());
    const writeCopiesIfUsable = async () => canWrite && writeWaitingCopies(destination, driver);
    if (!ownership.isRightLocation(destination)) return;
    await listing.reconcileIfDue(destination, driver, () =>
      queueCopies(deps, destination).then(writeCopiesIfUsable),
    );
    await writeCopiesIfUsable();
    // In the empty folder of a disk that was unmounted meanwhile, all copies look deleted.
    const isStillUsable =
      canWrite && !stopping.signal.aborted && (await checkUsableAndNoteFailure(destination, driver));
    if (stopping.signal.aborted || !ownership.isRightLocation(destination)) return;
    const before = new Date(clock.nowMs() - destination.checkDays * dayMs);
    const copyToVerify = await store.findNextCopyToVerify(destination.id, before, getNow());
    if (copyToVerify !== null) await checks.verifyCopyAndSaveResult(destination, driver, copyToVerify);
    await localArchives.restoreLocalArchives(destination.id, driver.signal);
    if (!isStillUsable) return;
    if (destination.failingSince !== null) await store.clearFailingIfNoCopyFailed(destination.id);
    if (!ownership.mayDelete(destination) || !listingTimes.isCurrent(destination)) return;
    await localArchives.removeLocalArchives(destination, driver);
    await retention.deleteExpiredAndExtendLocks(destination, driver);
  }

  /** Latest first. An unreachable destination isn't tried again for every copy. */
  async function writeWaitingCopies(destination: DestinationRecord, driver: Driver): Promise<void> {
    await retention.requeueOrSkipCopiesByRules(destination);
    const hasWritten = await writeDueCopies(destination, driver);
    // A good write shows that the destination works again. Each failed copy gets one more try for it.
    if (hasWritten && (await store.retryFailedCopies(destination.id)).count > 0)
      await writeDueCopies(destination, driver);
  }

  /** @returns whether there were copies to write, and none has failed */
  async function writeDueCopies(destination: DestinationRecord, driver: Driver): Promise<boolean> {
    for (let hasWritten = false; !stopping.signal.aborted; hasWritten = true) {
      const nextCopy = await store.findNextWaitingCopy(destination.id, getNow());
      if (nextCopy === null) return hasWritten;
      if (!(await writer.processWaitingCopy(destination, driver, nextCopy))) break;
    }
    return false;
  }

  /** If the location can't be used, the next copy shows the reason. */
  async function checkUsableAndNoteFailure(destination: DestinationRecord, driver: Driver): Promise<boolean> {
    const nextCopy = await store.findNextWaitingCopy(destination.id, getNow());
    // A disk can be unmounted at any time, and checking it is fast.
    const atOnce = destination.kind === "folder" || nextCopy !== null;
    try {
      const text = await ownership.refreshHoldReason(destination, driver, { atOnce });
      if (text !== null && nextCopy !== null) await store.update(nextCopy.id, { text });
      return text === null;
    } catch (error) {
      const failure = await noteFailingOrPutOnHold(destination, toAppError(error));
      if (nextCopy === null) createFailureLogger(destination)(failure);
      else await writer.noteFailureAndScheduleRetry(destination, driver, nextCopy, failure);
      return false;
    }
  }

  /** After a day in which a destination can't be read, its copies stop counting. */
  async function noteFailingOrPutOnHold(
    destination: DestinationRecord,
    failure: AppError,
  ): Promise<AppError> {
    const { id, heldFor, failingSince } = destination;
    if (stopping.signal.aborted || heldFor !== null) return failure;
    await store.noteFailing(id, getNow(), formatFullMessage(failure));
    if (
      failingSince !== null &&
      !ownership.isRightLocation(destination) &&
      clock.nowMs() - failingSince.getTime() > dayMs
    )
      await store.putOnHold(destination, "unreachable", failure.userMessage, failingSince);
    return failure;
  }

  async function withDriver<T>(destination: DestinationRecord, use: (driver: Driver) => Promise<T>) {
    const driver = await drivers.open(destination, stopping.signal);
    return use(driver).finally(() => driver.close());
  }

  /** Checks a copy that could not be read when an archive was opened, unless the whole location is wrong. */
  async function checkUnreadableCopy(destination: DestinationRecord, driver: Driver, copy: CopyRecord) {
    if ((await ownership.refreshHoldReason(destination, driver, { atOnce: true })) === null)
      await checks.verifyCopyAndSaveResult(destination, driver, copy);
  }

  /** Checks the marker of a destination that is still busy, because a copy can take hours. */
  async function checkBusyDestination(destination: DestinationRecord): Promise<void> {
    // Another instance that claims the location only waits for minutes.
    if (!ownership.wasRecentlyChecked(destination))
      await withDriver(destination, (driver) =>
        ownership.refreshHoldReason(destination, driver, { atOnce: false }),
      );
    // Only a second request shows whether the folder hangs or is just flushing a large copy.
    else if (destination.kind === "folder") await withDriver(destination, readMarker);
  }

  async function requeueCopiesAndStartJobs(): Promise<void> {
    const orphanedCopies = await store.listCopiesOfDeletedSnapshots();
    for (const { id } of orphanedCopies)
      await store.update(id, { leftAt: getNow(), leftSeenAt: new Date(clock.seenMs()) });
    if (orphanedCopies.length > 0) retention.scheduleCheck();
    await store.requeueBadCopies();
    const damagedSnapshots = await store.listRepairableSnapshots();
    if (!destinationJobs.isBusy(repairJobKey)) {
      const repaired = destinationJobs.startUnlessBusy(repairJobKey, () => repair(damagedSnapshots));
      await waitAtMost(repaired, destinationPatienceMs);
    }
    await listing.dropLost();
    for (const destination of await store.listDestinations()) {
      // A crash or a failed write can leave a copy in progress that nothing works on.
      if (!destinationJobs.isBusy(destination.id)) await store.requeueInterruptedCopies(destination.id);
      if (!destination.enabled) await store.holdIfChecksOverdue(destination, getNow());
      if (!destination.enabled || stopping.signal.aborted) continue;
      const warn = createFailureLogger(destination);
      if (destinationJobs.isBusy(destination.id)) checkBusyDestination(destination).catch(warn);
      void destinationJobs.startUnlessBusy(destination.id, () =>
        writeVerifyAndExpireCopies(destination).catch(warn),
      );
    }
  }

  /** One round at a time, because two would plan the same copy twice. */
  function runRound(): Promise<void> {
    return roundTurns.inTurn(requeueCopiesAndStartJobs);
  }

  const rounds = createRounds(runRound, {
    name: "copies",
    firstAfterMs: 0,
    everyMs: checkEveryMs,
    log,
    failure: "copies could not be checked",
  });

  return {
    runRound,
    /** Resolves when nothing is being copied. */
    idle: (): Promise<void> => roundTurns.idle().then(destinationJobs.idle),
    start: rounds.start,
    async stop(): Promise<void> {
      stopping.abort();
      await rounds.stop();
      await destinationJobs.idle();
    },
  };
}
